package io.replistore.examples.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Which HTTP requests can write. */
@Tag("sockets")
class ActuatorAccessTest {
  private final HttpClient http = HttpClient.newHttpClient();

  @ParameterizedTest
  @CsvSource({
    "endpoint.replistore.access=unrestricted, 415, 200",
    "endpoint.replistore.access=read-only, 404, 404",
    "endpoints.access.max-permitted=read-only, 404, 404"
  })
  void release_needsJsonAndWriteAccess(String access, int ofForm, int ofJson) throws Exception {
    try (ConfigurableApplicationContext context =
        SpringApplication.run(
            SettingsService.class,
            "--management." + access,
            "--management.endpoint.replistore.admin-operations=true",
            "--replistore.mode=memory",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error")) {
      int port = context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
      HeldLock held = context.getBean(Coordination.class).lock("a/b").lock(Duration.ofMinutes(1));
      String url = "http://127.0.0.1:" + port + "/actuator/replistore/locks/release";
      String form = "name=a/b&token=" + held.token();
      String json = "{\"name\": \"a/b\", \"token\": " + held.token() + "}";

      assertThat(post(url, "application/x-www-form-urlencoded", form)).isEqualTo(ofForm);
      assertThat(post(url, "text/plain", json)).isEqualTo(ofForm);
      assertThat(post(url + "?" + form, "multipart/form-data; boundary=x", "--x--"))
          .isEqualTo(ofForm);
      assertThat(post(url + "?" + form, "", "")).isEqualTo(ofForm);
      assertThat(new ServiceClient().get(port, "/actuator/replistore/locks?name=a/b"))
          .contains("\"token\":" + held.token(), "\"since\"");
      assertThat(post(url, "application/json", json)).isEqualTo(ofJson);
    }
  }

  @Test
  void writes_rejectOtherSites_acceptScripts_andAreLogged() throws Exception {
    PrintStream before = System.out;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setOut(new PrintStream(log, true, StandardCharsets.UTF_8));
    try (ConfigurableApplicationContext context =
        SpringApplication.run(
            SettingsService.class,
            "--management.endpoint.replistore.access=unrestricted",
            "--replistore.mode=memory",
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--logging.level.root=warn")) {
      String own = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
      String url = own + "/actuator/replistore/upgrade/finalize";
      for (String type : List.of("", "application/x-www-form-urlencoded")) {
        assertThat(post(url, type, "", "Origin", "http://other.example")).isEqualTo(403);
        assertThat(post(url, type, "", "Origin", "null")).isEqualTo(403);
        assertThat(post(url, type, "", "Sec-Fetch-Site", "same-site")).isEqualTo(403);
        assertThat(post(url, type, "")).isEqualTo(200);
        assertThat(post(url, type, "", "Origin", own)).isEqualTo(200);
        assertThat(
                post(
                    url,
                    type,
                    "",
                    "Origin",
                    "https://proxy.example",
                    "Sec-Fetch-Site",
                    "same-origin"))
            .isEqualTo(200);
      }
      assertThat(
              post(
                  own + "/actuator/replistore",
                  "application/json",
                  "{\"leader\": \"local\"}",
                  "Origin",
                  "https://proxy.example"))
          .isEqualTo(200);
    } finally {
      System.setOut(before);
    }
    assertThat(log.toString(StandardCharsets.UTF_8))
        .contains(
            "\"upgrade/finalize\" user=\"\" status=403",
            "\"upgrade/finalize\" user=\"\" status=200",
            "transfer leadership to local");
  }

  private int post(String url, String type, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    if (!type.isEmpty()) {
      request.header("Content-Type", type);
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
