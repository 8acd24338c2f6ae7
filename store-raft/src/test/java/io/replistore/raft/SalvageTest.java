package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last member has damaged files. */
@NeedsSockets
class SalvageTest {
  private static final int KEYS = 40;

  @TempDir Path root;
  private TcpCluster cluster;
  private Path data;

  /** Leaves the state after half of the keys in {@code earlier}. Ten entries fill a block. */
  @BeforeEach
  void write() throws IOException {
    cluster = new TcpCluster(root, 1, o -> o);
    data = cluster.directory("a");
    put(0, KEYS / 2);
    try (Stream<Path> all = Files.walk(data.resolve("state"))) {
      for (Path file : all.toList()) {
        Files.copy(file, root.resolve("earlier").resolve(data.resolve("state").relativize(file)));
      }
    }
    put(KEYS / 2, KEYS);
  }

  private void put(int from, int to) {
    try (ReplicatedStore store = RaftStore.open(cluster.config("a").build())) {
      for (int i = from; i < to; i++) {
        store.kv().put("key-" + i, "x".repeat(3_000));
      }
    }
  }

  private void damageEntryOf(String key) throws IOException {
    try (Stream<Path> all = Files.list(data.resolve("log"))) {
      Path file = all.filter(one -> one.toString().endsWith(".log")).findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(file);
      bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(key)] ^= 4;
      Files.write(file, bytes);
    }
  }

  @Test
  void backupAndFoundAnew_appliedEntryIsDamaged_keepEverything() throws IOException {
    damageEntryOf("key-25");
    RaftStoreConfig config = cluster.config("a").build();
    assertThatThrownBy(() -> RaftStore.open(config)).isInstanceOf(CorruptionException.class);

    assertThat(RaftRecovery.backup(data, root.resolve("backup"), o -> o).keys()).isEqualTo(KEYS);
    assertThat(RaftRecovery.forceNewCluster(config, data).findings().get(0))
        .contains("damaged", ".log");

    try (ReplicatedStore store = RaftStore.open(config)) {
      assertThat(store.kv().get("key-39").exists()).isTrue();
    }
  }

  @Test
  void inspect_stateIsBehindTheDamagedEntry_replaysUpToItAndReportsTheRest() throws IOException {
    TestFiles.deleteAll(data.resolve("state"));
    Files.move(root.resolve("earlier"), data.resolve("state"));
    damageEntryOf("key-25");

    DirectorySummary summary = RaftRecovery.summarize(data);

    assertThat(summary.revision().value()).isEqualTo(1 + 25);
    assertThat(summary.findings()).singleElement().asString().contains("had reached at least");
  }

  @Test
  void forceNewCluster_stateDoesNotOpen_rebuildsItFromTheLog() throws IOException {
    Files.writeString(data.resolve("state/db/CURRENT"), "garbage");
    RaftStoreConfig config = cluster.config("a").build();

    assertThat(RaftRecovery.forceNewCluster(config, data).findings().get(0)).contains("damaged");

    try (ReplicatedStore store = RaftStore.open(config)) {
      assertThat(store.kv().get("key-39").exists()).isTrue();
    }
  }

  @Test
  void backup_identityIsUnreadable_savesEverything() throws IOException {
    Files.writeString(data.resolve("IDENTITY"), "garbage");

    assertThat(RaftRecovery.summarize(data).findings())
        .singleElement()
        .asString()
        .contains("IDENTITY");
    assertThat(RaftRecovery.backup(data, root.resolve("backup"), o -> o).keys()).isEqualTo(KEYS);
    assertThatThrownBy(() -> RaftRecovery.forceNewCluster(cluster.config("a").build(), data))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("replistore backup");
    assertThat(data.resolve("IDENTITY")).hasContent("garbage");
  }

  @Test
  void inspect_logIsMissing_usesTheState_butNotAnEmptyOne() throws IOException {
    TestFiles.deleteAll(data.resolve("log"));
    assertThat(RaftRecovery.summarize(data).revision().value()).isEqualTo(1 + KEYS);

    TestFiles.deleteAll(data.resolve("state"));
    assertThatThrownBy(() -> RaftRecovery.summarize(data)).isInstanceOf(StoreException.class);
  }
}
