package io.replistore.examples.service;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.spring.LiveConfigurations;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A settings service. Every instance serves requests, and all have the same data. */
@SpringBootApplication
@EnableScheduling
public class SettingsService {
  /** Starts one instance; see {@code application.yaml} for the required properties. */
  public static void main(String[] args) {
    SpringApplication.run(SettingsService.class, args);
  }

  @Bean
  KeySpace<String, String> settings(ReplicatedStore store) {
    return store.coordination().keySpace("/settings/", Codec.utf8(), Codec.utf8());
  }

  @Bean
  Flags flags(LiveConfigurations live) {
    return live.bean("/flags/", Flags.class, Flags.Stored.class);
  }
}
