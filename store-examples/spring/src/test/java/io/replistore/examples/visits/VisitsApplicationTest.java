package io.replistore.examples.visits;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

class VisitsApplicationTest {
  @Test
  void visit_twice_countsBoth() throws IOException {
    try (ConfigurableApplicationContext context =
        SpringApplication.run(
            VisitsApplication.class,
            "--replistore.mode=memory",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.banner-mode=off",
            "--logging.level.root=warn")) {
      URL page =
          URI.create(
                  "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"))
              .toURL();

      assertThat(read(page)).isEqualTo("You are visitor 1");
      assertThat(read(page)).isEqualTo("You are visitor 2");
    }
  }

  private static String read(URL page) throws IOException {
    try (InputStream response = page.openStream()) {
      return new String(response.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
