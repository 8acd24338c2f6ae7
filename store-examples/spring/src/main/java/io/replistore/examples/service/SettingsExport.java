package io.replistore.examples.service;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.replistore.api.ReplicatedStore;
import io.replistore.spring.OnLeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * A slow job with effects outside the store, which no guard can fence. It appends its begin and end
 * to the file {@code export.journal}, so instances that share the file show whether runs overlap.
 */
@Component
@ConditionalOnProperty("export.journal")
class SettingsExport {
  private final String member;
  private final Path journal;
  private final Duration duration;

  SettingsExport(
      ReplicatedStore store,
      @Value("${export.journal}") String journal,
      @Value("${export.duration:3s}") Duration duration) {
    this.member = store.cluster().self().name();
    this.journal = Path.of(journal);
    this.duration = duration;
  }

  @Scheduled(fixedDelay = 50)
  @OnLeader("export")
  void export() throws IOException {
    append("begin");
    try {
      Thread.sleep(duration.toMillis()); // stands for the work
      append("end");
    } catch (InterruptedException e) {
      append("interrupted"); // The leadership is lost, or the shutdown timeout is over.
    }
  }

  private void append(String event) throws IOException {
    Files.writeString(journal, Instant.now() + " " + member + " " + event + "\n", CREATE, APPEND);
  }
}
