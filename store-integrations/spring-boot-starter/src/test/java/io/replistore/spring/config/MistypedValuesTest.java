package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Ordinary typos, and the places in which they fail a start. */
class MistypedValuesTest extends StoredPropertiesFixture {
  @ConfigurationProperties("mail")
  record Mail(@DefaultValue("UTF-8") String charset) {}

  static class Mailer {
    @Autowired Mail mail;

    @Autowired
    void check(Environment unused) throws UnsupportedEncodingException {
      var _ = "".getBytes(mail.charset());
    }
  }

  static class Reader {
    Reader(Environment environment) {
      if (environment.getProperty("reader.size", int.class, 1) < 1) {
        throw new IllegalStateException("cannot connect with such a pool");
      }
    }
  }

  static class Listener implements SmartLifecycle {
    @Value("${listener.threads:1}")
    int threads;

    @Override
    public void start() {
      Executors.newFixedThreadPool(threads).shutdown();
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }
  }

  @EnableConfigurationProperties(Mail.class)
  @Import({Mailer.class, Reader.class, Listener.class})
  static class Application {
    @Bean
    Object partner(@Value("${partner.url:http://localhost}") String url) throws IOException {
      return URI.create(url).toURL();
    }

    @Bean
    Object template(@Value("${template.file:pom.xml}") String file) throws IOException {
      return Files.size(Path.of(file));
    }

    @Bean
    Object strategy(@Value("${strategy:java.lang.String}") String name)
        throws ClassNotFoundException {
      return Class.forName(name).getName();
    }

    @Bean
    ApplicationRunner warmUp(@Value("${warm-up.batch:1}") int batch) {
      return arguments -> assertThat(100 / batch).isPositive();
    }

    @Bean
    Object payouts(Environment environment) {
      return environment.getProperty("payouts.enabled", boolean.class, true);
    }

    @Bean
    @DependsOn("payouts")
    Object broker(Environment environment) {
      assertThat(environment.getProperty("broker.down")).isNull();
      return "broker";
    }

    @Bean
    ApplicationRunner export(Environment environment) {
      return arguments -> assertThat(environment.getProperty("export.batch")).isNull();
    }
  }

  @Test
  void anotherBeanOfTheSameConfigurationFails_theSwitchStays() {
    application(store, Application.class).run().close();
    store.kv().put("/app/payouts.enabled", "false");
    assertThatThrownBy(() -> application(store, Application.class).run("--broker.down=1"));

    try (var context = application(store, Application.class).run()) {
      assertThat(context.getBean("payouts")).isEqualTo(false);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "partner.url,htp://localhost",
    "template.file,pom.xm",
    "strategy,java.lang.Strng",
    "mail.charset,UTF9",
    "reader.size,0",
    "listener.threads,0",
    "warm-up.batch,0",
    "export.batch,0"
  })
  void typoFailsTheStart_onlyItsPropertyFallsBack(String name, String value) {
    application(store, Application.class).run().close();
    store.kv().put("/app/" + name, value);
    store.kv().put("/app/payouts.enabled", "false");
    assertThatThrownBy(() -> application(store, Application.class).run());

    try (var context = application(store, Application.class).run()) {
      assertThat(context.getBean("payouts")).isEqualTo(false);
      assertThat(status().rejection().orElseThrow()).contains("[" + name + "]");
    }
  }
}
