package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP client that never repeats a write. */
final class Http {
  static final Http PLAIN = new Http(HttpClient.newBuilder());
  static final String PASSWORD = "rehearsal";
  static final Http VIEWER = PLAIN.as("viewer", PASSWORD);
  static final Http OPERATOR = PLAIN.as("operator", PASSWORD);

  /** The options with which the service accepts those users. */
  static final List<String> PASSWORDS =
      List.of(
          "--orders.viewer-password={noop}" + PASSWORD,
          "--orders.operator-password={noop}" + PASSWORD);

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final HttpClient client;
  private final Map<String, String> headers;

  /** Without a response, the status is 0 and the body is the reason. */
  record Response(int status, String body) {
    JsonNode json() {
      assertThat(status).as(body).isEqualTo(200);
      return JsonMapper.shared().readTree(body);
    }
  }

  Http(HttpClient.Builder builder) {
    this(
        builder.version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build(),
        Map.of("Content-Type", "application/json"));
  }

  private Http(HttpClient client, Map<String, String> headers) {
    this.client = client;
    this.headers = headers;
  }

  Http as(String user, String password) {
    return with("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, password, null));
  }

  Http with(String header, String value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(header, value);
    return new Http(client, all);
  }

  JsonNode get(String url) {
    return send("GET", url, "").json();
  }

  JsonNode post(String url, Map<String, ?> body) {
    return send("POST", url, JsonMapper.shared().writeValueAsString(body)).json();
  }

  Response send(String method, String url, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    headers.forEach(request::header);
    try {
      HttpResponse<String> response =
          client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Response(response.statusCode(), response.body());
    } catch (IOException e) {
      return new Response(0, e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Response(0, e.toString());
    }
  }
}
