package io.replistore.gateway;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The console behind a reverse proxy that has another origin and adds a path prefix. */
class ProxyBrowserTest extends BrowserFixture {
  private static final String PREFIX = "/tools/store";

  @Test
  void loginKeysAndWatch_work() throws IOException {
    HttpClient client = HttpClient.newHttpClient();
    HttpServer proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    proxy.setExecutor(Thread::startVirtualThread);
    proxy.createContext(PREFIX, exchange -> forward(client, exchange));
    proxy.start();
    try {
      String origin = "http://127.0.0.1:" + proxy.getAddress().getPort();
      served.close();
      served = Served.open(options -> console(options).allowOrigins(List.of(origin)));
      Login root = Login.enable(served.channel());
      root.put("first");

      browser.go(origin + PREFIX + "/");
      logIn("root", "r");
      browser.awaitText(".headline", "healthy");
      browser.click("header a", "Keys");
      browser.awaitText(".tree", "first");
      browser.click("header a", "Watch");
      browser.awaitText(".watch", "Waiting for a change");
      root.put("second");
      browser.awaitText(".events", "second");
    } finally {
      proxy.stop(0);
      client.shutdownNow();
    }
  }

  private void forward(HttpClient client, HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      HttpRequest.Builder request =
          HttpRequest.newBuilder(
                  served.url(exchange.getRequestURI().toString().substring(PREFIX.length())))
              .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
      for (String name : List.of("Authorization", "Origin", "Replistore-Console")) {
        exchange
            .getRequestHeaders()
            .getOrDefault(name, List.of())
            .forEach(value -> request.header(name, value));
      }
      HttpResponse<InputStream> response =
          client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      for (String name : List.of("Content-Type", "Content-Security-Policy", "Location")) {
        response
            .headers()
            .firstValue(name)
            .ifPresent(value -> exchange.getResponseHeaders().set(name, value));
      }
      exchange.sendResponseHeaders(response.statusCode(), 0);
      try (InputStream content = response.body()) {
        byte[] buffer = new byte[8192];
        for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
          exchange.getResponseBody().write(buffer, 0, count);
          exchange.getResponseBody().flush(); // A watch's response does not end.
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
