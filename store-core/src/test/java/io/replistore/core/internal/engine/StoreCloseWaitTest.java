package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.common.threads.ElasticPool;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** What closing a store waits for, and what it does not. */
class StoreCloseWaitTest {
  private static final Bytes KEY = Bytes.utf8("a");

  private final CountDownLatch inside = new CountDownLatch(1);
  private final CountDownLatch resume = new CountDownLatch(1);

  /** A store with a listener that blocks until {@link #resume}. */
  private ReplicatedStore storeWithBusyListener(Runnable afterwards) throws InterruptedException {
    ReplicatedStore store = InMemoryStore.create();
    store
        .watch()
        .key(
            "a",
            signal -> {
              if (signal instanceof WatchSignal.Events) {
                inside.countDown();
                awaitUninterruptibly(resume);
                afterwards.run();
              }
            });
    store.kv().put("a", "1");
    inside.await();
    return store;
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    while (latch.getCount() > 0) {
      try {
        latch.await();
      } catch (InterruptedException e) {
        // Ignores interrupts on purpose.
      }
    }
  }

  @Test
  void close_whileAnotherThreadCloses_returnsWhenThatIsDone() throws Exception {
    ReplicatedStore store = storeWithBusyListener(() -> {});
    CompletableFuture<Void> first = OwnThread.run(store::close);
    await().until(() -> isClosing(store));

    Thread second = new Thread(store::close);
    second.start();

    await().until(() -> second.getState() == Thread.State.WAITING || !second.isAlive());
    assertThat(second.isAlive()).isTrue();
    assertThat(first).isNotDone();
    resume.countDown();
    first.get();
    second.join();
    assertThat(second.isAlive()).isFalse();
  }

  @Test
  void close_insideAListenerThatClosingWaitsFor_returns() throws Exception {
    AtomicReference<ReplicatedStore> opened = new AtomicReference<>();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    ReplicatedStore store =
        storeWithBusyListener(() -> {
          opened.get().close();
          interrupted.complete(Thread.currentThread().isInterrupted());
        });
    opened.set(store);
    CompletableFuture<Void> closed = OwnThread.run(store::close);
    await().until(() -> isClosing(store));

    resume.countDown();

    assertThat(interrupted.get()).as("had to be interrupted").isFalse();
    closed.get();
  }

  @Test
  void close_insideALeadershipListenerThatClosingWaitsFor_returns() throws Exception {
    ReplicatedStore store = InMemoryStore.create();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    store
        .cluster()
        .addListener((leader, term) -> {
          inside.countDown();
          awaitUninterruptibly(resume);
          store.close();
          interrupted.complete(Thread.currentThread().isInterrupted());
        });
    inside.await();
    CompletableFuture<Void> closed = OwnThread.run(store::close);
    await().until(() -> isClosing(store));

    resume.countDown();

    assertThat(interrupted.get()).as("had to be interrupted").isFalse();
    closed.get();
  }

  @Test
  void close_listenerNeverReturns_stillFinishesAndFuturesComplete() throws Exception {
    ReplicatedStore store = storeWithBusyListener(() -> {});
    CompletableFuture<Void> closed = new CompletableFuture<>();
    CompletableFuture<?>[] open = new CompletableFuture<?>[4 * ElasticPool.BLOCKED_MAX];
    Arrays.setAll(
        open,
        i ->
            store
                .async()
                .kv()
                .get(KEY, o -> o.notOlderThan(Revision.of(99)).timeout(Duration.ofHours(1)))
                .handle((none, closing) -> closed.join()));

    long begin = System.nanoTime();
    OwnThread.run(store::close).get();

    assertThat(Duration.ofNanos(System.nanoTime() - begin))
        .as("what ReplicatedStore.close promises to listeners")
        .isGreaterThanOrEqualTo(Duration.ofSeconds(15));
    assertThat(isClosing(store)).isTrue();
    closed.complete(null);
    await().until(CompletableFuture.allOf(open)::isDone);
    resume.countDown();
  }

  @Test
  void close_backupHangs_releasesSessionsWithoutWaitingForIt() throws Exception {
    ReplicatedStore store = InMemoryStore.create();
    Session session = store.coordination().openSession();
    CompletableFuture<Boolean> isHeldAtTheEnd = new CompletableFuture<>();
    BackupTarget hanging =
        Proxies.of(
            BackupTarget.class,
            new BackupFolder(Path.of("unused")),
            (method, arguments) -> {
              inside.countDown();
              try {
                resume.await();
              } catch (InterruptedException e) {
                isHeldAtTheEnd.complete(session.isAlive());
              }
              throw new IOException("the directory does not answer");
            });
    store.maintenance().scheduleBackups(hanging, o -> o);
    inside.await();

    store.close();

    assertThat(isHeldAtTheEnd.get()).isFalse();
  }

  @Test
  void close_interrupted_closesAndKeepsTheFlag() throws Exception {
    for (ReplicatedStore store :
        List.of(InMemoryStore.create(), InMemoryStore.create(o -> o.ticker(new ManualTicker())))) {
      List<WatchSignal> signals = new ArrayList<>();
      store.watch().key("a", signals::add);
      AtomicBoolean kept = new AtomicBoolean();

      Thread closer =
          new Thread(() -> {
            Thread.currentThread().interrupt();
            store.close();
            kept.set(Thread.currentThread().isInterrupted());
          });
      closer.start();
      closer.join();

      assertThat(kept).isTrue();
      assertThat(signals).containsExactly(new WatchSignal.Closed(null));
    }
  }

  private static boolean isClosing(ReplicatedStore store) {
    try {
      store.status();
      return false;
    } catch (StoreClosedException e) {
      return true;
    }
  }
}
