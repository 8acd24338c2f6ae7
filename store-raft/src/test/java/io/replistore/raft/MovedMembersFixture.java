package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Members a, b and c, which can be opened at any addresses. */
abstract class MovedMembersFixture {
  static final List<String> NAMES = List.of("a", "b", "c");
  static final Duration LONG = Duration.ofSeconds(60);

  @TempDir Path root;

  final List<ReplicatedStore> stores = new ArrayList<>();

  @AfterEach
  void close() {
    stores.forEach(ReplicatedStore::close);
  }

  static List<String> freeAddresses(int count) {
    return TcpCluster.freePorts(count).stream().map(port -> "127.0.0.1:" + port).toList();
  }

  /** The member with this number; {@code known} are its configured peer addresses. */
  ReplicatedStore open(int member, List<String> known) {
    return RaftStore.open(config(member, known).build());
  }

  RaftStoreConfig.Builder config(int member, List<String> known) {
    String[] peers = new String[NAMES.size()];
    for (int i = 0; i < peers.length; i++) {
      peers[i] = NAMES.get(i) + "=" + known.get(i);
    }
    return RaftStoreConfig.builder()
        .clusterName("moving")
        .electionTimeout(Duration.ofSeconds(1))
        .self(NAMES.get(member), known.get(member))
        .peers(peers)
        .dataDirectory(root.resolve(NAMES.get(member)));
  }

  void openAll(List<String> addresses) {
    for (int i = 0; i < NAMES.size(); i++) {
      stores.add(open(i, addresses));
    }
  }

  void write(ReplicatedStore store, String value) {
    store.kv().put("k", value, o -> o.timeout(LONG));
  }

  void awaitTable(List<String> addresses) {
    for (ReplicatedStore store : stores) {
      await()
          .atMost(LONG)
          .untilAsserted(() ->
              assertThat(store.cluster().members())
                  .extracting(Member::address)
                  .isEqualTo(addresses));
    }
  }
}
