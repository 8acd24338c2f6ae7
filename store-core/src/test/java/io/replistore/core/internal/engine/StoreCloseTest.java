package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.RevisionGate;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.core.time.ManualTicker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The resources that closing a store releases, and how later calls fail. */
class StoreCloseTest {
  private static final Bytes KEY = Bytes.utf8("a");
  private static final LeaseId LEASE = LeaseId.of(7);

  @TempDir private Path directory;

  private static Set<Thread> storeThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("replistore"))
        .collect(Collectors.toSet());
  }

  @Test
  void watch_afterCloseWithBadArguments_reportsTheClosedStore() {
    ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
    store.close();

    assertThatThrownBy(() -> store.watch().watch(KeyRange.all(), o -> o, null))
        .isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(
            () -> store.watch().watch(KeyRange.all(), o -> o.progressEvery(null), signal -> {}))
        .isInstanceOf(StoreClosedException.class);
  }

  @Test
  void close_withThreads_leavesNoneBehind() {
    Set<Thread> before = storeThreads();
    ReplicatedStore store = InMemoryStore.create();
    CountDownLatch seen = new CountDownLatch(1);
    store.watch().key("a", signal -> seen.countDown());
    store.leases().grant(Duration.ofSeconds(100));
    store.kv().put("a", "1");
    await().until(() -> seen.getCount() == 0);
    assertThat(before.containsAll(storeThreads())).as("the store has no threads").isFalse();

    store.close();

    // A pool terminates shortly before its last thread exits.
    await().until(() -> before.containsAll(storeThreads()));
  }

  @Test
  void close_withManualTicker_hadNoThreadAtAll() {
    Set<Thread> before = storeThreads();
    ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
    store.watch().key("a", signal -> {});
    store.leases().grant(Duration.ofSeconds(100));
    store.kv().put("a", "1");

    Set<Thread> after = storeThreads();
    store.close();

    after.removeAll(before);
    assertThat(after).isEmpty();
  }

  @Test
  void close_twice_doesNothing() {
    ReplicatedStore store = InMemoryStore.create();
    store.close();
    store.close();

    assertThatThrownBy(store::status).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void close_rocksDb_releasesHandlesAndCanBeReopened() {
    for (int i = 0; i < 3; i++) {
      RocksDbStorage storage = RocksDbStorage.open(directory, RocksDbOptions.DEFAULT);
      ReplicatedStore store =
          LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker()));
      store.kv().put("a", "1");
      assertThat(store.kv().stream(KeyRange.all(), o -> o).findFirst()).isPresent();
      store.close();
      assertThatThrownBy(storage::sizeBytes).isInstanceOf(StoreClosedException.class);
    }
  }

  @Test
  void everyCall_afterClose_throwsStoreClosed() {
    ReplicatedStore store = InMemoryStore.create();
    store.close();

    List<ThrowingCallable> calls =
        List.of(
            () -> store.kv().put("a", "1"),
            () -> store.kv().touch(KEY, o -> o),
            () -> store.kv().get("a"),
            () -> store.kv().get("a", o -> o.serializable()),
            () -> store.kv().range(KeyRange.all()),
            () -> store.kv().stream(KeyRange.all(), o -> o).count(),
            () -> store.kv().delete("a"),
            () -> store.kv().compact(Revision.of(1)),
            () -> store.txn().then(Op.put("a", "1")).commit(),
            () -> store.txn().when(Compare.version("a").isEqualTo(0)).commit(),
            () -> store.watch().key("a", signal -> {}),
            () -> store.watch().snapshotAndWatch(KeyRange.all(), o -> o, signal -> {}),
            () -> store.leases().grant(Duration.ofSeconds(1)),
            () -> store.leases().grant(LEASE, Duration.ofSeconds(1)),
            () -> store.leases().revoke(LEASE),
            () -> store.leases().keepAlive(LEASE),
            () -> store.leases().timeToLive(LEASE),
            () -> store.leases().list(),
            () -> store.cluster().awaitReady(Duration.ofSeconds(1)),
            store::status);
    for (int i = 0; i < calls.size(); i++) {
      assertThatThrownBy(calls.get(i)).as("call %d", i).isInstanceOf(StoreClosedException.class);
    }
    assertThat(store.cluster().isReady()).isFalse();
  }

  @Test
  void everyFuture_afterClose_failsWithStoreClosed() {
    ReplicatedStore store = InMemoryStore.create();
    store.close();
    TxnRequest reads = TxnRequest.when(Compare.version("a").isEqualTo(0));

    List<CompletableFuture<?>> futures =
        List.of(
            store.async().kv().put(KEY, KEY, o -> o),
            store.async().kv().touch(KEY, o -> o),
            store.async().kv().get(KEY, o -> o),
            store.async().kv().range(KeyRange.all(), o -> o),
            store.async().kv().delete(KeyRange.all(), o -> o),
            store.async().kv().compact(Revision.of(1), o -> o),
            store.async().txn(reads, o -> o),
            store.async().txn(reads.then(Op.put("a", "1")), o -> o),
            store.async().leases().grant(Duration.ofSeconds(1)),
            store.async().leases().revoke(LEASE),
            store.async().leases().keepAlive(LEASE),
            store.async().leases().timeToLive(LEASE));
    for (int i = 0; i < futures.size(); i++) {
      CompletableFuture<?> future = futures.get(i);
      assertThatThrownBy(() -> future.get())
          .as("call %d", i)
          .isInstanceOf(ExecutionException.class)
          .hasCauseInstanceOf(StoreClosedException.class);
    }
  }

  @Test
  void addListener_afterClose_isNeverCalled() {
    AtomicInteger calls = new AtomicInteger();
    for (ReplicatedStore store :
        List.of(InMemoryStore.create(), InMemoryStore.create(o -> o.ticker(new ManualTicker())))) {
      store.close();

      store.cluster().addListener((leader, term) -> calls.incrementAndGet()).close();
    }
    assertThat(calls).hasValue(0);
  }

  @Test
  void addListener_thatThrows_doesNotReachTheCaller() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store
          .cluster()
          .addListener((leader, term) -> {
            throw new IllegalStateException("on purpose");
          });
    }
  }

  @Test
  void close_fromInsideAListener_returnsAndEndsEveryWatcher() {
    ReplicatedStore store = InMemoryStore.create();
    List<WatchSignal> own = new ArrayList<>();
    CompletableFuture<WatchSignal> lastOfOther = new CompletableFuture<>();
    CompletableFuture<WatchSignal> last = new CompletableFuture<>();
    Watcher other = store.watch().key("b", lastOfOther::complete);
    store
        .watch()
        .key(
            "a",
            signal -> {
              own.add(signal);
              if (signal instanceof WatchSignal.Events) {
                store.close();
              } else {
                last.complete(signal);
              }
            });

    store.kv().put("a", "1");

    assertThat(last).succeedsWithin(Duration.ofMinutes(2)).isEqualTo(new WatchSignal.Closed(null));
    assertThat(lastOfOther)
        .succeedsWithin(Duration.ofMinutes(2))
        .isEqualTo(new WatchSignal.Closed(null));
    assertThat(own).hasSize(2);
    await().until(other::isEnded);
    await().until(() -> storeThreads().stream().noneMatch(Thread::isAlive));
  }

  @Test
  void close_fromInsideAListenerWithoutThreads_endsEveryWatcher() {
    ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
    List<WatchSignal> signals = new ArrayList<>();
    store
        .watch()
        .key(
            "a",
            signal -> {
              signals.add(signal);
              store.close();
            });

    store.kv().put("a", "1");

    assertThat(signals).hasSize(2).last().isEqualTo(new WatchSignal.Closed(null));
  }

  @Test
  void close_whileAListenerChangesTheStore_doesNotWaitForItForever() throws Exception {
    ReplicatedStore store = InMemoryStore.create();
    CountDownLatch inside = new CountDownLatch(1);
    CountDownLatch closing = new CountDownLatch(1);
    AtomicReference<Throwable> response = new AtomicReference<>();
    store
        .watch()
        .key(
            "a",
            signal -> {
              if (signal instanceof WatchSignal.Events) {
                inside.countDown();
                awaitQuietly(closing);
                response.set(catchUntilRejected(store));
              }
            });
    store.kv().put("a", "1");
    inside.await();
    Thread closer = new Thread(store::close);
    closer.start();

    closing.countDown();
    closer.join();

    await().until(() -> response.get() != null);
    assertThat(response.get()).isInstanceOf(StoreClosedException.class);
  }

  private static Throwable catchUntilRejected(ReplicatedStore store) {
    while (true) {
      try {
        store.kv().put("b", "2");
      } catch (StoreException e) {
        return e;
      }
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void close_whileCallsAreInFlight_failsThemAsDocumented() throws Exception {
    ReplicatedStore store = InMemoryStore.create();
    CountDownLatch running = new CountDownLatch(4);
    List<CompletableFuture<Throwable>> ends = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      int number = i;
      ends.add(OwnThread.call(() -> useUntilItFails(store, number, running)));
    }
    running.await();

    store.close();

    for (CompletableFuture<Throwable> end : ends) {
      assertThat(end.get()).isInstanceOf(StoreClosedException.class);
    }
  }

  private static Throwable useUntilItFails(
      ReplicatedStore store, int number, CountDownLatch running) {
    try {
      for (int i = 0; ; i++) {
        switch (number) {
          case 0 -> store.kv().put("a", "1");
          case 1 -> store.kv().range(KeyRange.all());
          case 2 -> store.kv().get("x");
          default -> store.async().kv().put(KEY, KEY, o -> o).join();
        }
        if (i == 10) {
          running.countDown();
        }
      }
    } catch (CompletionException e) {
      return e.getCause();
    } catch (RuntimeException e) {
      return e;
    }
  }

  @Test
  void close_whileAReadWaitsForARevision_failsIt() {
    ReplicatedStore store = InMemoryStore.create();
    CompletableFuture<?> waits = store.async().kv().get(KEY, o -> o.notOlderThan(Revision.of(9)));

    store.close();

    assertThatThrownBy(() -> waits.get()).hasCauseInstanceOf(StoreClosedException.class);
  }

  @Test
  void gate_afterItFailed_rejectsWaiters() {
    RevisionGate gate = new RevisionGate(1, new ManualTicker(), 10);
    gate.fail(new StoreClosedException());

    assertThat(gate.await(5, Duration.ofSeconds(1))).isCompletedExceptionally();
    assertThat(gate.await(1, Duration.ofSeconds(1))).isCompleted();
  }

  @Test
  void open_corruptState_closesTheStorage() {
    InMemoryStorage storage = new InMemoryStorage();
    StoredState.write(storage, new byte[] {1});

    assertThatThrownBy(
            () -> LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker())))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(storage::sizeBytes).isInstanceOf(StoreClosedException.class);
  }

  @Test
  void open_corruptLease_closesTheStorage() {
    InMemoryStorage storage = new InMemoryStorage();
    StoredState.writeLease(storage, 7, new byte[] {1});

    assertThatThrownBy(
            () -> LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker())))
        .isInstanceOf(CorruptionException.class);
    assertThatThrownBy(storage::sizeBytes).isInstanceOf(StoreClosedException.class);
  }
}
