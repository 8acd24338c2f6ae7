package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The directories of members a, b and c, and a copy of each. */
abstract class ClonedVolumesFixture {
  static final List<String> NAMES = List.of("a", "b", "c");
  static final List<String> ALL =
      TcpCluster.freePorts(7).stream().map(port -> "127.0.0.1:" + port).toList();
  static final List<String> PRODUCTION = ALL.subList(0, 3);
  static final List<String> CLONES = ALL.subList(3, 6);

  @TempDir static Path snapshots;
  @TempDir Path root;

  final List<ReplicatedStore> stores = new ArrayList<>();

  static RaftStoreConfig.Builder config(Path parent, int member, List<String> addresses) {
    return RaftStoreConfig.builder()
        .clusterName("cloned")
        .requestTimeout(Duration.ofMinutes(1))
        .self(NAMES.get(member), addresses.get(member))
        .peers(
            NAMES.stream()
                .map(name -> name + "=" + addresses.get(NAMES.indexOf(name)))
                .toArray(String[]::new))
        .dataDirectory(parent.resolve(NAMES.get(member)));
  }

  @BeforeAll
  static void takeSnapshots() {
    List<ReplicatedStore> all = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) {
        all.add(RaftStore.open(config(snapshots, i, PRODUCTION).build()));
      }
      all.forEach(store -> store.kv().put("price", "10"));
    } finally {
      all.forEach(ReplicatedStore::close);
    }
  }

  @BeforeEach
  void copy() throws IOException {
    TestFiles.copyAll(snapshots, root.resolve("production"));
    TestFiles.copyAll(snapshots, root.resolve("clones"));
  }

  @AfterEach
  void close() {
    stores.forEach(ReplicatedStore::close);
  }

  ReplicatedStore open(RaftStoreConfig.Builder config) {
    ReplicatedStore store = RaftStore.open(config.build());
    stores.add(store);
    return store;
  }

  ReplicatedStore original(int member, List<String> addresses) {
    return open(config(root.resolve("production"), member, addresses));
  }

  RaftStoreConfig.Builder cloneOf(int member) {
    return config(root.resolve("clones"), member, CLONES);
  }

  static void awaitRejection(ReplicatedStore clone, String evidence) {
    await().until(() -> clone.status().failure().isPresent());
    assertThatThrownBy(() -> clone.kv().put("price", "0"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll(evidence, "restore a backup");
  }
}
