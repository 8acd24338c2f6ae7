package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Instances n0, n1 and n2, which can be opened alone or with {@code peers}. */
abstract class ConfiguredPeersFixture {
  final List<Integer> ports = TcpCluster.freePorts(3);
  final List<ReplicatedStore> open = new ArrayList<>();

  @TempDir Path root;

  @AfterEach
  void close() {
    open.forEach(ReplicatedStore::close);
  }

  String address(int number) {
    return "127.0.0.1:" + ports.get(number);
  }

  String peer(int number) {
    return "n" + number + "=" + address(number);
  }

  RaftStoreConfig.Builder withPeers(RaftStoreConfig.Builder config) {
    return leftSet().setOn(config.peers(peer(0), peer(1), peer(2)), root);
  }

  LeftSetOption leftSet() {
    return LeftSetOption.NONE;
  }

  ReplicatedStore start(int number, UnaryOperator<RaftStoreConfig.Builder> options) {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName("growing")
            .self("n" + number, address(number))
            .dataDirectory(root.resolve("n" + number));
    ReplicatedStore store = RaftStore.open(options.apply(config).build());
    open.add(store);
    return store;
  }

  ReplicatedStore startAlone(int number) {
    ReplicatedStore store = start(number, config -> config);
    await().ignoreExceptions().until(() -> store.kv().put("by", "n" + number) != null);
    await().ignoreExceptions().until(() -> store.cluster().membership().pauseAutopilot() != null);
    store.cluster().membership().resumeAutopilot();
    return store;
  }

  static long voters(ReplicatedStore store) {
    return store.cluster().members().stream().filter(Member::voter).count();
  }

  static void awaitData(ReplicatedStore store, String value) {
    await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(store.kv().get("by").utf8()).isEqualTo(value));
  }
}
