package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.PreviousRelease;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayLimits;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestClusterOptions;
import io.replistore.raft.testing.TestMember;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator commands for inspecting a store and managing its members. */
@NeedsSockets
class CtlOperatorTest {
  private static EtcdGateway gateway(ReplicatedStore store) {
    GatewayLimits limits = GatewayLimits.DEFAULT.withRequestTimeout(Duration.ofMinutes(1));
    return EtcdGateway.open(
        store, GatewayConfig.builder().listen("127.0.0.1:0").limits(limits).build());
  }

  /** Its members start no elections by themselves. */
  private static TestCluster stableCluster() {
    return TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofMinutes(1))));
  }

  private static String address(EtcdGateway gateway) {
    return "127.0.0.1:" + gateway.addresses().get(0).getPort();
  }

  private static int run(EtcdGateway gateway, ByteArrayOutputStream out, String... words) {
    PrintStream print = new PrintStream(out, true, UTF_8);
    Map<String, String> environment =
        Map.of("ETCDCTL_ENDPOINTS", address(gateway), "ETCDCTL_COMMAND_TIMEOUT", "60s");
    return Ctl.run(List.of(words), environment, print, print);
  }

  private static String run(EtcdGateway gateway, int code, String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int actual = run(gateway, out, words);
    assertThat(actual).as(text(out)).isEqualTo(code);
    return text(out);
  }

  private static String text(ByteArrayOutputStream out) {
    return out.toString(UTF_8).replace("\r", "");
  }

  private static List<String> status(EtcdGateway gateway) {
    return List.of(run(gateway, 0, "endpoint", "status").split(", ", -1));
  }

  @Test
  void watch_fromARevision_printsOldAndNewChanges_untilTheMemberStops() throws Exception {
    try (ReplicatedStore store = InMemoryStore.create()) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      FutureTask<Integer> watch;
      try (EtcdGateway gateway = gateway(store)) {
        store.kv().put("a/1", "one");
        watch =
            new FutureTask<>(
                () -> run(gateway, out, "watch", "--prefix", "a/", "--rev=1", "--prev-kv"));
        new Thread(watch).start();
        await().until(() -> text(out).equals("PUT\na/1\none\n"));
        store.kv().put("b", "other");
        run(gateway, 0, "del", "a/1");
        await().until(() -> text(out).equals("PUT\na/1\none\nDELETE\na/1\none\na/1\n\n"));
      }
      assertThat(watch.get()).isOne();
      assertThat(text(out)).endsWith("Error: etcdserver: server stopped\n");
    }
  }

  @Test
  void watch_fromACompactedRevision_namesTheOldest() {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway = gateway(store)) {
      store.kv().put("a", "one");
      store.kv().compact(store.kv().put("a", "two").revision());
      assertThat(run(gateway, 1, "watch", "a", "--rev=2"))
          .isEqualTo("Error: the revision is compacted; the oldest is 3\n");
    }
  }

  @Test
  void alarm_storeIsFull_isListed_alsoInTheStatus() {
    StoreLimits limits = StoreLimits.builder().quotaBytes(1 << 20).build();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.limits(limits));
        EtcdGateway gateway = gateway(store)) {
      assertThat(run(gateway, 0, "alarm", "list")).isEmpty();
      run(gateway, 0, "put", "a", "x".repeat(700_000));
      assertThat(run(gateway, 1, "put", "b", "x".repeat(700_000))).contains("space exceeded");

      List<String> status = status(gateway);
      assertThat(status).endsWith("alarm:NOSPACE\n");
      String id = Long.toUnsignedString(Long.parseUnsignedLong(status.get(1), 16));
      assertThat(run(gateway, 0, "alarm", "list")).isEqualTo("memberID:" + id + " alarm:NOSPACE\n");
    }
  }

  @Test
  void alarm_membersHoldDifferentData_isListed_alsoInTheStatus(@TempDir Path root) {
    UnaryOperator<TestClusterOptions> options =
        o ->
            o.size(2).directory(root).config(c -> c.corruptionCheckInterval(Duration.ofSeconds(1)));
    try (TestCluster cluster = TestCluster.open(options)) {
      cluster.leader().store().kv().put("k", "v");
      cluster.members().forEach(member -> member.store().kv().get("k"));
    }
    try (OrderedStorage storage =
            RocksDbStorage.open(root.resolve("b/state"), RocksDbOptions.DEFAULT);
        StorageBatch batch = storage.newBatch()) {
      batch.delete(Table.INDEX, LatestCodec.key(Bytes.utf8("k")));
      storage.commit(batch);
      storage.flush();
    }
    try (TestCluster cluster = TestCluster.open(options);
        EtcdGateway gateway = gateway(cluster.leader().store())) {
      await().until(() -> run(gateway, 0, "alarm", "list").endsWith(" alarm:CORRUPT\n"));
      assertThat(status(gateway)).endsWith("alarm:CORRUPT\n");
    }
  }

  @Test
  void alarmAndEndpoint_unknownSubcommand_isRejected() {
    try (ReplicatedStore store = InMemoryStore.create();
        EtcdGateway gateway = gateway(store)) {
      assertThat(run(gateway, 1, "alarm", "disarm"))
          .isEqualTo("Error: alarms can only be listed: they clear automatically\n");
      assertThat(run(gateway, 1, "endpoint", "hashkv"))
          .isEqualTo("Error: unknown endpoint command; see --help\n");
    }
  }

  @Test
  void moveLeader_toTheIdInTheStatus_thatMemberLeads() {
    try (TestCluster cluster = stableCluster();
        EtcdGateway leader = gateway(cluster.leader().store());
        EtcdGateway follower = gateway(cluster.followers().get(0).store())) {
      String id = status(follower).get(1);
      assertThat(status(follower)).hasSize(10).startsWith(address(follower), id, "3.7.0");
      assertThat(status(follower).subList(4, 6)).containsExactly("false", "false");

      assertThat(run(leader, 0, "move-leader", id))
          .isEqualTo("Leadership transferred to " + id + "\n");
      await().until(() -> status(follower).get(4).equals("true"));
      assertThat(run(leader, 1, "move-leader", "1"))
          .isEqualTo("Error: etcdserver: bad leader transferee\n");
    }
  }

  @Test
  void member_addedAsALearner_joins_isRemoved() {
    try (TestCluster cluster = TestCluster.open();
        EtcdGateway gateway = gateway(cluster.leader().store())) {
      String known = cluster.leader().store().cluster().members().get(0).address();
      String url = "http://" + known.replaceFirst("^[^.]+", "d");
      String added = run(gateway, 0, "member", "add", "d", "--peer-urls=" + url, "--learner");
      assertThat(added).matches("Member [0-9a-f]+ added\n");
      String id = added.split(" ", -1)[1];
      assertThat(run(gateway, 0, "member", "list"))
          .contains(id + ", unstarted, , " + url + ", , true\n");

      TestMember joined = cluster.join("d", options -> options.neverVotes());
      await().until(() -> run(gateway, 0, "member", "list").contains(id + ", started, d, "));
      joined.stop(); // first, because it would ask to be readmitted

      assertThat(run(gateway, 0, "member", "remove", id)).isEqualTo("Member " + id + " removed\n");
      assertThat(run(gateway, 0, "member", "list")).hasLineCount(3).doesNotContain(id);
      assertThat(run(gateway, 1, "member", "remove", id))
          .isEqualTo("Error: etcdserver: member not found\n");
    }
  }

  @Test
  void finalizeUpgrade_endsTheRollbackWindow() throws Exception {
    try (ReplicatedStore store = PreviousRelease.withRollbackWindow(InMemoryStore.create());
        EtcdGateway gateway = gateway(store)) {

      assertThat(page(gateway, "/health")).doesNotContain("rollback");
      assertThat(page(gateway, "/health?verbose")).contains("a rollback to 0.4.0 is possible");

      assertThat(run(gateway, 0, "finalize-upgrade")).isEqualTo("Upgrade finalized\n");
      assertThat(store.cluster().rollbackWindow()).isEmpty();
    }
  }

  private static String page(EtcdGateway gateway, String path) throws IOException {
    try (InputStream in = URI.create("http://" + address(gateway) + path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
