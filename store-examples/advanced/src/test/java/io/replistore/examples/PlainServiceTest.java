package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.BackupFolder;
import io.replistore.core.LoopbackPorts;
import io.replistore.raft.RaftService;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page "Production", with the page's own commands and settings. */
@Tag("programs")
@Timeout(600)
class PlainServiceTest {
  private static final Path PAGE = Path.of("../../docs/operations/production.md");

  @TempDir Path folder;
  private final List<Integer> ports = LoopbackPorts.free(12);
  private final Map<Integer, Thread> services = new HashMap<>();

  @AfterEach
  void stop() throws InterruptedException {
    services.values().forEach(Thread::interrupt);
    for (Thread service : services.values()) {
      service.join();
    }
  }

  @Test
  void cluster_replacesAMember_andReturnsAfterTheLossOfAllDisks() throws Exception {
    run("openssl req");
    run("openssl rand");
    String password = Files.readString(folder.resolve("root.password")).strip();
    Path backups = Files.createDirectory(folder.resolve("backups"));
    start(0, "first");
    eventually(() -> assertThat(get(6, "/livez")).contains("ok"));
    start(1, "first");
    start(2, "first");
    eventually(() -> {
      assertThat(get(6, "/health")).contains("true");
      assertThat(get(6, "/readyz")).contains("ok");
      assertThat(get(7, "/metrics")).contains("replistore_certificate_remaining_seconds");
      assertThat(get(3, "/console/")).contains("<html");
      String root = login(1, "root", password);
      post(1, "auth/user/add", root, "{'name':'alice','password':'hers'}");
      login(1, "alice", "hers");
      assertThat(post(1, "kv/put", root, "{'key':'aw==','value':'dmFsdWU='}")).contains("revision");
    });
    List<String> earlier = names(backups);

    run("openssl x509");
    services.get(0).interrupt();
    services.get(0).join();
    start(0, "replaced"); // the other members keep the old certificate

    assertThat(Files.mismatch(folder.resolve("0/members.pem"), folder.resolve("1/members.pem")))
        .isNotNegative();
    eventually(() -> {
      assertHasDataAndUsers(password);
      assertThat(post(0, "cluster/member/list", login(0, "root", password), "{}"))
          .contains("node-a", "node-b", "node-c")
          .doesNotContain("isLearner");
      // One backup may have begun before the writes.
      assertThat(names(backups).stream().filter(name -> !earlier.contains(name)))
          .hasSizeGreaterThan(1);
    });

    stop();
    for (int member = 0; member < 3; member++) {
      start(member, "restored");
    }

    eventually(() -> assertHasDataAndUsers(password));
  }

  @Test
  void fourthInstance_joinsWithTheSameFile_andIsRemovedAgain() throws Exception {
    run("openssl req");
    run("openssl rand");
    String password = Files.readString(folder.resolve("root.password")).strip();
    Files.createDirectory(folder.resolve("backups"));
    for (int member = 0; member < 3; member++) {
      start(member, "first");
    }
    eventually(() -> assertThat(members(password)).contains("https://" + address(0)));
    Map<String, String> environment = new HashMap<>();
    Pattern.compile("(REPLISTORE_\\w+)=(\\S+)")
        .matcher(withPeerPorts(block("REPLISTORE_MEMBER=node-d")))
        .results()
        .forEach(variable -> environment.put(variable.group(1), variable.group(2)));
    environment.put("REPLISTORE_DATA_DIRECTORY", folder.resolve("fourth").toString());
    environment.put("REPLISTORE_GATEWAY_LISTEN", address(10));
    environment.put("REPLISTORE_GATEWAY_LISTEN_FOR_METRICS", address(11));

    String id;
    try (RaftService fourth =
        RaftService.open(folder.resolve("0/orders.properties"), environment)) {
      assertThat(fourth.store().cluster().members())
          .filteredOn(member -> !member.voter())
          .extracting(member -> member.id().name() + " " + member.address())
          .containsExactly("node-d " + address(9));
      eventually(() -> assertThat(fourth.store().kv().get("/live/node-a").utf8()).isEqualTo("up"));
      eventually(() -> assertThat(members(password)).contains("node-d"));
      id =
          members(password)
              .replaceAll("(?s).*\"ID\":\\s*\"(\\d+)\",\\s*\"name\":\\s*\"node-d\".*", "$1");
    }

    eventually(() -> {
      post(0, "cluster/member/remove", login(0, "root", password), "{'ID':'" + id + "'}");
      assertThat(members(password)).contains("node-a", "node-b", "node-c").doesNotContain("node-d");
    });
  }

  private String members(String password) throws IOException {
    return post(0, "cluster/member/list", login(0, "root", password), "{}");
  }

  /** For the addresses of the fourth instance, and then of the initial members. */
  private String withPeerPorts(String command) {
    for (int index : new int[] {9, 0, 1, 2}) {
      command = command.replaceFirst("127.0.0.1:7400\\b", address(index));
    }
    return command;
  }

  private void assertHasDataAndUsers(String password) throws IOException {
    assertThat(get(6, "/readyz")).contains("ok");
    assertThat(post(0, "kv/range", login(0, "root", password), "{'key':'aw=='}"))
        .contains("dmFsdWU=");
    assertThat(post(0, "kv/range", "", "{'key':'aw=='}")).contains("user name is empty");
    login(0, "alice", "hers");
  }

  /** Runs the page's program until it is interrupted. A new {@code disk} is an empty directory. */
  private void start(int member, String disk) throws IOException {
    Path home = Files.createDirectories(folder.resolve("" + member));
    for (String name : List.of("members.pem", "members.key", "root.password")) {
      Files.write(home.resolve(name), Files.readAllBytes(folder.resolve(name)));
    }
    String settings =
        block("replistore.cluster")
            .replace("=/backup", "=" + folder.resolve("backups"))
            .replace("/etc/orders", home.toString())
            .replace("/data/orders", home + "/" + disk)
            .replace("127.0.0.1:2379\n", address(3 + member) + "\n")
            .replace("0.0.0.0:2381", address(6 + member));
    for (int i = 0; i < 3; i++) {
      settings = settings.replaceFirst("127.0.0.1:7400\\b", address(i));
    }
    settings += "replistore.backup.every=2s\nreplistore.member=node-" + "abc".charAt(member);
    Path file = Files.writeString(home.resolve("orders.properties"), settings);
    Thread service =
        new Thread(() -> {
          try {
            PlainService.main(new String[] {file.toString()});
          } catch (InterruptedException e) {
            // The test has stopped the member.
          }
        });
    services.put(member, service);
    service.start();
  }

  /** A step hashes several passwords, which takes long on a busy machine. */
  private static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptions()
        .untilAsserted(assertion);
  }

  private static List<String> names(Path backups) throws IOException {
    return new BackupFolder(backups).list();
  }

  private String login(int member, String user, String password) throws IOException {
    String body = "{'name':'%s','password':'%s'}".formatted(user, password);
    String response = post(member, "auth/authenticate", "", body);
    assertThat(response).contains("\"token\"");
    return response.replaceAll("(?s).*\"token\":\\s*\"([^\"]+)\".*", "$1");
  }

  private String post(int member, String call, String token, String json) throws IOException {
    URI uri = URI.create("http://" + address(3 + member) + "/v3/" + call);
    HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
    http.setDoOutput(true);
    http.setRequestProperty("Content-Type", "application/json");
    if (!token.isEmpty()) {
      http.setRequestProperty("Authorization", token);
    }
    http.getOutputStream().write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    try (InputStream body =
        http.getResponseCode() < 400 ? http.getInputStream() : http.getErrorStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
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
