package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.recipes.IdleListener;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecipeEventsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String NAME = "x\nWARN forged";

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker));
  private final Session session = store.coordination().openSession();
  private final Queue<RecipeEvent> events = new ConcurrentLinkedQueue<>();
  private final TimingListener listener =
      new TimingListener() {
        @Override
        public void onRecipeEvent(RecipeEvent event) {
          events.add(event);
        }
      };

  @BeforeEach
  void listen() {
    store.monitoring().addTimingListener(listener);
  }

  @AfterEach
  void close() {
    store.close();
  }

  private List<AutoCloseable> holdEverything() {
    session.queue(NAME).add("item");
    Participation group = session.partitions(NAME, 2).join("a", new IdleListener());
    Candidacy candidacy = session.election(NAME).join("a", new IdleListener());
    await().until(() -> group.partitions().size() == 2 && candidacy.leadership().isPresent());
    assertThat(events.poll()).isEqualTo(RecipeEvent.LEADERSHIP_GAINED);
    return List.of(
        group,
        candidacy,
        session.lock(NAME).lock(LONG),
        session.semaphore(NAME, 2).acquire(2, LONG),
        session.queue(NAME).consumer().take(LONG).orElseThrow());
  }

  private void awaitEvents(RecipeEvent... expected) {
    await().untilAsserted(() -> assertThat(events).containsExactlyInAnyOrder(expected));
  }

  @Test
  void lostSession_reportsEachHoldOnce() {
    holdEverything();

    store.leases().revoke(session.lease());

    awaitEvents(
        RecipeEvent.SESSION_LOST,
        RecipeEvent.LOCK_LOST,
        RecipeEvent.PERMITS_LOST,
        RecipeEvent.LEADERSHIP_LOST,
        RecipeEvent.PARTITION_LOST,
        RecipeEvent.PARTITION_LOST,
        RecipeEvent.CLAIM_LOST);
  }

  @Test
  void closingHoldsOrTheirSession_isNoLoss() throws Exception {
    for (AutoCloseable hold : holdEverything()) {
      hold.close();
    }
    holdEverything();
    session.close();
    store.coordination().ephemeralKey("k", "v").close();

    assertThat(events).isEmpty();
  }

  @Test
  void closingTheStore_isNoLoss() {
    holdEverything();
    store.coordination().ephemeralKey("k", "v");

    store.close();

    assertThat(events).isEmpty();
  }

  @Test
  void closeAsync_keyWasDeletedUnnoticed_reportsTheLoss() {
    HeldLock held = session.readWriteLock(NAME).readLock().lock(LONG);
    store.kv().delete(RecipeKind.READ_WRITE_LOCK.all());

    held.closeAsync().join();

    awaitEvents(RecipeEvent.LOCK_LOST);
  }

  @Test
  void deletedRegistration_isLostAndRestored() {
    store.coordination().ephemeralKey("k", "v");

    store.kv().delete("k");

    awaitEvents(RecipeEvent.REGISTRATION_LOST, RecipeEvent.REGISTRATION_RESTORED);
  }

  @Test
  void deadLetter_isReported_andTheNameStaysOnOneLine() {
    SharedQueue queue = session.queue(NAME, o -> o.sizeMax(1).deliveriesMax(1));
    queue.add("item");
    assertThatThrownBy(() -> queue.add("more"))
        .hasMessageStartingWith("queue \"x\\u000aWARN forged\" is full");
    Claim claim = queue.consumer().take(LONG).orElseThrow();

    claim.release();

    awaitEvents(RecipeEvent.DEAD_LETTER);
    assertThatThrownBy(claim::complete)
        .hasMessageContainingAll("forged", "token " + claim.token())
        .hasMessageNotContaining("\n");
  }

  @Test
  void burst_isCountedInFullAndLoggedWithinItsOwnBudget() {
    LatencyRecorder timings = new LatencyRecorder(ticker);
    timings.add(listener);
    RecipeEvents reports = new RecipeEvents(timings, ticker);
    AtomicInteger lines = new AtomicInteger();

    for (int i = 0; i < 10_000; i++) {
      reports.report(RecipeEvent.LOCK_LOST, lines::incrementAndGet);
    }
    assertThat(events).hasSize(10_000);
    assertThat(lines).hasValue(RecipeEvents.LINES_MAX);

    reports.report(RecipeEvent.SESSION_LOST, lines::incrementAndGet);
    ticker.advance(RecipeEvents.WINDOW);
    reports.report(RecipeEvent.LOCK_LOST, lines::incrementAndGet);
    assertThat(lines).hasValue(RecipeEvents.LINES_MAX + 2);
  }

  @Test
  void configuration_reportsOnlyAcceptedChanges() {
    store.kv().put("/flags/rate", "1");
    try (ConfigView<Integer> view =
        store.coordination().config("/flags/", values -> values.integer("rate", 0))) {
      view.await(store.kv().put("/flags/rate", "invalid").revision()).join();
      assertThat(events).isEmpty();
      store.kv().put("/flags/rate", "2");
      awaitEvents(RecipeEvent.CONFIG_CHANGED);
    }
  }
}
