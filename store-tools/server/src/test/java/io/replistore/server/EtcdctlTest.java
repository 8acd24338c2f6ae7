package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** etcdctl, if it is installed, against three members; with {@code -Poutside}. */
@Execution(ExecutionMode.SAME_THREAD) // One test enables authentication.
@NeedsPrograms
class EtcdctlTest {
  @TempDir static Path directory;

  private static ServerCluster cluster;

  @BeforeAll
  static void open() throws Exception {
    assumeTrue(ServerCluster.isInstalled("etcdctl"), "etcdctl is not installed");
    cluster = ServerCluster.open(directory);
  }

  @AfterAll
  static void close() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** What the command prints; it must succeed. */
  private static String etcdctl(String... words) throws Exception {
    return run(String.join(",", cluster.endpoints()), words);
  }

  private static String run(String targets, String... words) throws Exception {
    return cluster.run(Map.of("ETCDCTL_API", "3"), command(targets, words));
  }

  private static List<String> command(String targets, String... words) {
    List<String> command = new ArrayList<>(List.of("etcdctl", "--endpoints=" + targets));
    command.add("--command-timeout=60s");
    command.add("--dial-timeout=60s"); // also for the password
    command.addAll(List.of(words));
    return command;
  }

  @Test
  void keysAndLeases() throws Exception {
    assertThat(etcdctl("put", "k/1", "one")).contains("OK");
    assertThat(etcdctl("put", "--prev-kv", "k/1", "two")).contains("one");
    assertThat(etcdctl("get", "--prefix", "k/")).isEqualTo("k/1\ntwo\n");
    String lease = etcdctl("lease", "grant", "100").split(" ")[1];
    etcdctl("put", "--lease=" + lease, "k/2", "leased");
    assertThat(etcdctl("lease", "timetolive", "--keys", lease)).contains("k/2");
    etcdctl("lease", "revoke", lease);
    assertThat(etcdctl("del", "--prefix", "k/")).startsWith("1");
  }

  @Test
  void membersAndMaintenance() throws Exception {
    String members = etcdctl("member", "list");
    assertThat(members.lines()).hasSize(3).allMatch(line -> line.contains("started"));
    for (String endpoint : cluster.endpoints()) {
      assertThat(members).contains("http://" + endpoint);
    }
    assertThat(etcdctl("endpoint", "health")).contains("is healthy");
    assertThat(etcdctl("endpoint", "status").lines()).hasSize(3);
    etcdctl("defrag");
    assertThat(etcdctl("alarm", "list")).isEmpty();
    Path snapshot = directory.resolve("snapshot");
    run(cluster.endpoints().get(0), "snapshot", "save", snapshot.toString());
    assertThat(Files.size(snapshot) % 512).isEqualTo(32);
  }

  @Test
  void member_addedByItsAddress_removed_rejoinsWithoutData() throws Exception {
    List<Integer> ports = LoopbackPorts.free(2);
    String url = "http://127.0.0.1:" + ports.get(0);
    for (String data : List.of("first", "second")) {
      assertThat(etcdctl("member", "add", "m3", "--peer-urls=" + url))
          .contains("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
      assertThat(etcdctl("member", "list")).contains("unstarted, , " + url);
      String members = cluster.members() + ",m3=" + url;
      StoreServer added = cluster.open("m3", ports.get(0), ports.get(1), members, data, "existing");
      added.awaitReady();
      String member =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> lineWith("m3"), line -> line.endsWith("false"));
      added.close(); // first, as it would take the next invitation
      etcdctl("member", "remove", member.split(",")[0]);
      assertThat(etcdctl("member", "list")).doesNotContain("m3");
    }
  }

  private static String lineWith(String name) throws Exception {
    return etcdctl("member", "list")
        .lines()
        .filter(line -> line.contains(name))
        .findFirst()
        .orElse("");
  }

  @Test
  void lock_isFree_commandRuns() throws Exception {
    assertThat(etcdctl("lock", "l", "echo", "held")).contains("held");
  }

  @Test
  void elect_leaderResigns_theNextOneLeads_observerSeesBoth() throws Exception {
    try (Running observer = new Running(0, "elect", "--listen", "e");
        Running first = new Running(1, "elect", "e", "anna")) {
      await().until(first::printed, text -> text.contains("anna"));
      await().until(observer::printed, text -> text.contains("anna"));
      try (Running second = new Running(2, "elect", "e", "bert")) {
        await().until(() -> etcdctl("get", "--prefix", "e/").contains("bert"));
        assertThat(second.printed()).doesNotContain("bert");

        first.process.destroy(); // On this signal it resigns.
        await().until(second::printed, text -> text.contains("bert"));
        await().until(observer::printed, text -> text.contains("bert"));
      }
    }
  }

  /** A command against one member that runs until it is stopped. */
  private static final class Running implements AutoCloseable {
    private final Path output = Files.createTempFile(directory, "out", ".txt");
    private final Process process;

    Running(int member, String... words) throws IOException {
      ProcessBuilder builder = new ProcessBuilder(command(cluster.endpoints().get(member), words));
      builder.environment().put("ETCDCTL_API", "3");
      process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    String printed() throws IOException {
      return Files.readString(output);
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }

  @Test
  void usersAndRoles() throws Exception {
    etcdctl("user", "add", "root:r");
    etcdctl("user", "grant-role", "root", "root");
    etcdctl("role", "add", "team");
    etcdctl("role", "grant-permission", "team", "--prefix=true", "readwrite", "team/");
    etcdctl("user", "add", "u:p");
    etcdctl("user", "grant-role", "u", "team");
    etcdctl("auth", "enable");
    try {
      etcdctl("--user=u:p", "put", "team/a", "1");
      assertThat(etcdctl("--user=u:p", "get", "--prefix", "team/")).isEqualTo("team/a\n1\n");
      assertThat(etcdctl("--user=root:r", "user", "get", "u")).contains("team");
    } finally {
      etcdctl("--user=root:r", "auth", "disable");
    }
  }
}
