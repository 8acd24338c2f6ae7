package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP client that never repeats a write. */
final class Http {
  static final Http PLAIN = new Http(HttpClient.newBuilder());
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final HttpClient client;

  /** Without a response, the status is 0 and the body is the reason. */
  record Response(int status, String body) {
    JsonNode json() {
      assertThat(status).as(body).isEqualTo(200);
      return JsonMapper.shared().readTree(body);
    }
  }

  Http(HttpClient.Builder builder) {
    client = builder.version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build();
  }

  static JsonNode get(String url) {
    return PLAIN.send("GET", url, "").json();
  }

  JsonNode post(String url, Map<String, ?> body) {
    return send("POST", url, JsonMapper.shared().writeValueAsString(body)).json();
  }

  Response send(String method, String url, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      return new Response(response.statusCode(), response.body());
    } catch (IOException e) {
      return new Response(0, e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Response(0, e.toString());
    }
  }
}
