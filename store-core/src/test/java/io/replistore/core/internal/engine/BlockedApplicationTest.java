package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.kv.Op;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import io.replistore.core.internal.common.threads.ElasticPool;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Application code that blocks delays nothing but itself. */
class BlockedApplicationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final ReplicatedStore store = InMemoryStore.create();
  private final CountDownLatch resume = new CountDownLatch(1);
  private final AtomicInteger blocked = new AtomicInteger();

  @AfterEach
  void close() {
    resume.countDown();
    store.close();
  }

  private void block() {
    blocked.incrementAndGet();
    try {
      resume.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void awaitBlocked(int count) {
    await().atMost(TIMEOUT).until(() -> blocked.get() == count);
  }

  /** The lock is held and has a waiter, which the store must notify on release. */
  private static void transfer(ReplicatedStore part) {
    HeldLock first = part.coordination().lock("L").lock(TIMEOUT);
    CompletableFuture<HeldLock> second =
        OwnThread.call(() -> part.coordination().lock("L").lock(TIMEOUT));
    await().atMost(TIMEOUT).until(() -> part.kv().range(KeyRange.all()).count() >= 2);
    first.close();

    assertThat(second).succeedsWithin(TIMEOUT);
    second.join().close();
  }

  @Test
  void lock_electedCandidatesBlock_passesToTheWaiter() {
    for (String name : new String[] {"billing", "mails", "reports"}) {
      store
          .coordination()
          .election(name)
          .join(
              Bytes.utf8("a"),
              new CandidateListener() {
                @Override
                public void onElected(Leadership leadership) {
                  block();
                }

                @Override
                public void onRevoked(LossReason reason) {}
              });
    }
    awaitBlocked(3);

    transfer(store);
    transfer(store.namespace(Bytes.utf8("part/")));
  }

  @Test
  void view_listenersWaitForIt_reachesTheirRevision() {
    LiveView view = store.watch().view(KeyRange.prefix("out"));
    CountDownLatch seen = new CountDownLatch(3);
    for (String key : new String[] {"a", "b", "c"}) {
      store
          .watch()
          .key(
              key,
              signal -> {
                if (!signal.events().isEmpty()) {
                  view.await(store.kv().put("out" + key, "1").revision()).join();
                  seen.countDown();
                }
              });
    }

    store.txn().then(Op.put("a", "go"), Op.put("b", "go"), Op.put("c", "go")).commit();

    await().atMost(TIMEOUT).until(() -> seen.getCount() == 0);
  }

  @Test
  void config_oneListenerBlocks_othersAreUpdated() {
    ConfigView<String> config =
        store.coordination().config("/config/", content -> content.text("mode", "none"));
    assertThat(config.ready()).succeedsWithin(TIMEOUT);
    List<String> seen = new CopyOnWriteArrayList<>();
    config.addListener(now -> block());
    config.addListener(now -> seen.add(now.value()));
    store.kv().put("/config/mode", "slow");
    awaitBlocked(1);
    store.kv().put("/config/mode", "fast");

    await().atMost(TIMEOUT).until(() -> config.value().equals("fast") && seen.contains("fast"));
  }

  /** The store keeps its own threads even when the application's are exhausted. */
  @Test
  void store_applicationBlocksAllCallbackThreads_continues() {
    int threads = 2 + ElasticPool.BLOCKED_MAX;
    for (int i = 0; i < threads; i++) {
      store.watch().key("hold", signal -> block());
    }
    LiveView view = store.watch().view(KeyRange.prefix("out"));
    store.kv().put("hold", "");
    awaitBlocked(threads);

    transfer(store);
    Revision last = store.kv().put("out", "1").revision();
    assertThat(view.await(last)).succeedsWithin(TIMEOUT);
  }

  @Test
  void recipes_watchListenersAndSubscribersBlockAllTheirThreads_continue() {
    ReplicatedStore part = store.namespace("part/");
    ConfigView<Boolean> frozen = part.coordination().config("/c/", v -> v.flag("frozen", false));
    Topic<String> topic = part.coordination().topic("t", Codec.utf8());
    topic.publish("kept");
    TopicListener<String> subscriber =
        new TopicListener<>() {
          @Override
          public void onMessages(TopicBatch<String> batch) {
            block();
          }

          @Override
          public void onGap(TopicGap gap) {}
        };
    int threads = 2 + ElasticPool.BLOCKED_MAX;
    for (int i = 0; i < threads; i++) {
      topic.subscribe(TopicStart.oldest(), subscriber);
      store.watch().key("hold", signal -> block());
    }
    store.kv().put("hold", "");
    awaitBlocked(threads);

    CompletableFuture<Boolean> seen = new CompletableFuture<>();
    part.watch().view(KeyRange.prefix("/c/")).addListener(update -> seen.complete(true));
    CompletableFuture<Boolean> leads = new CompletableFuture<>();
    CompletableFuture<LossReason> lost = new CompletableFuture<>();
    Session session = part.coordination().openSession();
    session.onLost(lost::complete);
    part.coordination().election("e").worker(leadership -> leads.complete(true));
    part.kv().put("/c/frozen", "true");
    session.close();

    assertThat(seen).succeedsWithin(TIMEOUT);
    assertThat(leads).succeedsWithin(TIMEOUT);
    assertThat(lost).succeedsWithin(TIMEOUT);
    await().atMost(TIMEOUT).until(frozen::value);
  }

  @Test
  void futures_dependentActionsBlock_othersStillRun() {
    LiveView view = store.watch().view(KeyRange.prefix("k"));
    Revision later = Revision.of(store.status().revision().value() + 1);
    for (int i = 0; i < 3; i++) {
      var _ =
          store
              .async()
              .kv()
              .get(Bytes.utf8("k"), o -> o.notOlderThan(later))
              .thenAccept(seen -> block());
      var _ = view.await(later).thenAccept(seen -> block());
    }
    store.kv().put("k", "v");
    awaitBlocked(6);

    transfer(store);
    assertThat(store.async().kv().put("k", "v")).succeedsWithin(TIMEOUT);
    assertThat(view.await(store.kv().put("k", "v").revision())).succeedsWithin(TIMEOUT);
  }
}
