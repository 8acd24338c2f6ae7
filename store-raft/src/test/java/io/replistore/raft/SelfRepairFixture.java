package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of three in which the files of member c can be damaged. */
abstract class SelfRepairFixture {
  static final Duration TIMEOUT = Duration.ofSeconds(60);
  static final Bytes LARGE = Bytes.utf8("/large");

  @TempDir Path root;

  final List<ReplicatedStore> opened = new ArrayList<>();
  TcpCluster cluster;

  /** Leaves c closed, with one value that fills most of its data file. */
  void open(UnaryOperator<RaftStoreConfig.Builder> options) {
    cluster =
        TcpCluster.open(root, 3, o -> options.apply(o.electionTimeout(Duration.ofMillis(400))));
    byte[] value = new byte[100_000];
    new Random(1).nextBytes(value);
    cluster.get("c").kv().put("price", "1000");
    cluster.get("c").kv().put(LARGE, Bytes.of(value));
    cluster.stop("c");
  }

  LeftSetOption leftSet() {
    return LeftSetOption.NONE;
  }

  ReplicatedStore start(RaftStoreConfig.Builder config) {
    ReplicatedStore store = RaftStore.open(leftSet().setOn(config, root).build());
    opened.add(store);
    return store;
  }

  @AfterEach
  void close() {
    opened.forEach(ReplicatedStore::close);
    cluster.close();
  }

  Path largest(String pattern) throws IOException {
    Path directory = cluster.directory("c");
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> directory.relativize(file).toString().replace('\\', '/').matches(pattern))
          .max(Comparator.comparing(file -> file.toFile().length()))
          .orElseThrow(() -> new AssertionError("no file matches " + pattern));
    }
  }

  void flipBit(String pattern) throws IOException {
    flipBit(pattern, length -> length / 3);
  }

  void flipBit(String pattern, IntUnaryOperator positionOfLength) throws IOException {
    Path file = largest(pattern);
    byte[] bytes = Files.readAllBytes(file);
    bytes[positionOfLength.applyAsInt(bytes.length)] ^= 4;
    Files.write(file, bytes);
  }

  void awaitRepaired(ReplicatedStore store) {
    await().atMost(TIMEOUT).until(() -> store.monitoring().repairs() == 1);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            store.cluster().localHealth().healthy()
                && store.cluster().members().stream().filter(Member::voter).count() == 3
                && store.cluster().health().isHealthy());
  }

  void assertEqualHashes(ReplicatedStore repaired) {
    Revision revision = repaired.kv().get("price").header().revision();
    for (ReplicatedStore other : cluster.all()) {
      other.kv().get("price");
      assertThat(repaired.maintenance().hash(revision).hash())
          .isEqualTo(other.maintenance().hash(revision).hash());
    }
  }
}
