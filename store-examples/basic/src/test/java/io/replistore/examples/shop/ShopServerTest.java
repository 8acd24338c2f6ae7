package io.replistore.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NamedPorts;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs three processes, and sends them the requests of the tutorial. */
@Tag("processes")
class ShopServerTest {
  private static final List<String> NAMES = List.of("a", "b", "c");

  @TempDir Path directory;
  private final Map<String, Process> processes = new HashMap<>();
  private final DatagramSocket ports = NamedPorts.take(7430);
  private final HttpClient http = HttpClient.newHttpClient();

  @AfterEach
  void end() throws InterruptedException {
    for (Process process : processes.values()) {
      process.destroyForcibly().waitFor();
    }
    ports.close();
  }

  @Test
  void shop_leaderProcessExits_anotherContinues() throws Exception {
    for (String name : NAMES) {
      processes.put(name, start(name));
    }
    for (String name : NAMES) {
      await().until(() -> printed(name).contains(name + " serves HTTP"));
    }
    await().until(() -> get("a", "instances"), "[a, b, c]"::equals);

    post("a", "products/tea", "1 Green tea");
    post("a", "products/jam", "1 Plum jam");
    post("a", "products/oil", "9 Olive oil");
    assertThat(get("b", "products"))
        .isEqualTo("[jam: Product[stock=1, name=Plum jam], oil: Product[stock=9, name=Olive oil]]");
    assertThat(get("b", "products/oil")).isEqualTo("[tea: Product[stock=1, name=Green tea]]");
    assertThat(post("b", "orders/1", "tea")).isEqualTo("sold");
    assertThat(post("c", "orders/1", "tea")).isEqualTo("sold");
    assertThat(post("c", "orders/2", "tea")).isEqualTo("sold out");
    await().until(() -> get("a", "sold-out"), "[tea]"::equals);
    await().until(() -> get("a", "reorder"), "tea"::equals);

    String leader = leader().orElseThrow();
    processes.get(leader).destroy();
    processes.get(leader).waitFor();

    String other = leader.equals("a") ? "b" : "a";
    await().until(() -> post(other, "orders/3", "jam"), "sold"::equals);
    await().until(() -> get(other, "reorder"), "jam,tea"::equals);
    await().until(() -> printed(other).contains("DELETE /instances/" + leader));
  }

  private Optional<String> leader() throws IOException {
    for (String name : NAMES) {
      if (printed(name).contains(name + " leads")) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  private String get(String name, String path) throws IOException, InterruptedException {
    return send(request(name, path));
  }

  private String post(String name, String path, String body)
      throws IOException, InterruptedException {
    return send(request(name, path).POST(BodyPublishers.ofString(body)));
  }

  private static HttpRequest.Builder request(String name, String path) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + port(name) + "/" + path));
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return http.send(request.build(), BodyHandlers.ofString()).body().strip();
  }

  private static int port(String name) {
    return 7433 + NAMES.indexOf(name);
  }

  private Process start(String name) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            ShopServer.class.getName(),
            name,
            Integer.toString(port(name)))
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(name + ".log").toFile())
        .start();
  }

  private List<String> printed(String name) throws IOException {
    return Files.readAllLines(directory.resolve(name + ".log"));
  }
}
