package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.LoopbackPorts;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Production without Spring", with the page's own commands and settings. */
@Tag("programs")
@Timeout(240)
class PlainServiceTest {
  private static final Path PAGE = Path.of("../../docs/operations/plain-java.md");

  @TempDir Path folder;
  private final List<Integer> ports = LoopbackPorts.free(9);
  private final Map<Integer, PlainService> services = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void stop() {
    threads.shutdownNow();
    services.values().forEach(PlainService::stop);
  }

  @Test
  void threeMembers_shareOneCertificate_andRenewItOneAtATime() throws Exception {
    run("openssl req");
    Files.createDirectory(folder.resolve("backups"));
    for (Future<?> started : List.of(start(0), start(1), start(2))) {
      started.get();
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              assertThat(get(6, "/health")).contains("true");
              assertThat(get(6, "/livez") + get(6, "/readyz")).contains("ok");
              assertThat(get(7, "/metrics")).contains("replistore_certificate_remaining_seconds");
              assertThat(get(3, "/console/")).contains("<html");
              assertThat(folder.resolve("backups")).isNotEmptyDirectory();
            });

    run("openssl x509");
    services.remove(0).stop();
    start(0).get(); // the other members keep the old certificate

    assertThat(Files.mismatch(folder.resolve("0/members.pem"), folder.resolve("1/members.pem")))
        .isNotNegative();
    services.get(0).store().kv().put("/flags/dry-run", "true");
    assertThat(services.get(1).store().kv().get("/flags/dry-run").utf8()).isEqualTo("true");
  }

  private Future<?> start(int member) throws IOException {
    Path home = Files.createDirectories(folder.resolve("" + member));
    for (String name : List.of("members.pem", "members.key")) {
      Files.write(home.resolve(name), Files.readAllBytes(folder.resolve(name)));
    }
    String settings =
        block("replistore.cluster")
            .replace("/etc/orders", home.toString())
            .replace("/data/orders", home + "/data");
    for (int i = 0; i < 3; i++) {
      settings = settings.replaceFirst("127.0.0.1:7400\\b", address(i));
    }
    Path file = Files.writeString(home.resolve("orders.properties"), settings);
    Map<String, String> environment = Map.of("REPLISTORE_MEMBER", "node-" + "abc".charAt(member));
    RaftStoreConfig config = RaftStoreConfig.builder().settings(file, environment).build();
    return threads.submit(
        () ->
            services.put(
                member,
                PlainService.start(
                    config, folder.resolve("backups"), address(3 + member), address(6 + member))));
  }

  private String address(int index) {
    return "127.0.0.1:" + ports.get(index);
  }

  private String get(int index, String path) throws IOException {
    try (InputStream body = URI.create("http://" + address(index) + path).toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void run(String start) throws IOException, InterruptedException {
    Process shell =
        new ProcessBuilder("sh", "-ec", block(start))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
  }

  /** The code block that begins with {@code start}, with all hosts on loopback. */
  private static String block(String start) throws IOException {
    String page = Files.readString(PAGE);
    int from = page.indexOf("\n" + start);
    return page.substring(from, page.indexOf("```", from))
        .replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1");
  }
}
