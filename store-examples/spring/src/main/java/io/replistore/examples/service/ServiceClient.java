package io.replistore.examples.service;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** An HTTP client that retries while processes start and members elect a leader. */
final class ServiceClient {
  private static final int UNAVAILABLE = 503;
  private static final int ATTEMPTS_MAX = 6_000;
  private static final long PAUSE_MILLIS = 100;

  private final HttpClient client = HttpClient.newHttpClient();

  /** Puts a setting through the instance at {@code port}, and returns the HTTP status. */
  int put(int port, String name, String value) throws IOException, InterruptedException {
    return send(port, "PUT", "/settings/" + name, value).statusCode();
  }

  /** The response body of a GET to the instance at {@code port}. */
  String get(int port, String path) throws IOException, InterruptedException {
    return send(port, "GET", path, "").body();
  }

  private HttpResponse<String> send(int port, String method, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Content-Type", "text/plain")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    for (int attempt = 1; ; attempt++) {
      try {
        HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != UNAVAILABLE || attempt == ATTEMPTS_MAX) {
          return answer;
        }
      } catch (IOException e) {
        if (attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
