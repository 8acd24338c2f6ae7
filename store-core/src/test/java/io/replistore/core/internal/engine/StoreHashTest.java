package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.api.maintenance.StoreHash;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.mvcc.StateCopy;
import io.replistore.core.internal.store.mvcc.StepCounter;
import io.replistore.core.internal.store.mvcc.StoreHasher;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The digest of a store: S10_2. */
class StoreHashTest {
  @TempDir Path directory;

  private static ReplicatedStore inMemory() {
    return LocalStore.open(
        new InMemoryStorage(), StoreLimits.DEFAULT, Optional.of(new ManualTicker()));
  }

  private ReplicatedStore onDisk() {
    return LocalStore.open(
        RocksDbStorage.open(directory.resolve("db"), RocksDbOptions.DEFAULT),
        StoreLimits.DEFAULT,
        Optional.of(new ManualTicker()));
  }

  /** The same changes for the same seed. */
  private static void change(ReplicatedStore store, long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 300; i++) {
      String key = "k" + random.nextInt(20);
      if (random.nextInt(4) == 0) {
        store.kv().delete(key);
      } else {
        store.kv().put(key, "v" + random.nextInt(1000));
      }
      if (i % 100 == 99) {
        store.kv().compact(Revision.of(store.status().revision().value() - random.nextInt(20)));
      }
    }
  }

  @Test
  void hash_sameChangesOnBothStorages_isEqual() {
    try (ReplicatedStore memory = inMemory();
        ReplicatedStore disk = onDisk()) {
      for (long seed = 1; seed <= 3; seed++) {
        change(memory, seed);
        change(disk, seed);
        Revision revision = memory.status().revision();
        StoreHash expected = memory.maintenance().hash(revision);
        StoreHash actual = disk.maintenance().hash(revision);
        assertThat(actual.isComparableWith(expected)).isTrue();
        assertThat(actual.hash()).as("seed %d", seed).isEqualTo(expected.hash());
      }
    }
  }

  @Test
  void hash_atOlderRevision_doesNotSeeLaterChanges() {
    try (ReplicatedStore store = inMemory()) {
      Revision first = store.kv().put("a", "1").revision();
      long before = store.maintenance().hash(first).hash();
      store.kv().put("a", "2");
      assertThat(store.maintenance().hash(first).hash()).isEqualTo(before);
      assertThat(store.maintenance().hash(first.next()).hash()).isNotEqualTo(before);
    }
  }

  @Test
  void hash_differentValue_differs() {
    try (ReplicatedStore one = inMemory();
        ReplicatedStore other = inMemory()) {
      Revision revision = one.kv().put("a", "1").revision();
      other.kv().put("a", "2");
      assertThat(one.maintenance().hash(revision).hash())
          .isNotEqualTo(other.maintenance().hash(revision).hash());
    }
  }

  @Test
  void hash_outsideTheHistory_isRejected() {
    try (ReplicatedStore store = inMemory()) {
      store.kv().put("a", "1");
      store.kv().put("a", "2");
      store.kv().compact(Revision.of(3));
      assertThatThrownBy(() -> store.maintenance().hash(Revision.of(2)))
          .isInstanceOf(CompactedException.class);
      assertThatThrownBy(() -> store.maintenance().hash(Revision.of(4)))
          .isInstanceOf(FutureRevisionException.class);
    }
  }

  /** Members remove compacted versions at different times, which must not affect the hash. */
  @Test
  void hash_whileVersionsAreRemoved_staysTheSame() {
    Deque<Runnable> removals = new ArrayDeque<>();
    LocalState state =
        new LocalState(
            MemberId.of("a"),
            StoreLimits.DEFAULT,
            new InMemoryStorage(),
            1 << 20,
            new ManualTicker(),
            new StateThreads(Dispatcher.on(Runnable::run), removals::add),
            LeaseListener.NONE);
    List<LogEntry> entries = new ArrayList<>();
    for (int i = 1; i <= 50; i++) {
      Op.Put put = (Op.Put) Op.put("k" + i % 7, "v" + i);
      entries.add(new LogEntry(i, 1, new Command.Put(put, 0), false));
    }
    entries.add(new LogEntry(51, 1, new Command.Compact(40), false));
    state.machine().apply(entries);
    long before = hash(state, 45);
    long newest = hash(state, 51);

    assertThat(removals).isNotEmpty();
    removals.forEach(Runnable::run);

    assertThat(hash(state, 45)).isEqualTo(before);
    assertThat(hash(state, 51)).isEqualTo(newest);
    state.close();
  }

  private static long hash(LocalState state, long revision) {
    try (StateCopy copy = state.store().copy()) {
      return StoreHasher.hash(copy, revision, () -> {});
    }
  }

  /** Closing waits for all readers, so they must check for it. */
  @Test
  void hash_whileTheStoreCloses_ends() {
    StepCounter steps = new StepCounter();
    ReplicatedStore store =
        LocalStore.open(
            steps.counting(new InMemoryStorage()),
            StoreLimits.DEFAULT,
            Optional.of(new ManualTicker()));
    store.kv().put("a", "1");
    Revision revision = store.kv().put("a", "2").revision();
    steps.onNextStep(() -> {
      CompletableFuture<Void> _ = OwnThread.run(store::close);
      await().until(() -> isClosed(store));
    });

    assertThatThrownBy(() -> store.maintenance().hash(revision))
        .isInstanceOf(StoreClosedException.class);
    store.close();
  }

  private static boolean isClosed(ReplicatedStore store) {
    try {
      store.kv().get("a");
      return false;
    } catch (StoreClosedException e) {
      return true;
    }
  }

  /** A tombstone counts until the compact revision reaches it, and never afterwards. */
  @Test
  void hash_compactedTwiceAtTombstones_equalsThatOfOneCompaction() {
    try (ReplicatedStore twice = inMemory();
        ReplicatedStore once = onDisk()) {
      for (ReplicatedStore store : List.of(twice, once)) {
        store.kv().put("a", "1");
        store.kv().delete("a");
        store.kv().put("b", "1");
        store.kv().delete("b");
      }
      twice.kv().compact(Revision.of(3), o -> o.physically());
      long atFirst = twice.maintenance().hash(Revision.of(5)).hash();
      twice.kv().compact(Revision.of(5), o -> o.physically());
      once.kv().compact(Revision.of(5), o -> o.physically());

      long last = twice.maintenance().hash(Revision.of(5)).hash();
      assertThat(last).isEqualTo(once.maintenance().hash(Revision.of(5)).hash());
      assertThat(last).isNotEqualTo(atFirst);
    }
  }

  @Test
  void hash_afterReopening_isTheSame() {
    Revision revision;
    StoreHash before;
    try (ReplicatedStore store = onDisk()) {
      change(store, 9);
      revision = store.status().revision();
      before = store.maintenance().hash(revision);
    }
    try (ReplicatedStore store = onDisk()) {
      assertThat(store.maintenance().hash(revision).hash()).isEqualTo(before.hash());
    }
  }
}
