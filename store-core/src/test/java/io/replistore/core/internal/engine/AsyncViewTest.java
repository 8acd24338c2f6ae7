package io.replistore.core.internal.engine;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Which thread runs callbacks, and what callbacks may do. */
class AsyncViewTest {
  private static final Bytes KEY = Bytes.utf8("a");

  @Test
  void waitingRead_completedByAPut_callsBackOffTheApplyThread() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      CompletableFuture<Thread> callback =
          store
              .async()
              .kv()
              .get(KEY, o -> o.notOlderThan(Revision.of(2)))
              .thenApply(read -> Thread.currentThread());

      store.kv().put("a", "1");

      assertThat(callback)
          .succeedsWithin(Duration.ofMinutes(2))
          .isNotEqualTo(Thread.currentThread());
    }
  }

  @Test
  void customExecutor_allResponseKinds_completeOnIt() {
    ExecutorService own = Executors.newSingleThreadExecutor(task -> new Thread(task, "own"));
    try (ReplicatedStore whole = InMemoryStore.create()) {
      for (ReplicatedStore store : List.of(whole, whole.namespace("team/"))) {
        AsyncStore async = store.async(own);
        CountDownLatch isMade = new CountDownLatch(1);
        own.execute(() -> await().until(() -> isMade.getCount() == 0));
        List<CompletableFuture<String>> threads =
            List.of(
                async.kv().put("a", "1").thenApply(response -> Thread.currentThread().getName()),
                async.kv().get("a").thenApply(response -> Thread.currentThread().getName()),
                async
                    .leases()
                    .grant(Duration.ofMinutes(1))
                    .thenApply(response -> Thread.currentThread().getName()));
        isMade.countDown();

        assertThat(threads)
            .allSatisfy(thread ->
                assertThat(thread).succeedsWithin(Duration.ofMinutes(2)).isEqualTo("own"));
      }
    } finally {
      own.shutdown();
    }
  }

  @Test
  void future_awaitedByAsManyListenersAsThreads_completes() {
    CountDownLatch allAreInside = new CountDownLatch(2);
    List<CompletableFuture<Revision>> seen =
        List.of(new CompletableFuture<>(), new CompletableFuture<>());
    try (ReplicatedStore store = InMemoryStore.create()) {
      for (CompletableFuture<Revision> one : seen) {
        store
            .watch()
            .prefix(
                "a",
                signal -> {
                  if (!signal.events().isEmpty()) {
                    allAreInside.countDown();
                    await().until(() -> allAreInside.getCount() == 0);
                    CompletableFuture<PutResult> put =
                        store.async().kv().put(Bytes.utf8("b"), Bytes.empty(), o -> o);
                    // Without a timeout, a hang here would also hang the close.
                    one.complete(put.orTimeout(2, MINUTES).join().revision());
                  }
                });
      }
      store.kv().put("a", "1");

      assertThat(seen).allSatisfy(one -> assertThat(one).succeedsWithin(Duration.ofMinutes(2)));
    }
  }

  @Test
  void callbackWithoutThreads_thatPuts_runsAfterTheWriteThatTriggeredIt() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      List<String> order = new ArrayList<>();
      store
          .watch()
          .prefix("", signal -> signal.events().forEach(e -> order.add(e.keyValue().keyUtf8())));
      CompletableFuture<Revision> nested =
          store
              .async()
              .kv()
              .get(KEY, o -> o.notOlderThan(Revision.of(2)))
              .thenApply(read -> store.kv().put("b", read.utf8()).revision());

      store.kv().put("a", "1");

      assertThat(nested).isCompletedWithValue(Revision.of(3));
      assertThat(order).containsExactly("a", "b");
      assertThat(store.kv().get("b").utf8()).isEqualTo("1");
    }
  }

  @Test
  void callbackWithoutThreads_waitingForAnotherThreadThatPuts_doesNotDeadlock() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      CompletableFuture<Revision> other =
          store
              .async()
              .kv()
              .get(KEY, o -> o.notOlderThan(Revision.of(2)))
              .thenApply(read -> OwnThread.call(() -> store.kv().put("b", "2")))
              .thenApply(put -> put.orTimeout(2, MINUTES).join().revision());

      store.kv().put("a", "1");

      assertThat(other).isCompletedWithValue(Revision.of(3));
    }
  }

  @Test
  void callbackWithoutThreads_thatClosesTheStore_leavesItClosed() {
    ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
    CompletableFuture<Void> closed =
        store
            .async()
            .kv()
            .get(KEY, o -> o.notOlderThan(Revision.of(2)))
            .thenAccept(read -> store.close());

    store.kv().put("a", "1");

    assertThat(closed).isCompleted();
  }

  @Test
  void listener_thatPuts_isReceivedInOrder() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      List<String> received = new ArrayList<>();
      store.watch().prefix("", signal -> copyDown(store, signal, received));

      store.kv().put("k3", "v");

      assertThat(received).containsExactly("k3", "k2", "k1", "k0");
      assertThat(store.status().revision()).isEqualTo(Revision.of(5));
    }
  }

  @Test
  void listenerOnAThread_thatPuts_isReceivedInOrder() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<String> received = new ArrayList<>();
      CompletableFuture<List<String>> done = new CompletableFuture<>();
      store
          .watch()
          .prefix(
              "k",
              signal -> {
                copyDown(store, signal, received);
                if (received.contains("k0")) {
                  done.complete(List.copyOf(received));
                }
              });

      store.kv().put("k3", "v");

      assertThat(done.join()).containsExactly("k3", "k2", "k1", "k0");
    }
  }

  private static void copyDown(ReplicatedStore store, WatchSignal signal, List<String> received) {
    signal
        .events()
        .forEach(event -> {
          String key = event.keyValue().keyUtf8();
          received.add(key);
          int number = Integer.parseInt(key.substring(1));
          if (number > 0) {
            store.kv().put("k" + (number - 1), "v");
          }
        });
  }

  @Test
  void notOlderThan_alreadyReached_respondsAtOnce() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      Revision written = store.kv().put("a", "1").revision();

      GetResult read = store.kv().get("a", o -> o.serializable().notOlderThan(written));

      assertThat(read.utf8()).isEqualTo("1");
    }
  }

  @Test
  void notOlderThan_neverReached_timesOutOnTheStoreClock() {
    ManualTicker ticker = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker))) {
      CompletableFuture<?> read =
          store
              .async()
              .kv()
              .range(
                  KeyRange.all(),
                  o -> o.notOlderThan(Revision.of(9)).timeout(Duration.ofSeconds(3)));
      ticker.advance(Duration.ofMillis(2999));
      assertThat(read).isNotDone();

      ticker.advance(Duration.ofMillis(1));

      assertThatThrownBy(read::join)
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(DeadlineExceededException.class);
    }
  }

  @Test
  void unknownLease_failsTheFutureNotTheCall() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      LeaseId unknown = LeaseId.of(5);
      List<CompletableFuture<?>> futures =
          List.of(
              store.async().leases().revoke(unknown),
              store.async().leases().keepAlive(unknown),
              store.async().leases().timeToLive(unknown),
              store.async().kv().put(KEY, KEY, o -> o.lease(unknown)));
      for (CompletableFuture<?> future : futures) {
        assertThatThrownBy(future::join).hasCauseInstanceOf(LeaseNotFoundException.class);
      }
    }
  }
}
