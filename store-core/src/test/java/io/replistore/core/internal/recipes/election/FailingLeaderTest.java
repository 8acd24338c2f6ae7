package io.replistore.core.internal.recipes.election;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.LockKind;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What becomes of leaders whose work throws, hangs or returns. */
class FailingLeaderTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final Election election = store.coordination().election("e");
  private final AtomicInteger terms = new AtomicInteger();

  @AfterEach
  void close() {
    store.close();
  }

  private String problems() {
    return store.cluster().localHealth().reason();
  }

  private void advanceUntil(BooleanSupplier condition) {
    eventually(() -> {
      clock.advance(Duration.ofMillis(500));
      return condition.getAsBoolean();
    });
  }

  @Test
  void isLeader_isTrueOnlyForTheWorkerThatLeads() {
    LeaderHandler idle = leadership -> new CountDownLatch(1).await();
    Session session = store.coordination().openSession();
    LeaderWorker first = session.election("e").worker(idle);
    eventually(first::isLeader);
    LeaderWorker second = election.worker(idle);
    assertThat(second.isLeader()).isFalse();

    store.leases().revoke(session.lease());
    advanceUntil(() -> second.isLeader() && !first.isLeader());

    second.close();
    assertThat(second.isLeader()).isFalse();
  }

  @Test
  void listener_throwsWhenElected_passesTheLeadershipOn_andShowsInHealthUntilItWorks_S14_5() {
    AtomicInteger revocations = new AtomicInteger();
    election.join(
        "a",
        new CandidateListener() {
          @Override
          public void onElected(Leadership leadership) {
            if (terms.incrementAndGet() <= 3) {
              throw new IllegalStateException("the broker is not reachable");
            }
          }

          @Override
          public void onRevoked(LossReason reason) {
            revocations.incrementAndGet();
          }
        });

    assertThat(election.leader()).isEmpty();
    assertThat(store.status().alarms()).isEmpty();
    advanceUntil(() -> terms.get() == 4);
    assertThat(Duration.ofNanos(clock.nanos())).isGreaterThanOrEqualTo(Duration.ofSeconds(7));
    assertThat(revocations).hasValue(3);
    assertThat(store.status().alarms()).containsExactly(Alarm.RECIPE_BLOCKED);
    assertThat(problems()).contains("\"e\"", "the broker is not reachable");

    clock.advance(Duration.ofMinutes(1));
    assertThat(problems()).isEmpty();
    assertThat(election.leader()).isPresent();
  }

  @Test
  void worker_keepsFailing_backsOffAndShowsInHealthUntilItWorks() {
    List<Long> starts = new CopyOnWriteArrayList<>();
    LeaderHandler handler =
        leadership -> {
          starts.add(clock.nanos());
          if (terms.incrementAndGet() <= 4) {
            throw new IOException("the broker is not reachable");
          }
          new CountDownLatch(1).await();
        };
    try (LeaderWorker worker = election.worker(handler)) {
      advanceUntil(() -> terms.get() == 5);
      assertThat(Duration.ofNanos(starts.get(4) - starts.get(3)))
          .isGreaterThan(Duration.ofSeconds(8));
      assertThat(problems()).contains("keeps failing", "the broker is not reachable");

      clock.advance(Duration.ofMinutes(1));

      assertThat(problems()).isEmpty();
    }
  }

  @Test
  void worker_failsAfterALongWaitInTheQueue_stillCountsItsFailures() throws InterruptedException {
    Semaphore mayFail = new Semaphore(0);
    LeaderHandler handler =
        leadership -> {
          mayFail.acquire();
          throw new IOException("connect timed out");
        };
    try (LeaderWorker worker = election.worker(handler)) {
      for (int term = 0; term < 3; term++) {
        Candidacy other = election.join("other", new RecordingCandidate());
        mayFail.release();
        eventually(() -> other.leadership().isPresent());
        if (term < 2) {
          advanceUntil(
              () -> store.kv().range(KeyRange.prefix("/coordination/election/")).count() == 2);
          clock.advance(Duration.ofMinutes(2));
          other.close();
        }
      }

      eventually(() -> problems().contains("connect timed out"));
    }
  }

  @Test
  void worker_returnsAtOnce_leadsAgainOnlyAfterAPause() {
    try (LeaderWorker worker = election.worker(leadership -> terms.incrementAndGet())) {
      eventually(() -> terms.get() == 1 && election.leader().isEmpty());
      advanceUntil(() -> terms.get() > 1);

      assertThat(Duration.ofNanos(clock.nanos())).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
      assertThat(problems()).isEmpty();
    }
  }

  @Test
  void worker_ignoresItsInterrupt_staysOutOfTheElectionAndShowsInHealth() {
    Semaphore mayReturn = new Semaphore(0);
    LeaderHandler handler =
        leadership -> {
          terms.incrementAndGet();
          mayReturn.acquireUninterruptibly();
        };
    try (LeaderWorker worker = election.worker(handler, o -> o.handOverTimeout(Duration.ZERO))) {
      eventually(() -> terms.get() == 1);
      store
          .coordination()
          .admin()
          .release(LockKind.ELECTION, "e", election.leader().orElseThrow().token());

      advanceUntil(() -> problems().contains("ignores its interrupt"));
      assertThat(election.leader()).isEmpty();

      mayReturn.release();
      eventually(() -> terms.get() == 2);
      assertThat(problems()).isEmpty();
    }
    assertThat(election.leader()).as("released after the hand-over timeout").isEmpty();
    mayReturn.release();
  }

  @Test
  void worker_sessionEnds_isInterruptedAndEnds() {
    Session session = store.coordination().openSession();
    CompletableFuture<Exception> stopped = new CompletableFuture<>();
    LeaderHandler handler =
        leadership -> {
          terms.incrementAndGet();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            stopped.complete(e);
          }
        };
    try (LeaderWorker worker = session.election("e").worker(handler)) {
      eventually(() -> terms.get() == 1);

      session.close();

      eventually(stopped::isDone);
      clock.advance(Duration.ofMinutes(5));
      assertThat(terms).hasValue(1);
      assertThat(election.leader()).isEmpty();
    }
  }
}
