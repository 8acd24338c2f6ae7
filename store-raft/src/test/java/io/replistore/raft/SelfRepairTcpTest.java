package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.view.LiveView;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Over real TCP. {@code SelfRepairTest} in store-simulator has the other cases. */
@NeedsSockets
class SelfRepairTcpTest extends SelfRepairFixture {
  @Test
  void volumeIsRolledBackToAReplacedIncarnation_rejoins() throws IOException {
    open(o -> o);
    Path old = Files.move(cluster.directory("c"), root.resolve("old"));
    ReplicatedStore newer = cluster.start("c");
    await().atMost(TIMEOUT).until(() -> newer.status().role() == Role.FOLLOWER);
    newer.kv().put("price", "2000");
    cluster.stop("c");

    ReplicatedStore store = start(cluster.config("c").dataDirectory(old));

    awaitRepaired(store);
    assertEqualHashes(store);
    assertThat(old.resolve("damaged").resolve("IDENTITY")).exists();
  }

  @Test
  void hashDiffersFromTheMajority_repairsItselfAndCorrectsItsViews() {
    open(o -> o.corruptionCheckInterval(Duration.ofMillis(500)));
    Path state = cluster.directory("c").resolve("state");
    try (OrderedStorage storage = RocksDbStorage.open(state, RocksDbOptions.DEFAULT);
        StorageBatch batch = storage.newBatch()) {
      byte[] key = LatestCodec.key(Bytes.utf8("price"));
      byte[] entry = storage.get(Table.INDEX, key);
      entry[entry.length - 1] = '1';
      batch.put(Table.INDEX, key, entry);
      storage.commit(batch);
      storage.flush();
    }

    ReplicatedStore store = start(cluster.config("c"));
    await()
        .ignoreException(UnavailableException.class)
        .until(() -> store.kv().get("price") != null);
    LiveView view = store.watch().view(KeyRange.single("price"));

    awaitRepaired(store);
    await()
        .ignoreExceptions()
        .until(() -> view.get("price").orElseThrow().value().utf8().equals("1000"));
    assertEqualHashes(store);
  }

  @Test
  void eachKindOfFileIsDamagedUnderLoad_endsHealthyAndLosesNoWrite() throws IOException {
    open(o -> o.snapshotEntries(100).corruptionCheckInterval(Duration.ofSeconds(1)));
    AtomicBoolean isOver = new AtomicBoolean();
    AtomicInteger acknowledged = new AtomicInteger();
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> write(acknowledged, isOver), task -> new Thread(task).start());
    ReplicatedStore store = start(cluster.config("c"));
    List<Harm> harms =
        List.of(
            () -> flipBit("IDENTITY"),
            () -> flipBit("meta/vote"),
            () -> flipBit("log/MANIFEST.*"),
            () -> DurableFiles.deleteTree(cluster.directory("c").resolve("log")),
            () -> flipBit("state/.*sst"),
            () -> flipBit("state/.*CURRENT"),
            // The metadata's checksum. The list of files is only checked when they are read.
            () -> flipBit("snapshot/snapshot_.*meta", length -> length - 1));
    try {
      for (Harm harm : harms) {
        ReplicatedStore running = store;
        await().atMost(TIMEOUT).until(() -> hasSnapshot(running));
        store.close();
        harm.apply();
        // Resets the limit of repairs per hour.
        Files.deleteIfExists(cluster.directory("c").resolve("REPAIRS"));
        store = start(cluster.config("c"));
        awaitRepaired(store);
      }
    } finally {
      isOver.set(true);
      load.join();
    }

    assertThat(store.kv().range(KeyRange.prefix("/load/")).count()).isEqualTo(acknowledged.get());
    assertEqualHashes(store);
  }

  private interface Harm {
    void apply() throws IOException;
  }

  private static boolean hasSnapshot(ReplicatedStore store) {
    return store.metrics().snapshots().made() + store.metrics().snapshots().installed() > 0;
  }

  private void write(AtomicInteger acknowledged, AtomicBoolean isOver) {
    boolean isSettled = true;
    while (!isSettled || !isOver.get()) {
      try {
        cluster.get("a").kv().put("/load/" + acknowledged.get(), "v");
        acknowledged.incrementAndGet();
        isSettled = true;
      } catch (UnavailableException | IndeterminateException e) {
        isSettled = false;
      }
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
    }
  }
}
