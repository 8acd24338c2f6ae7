package io.replistore.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When streams that require a leader are ended. The test runs the due timers itself. */
class LeaderAbsenceTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final List<LeadershipListener> listeners = new ArrayList<>();
  private final List<String> ended = new ArrayList<>();
  private final LeaderAbsence absence = new LeaderAbsence(cluster(), timer, Duration.ofDays(1));
  private long term;
  private volatile Optional<MemberId> knownLeader = Optional.empty();

  private Cluster cluster() {
    return Proxies.of(
        Cluster.class,
        store.cluster(),
        (method, args) -> {
          if (method.getName().equals("leader")) {
            return knownLeader;
          }
          listeners.add((LeadershipListener) args[0]);
          return (Subscription) listeners::clear;
        });
  }

  @BeforeEach
  void openStream() {
    Subscription _ = absence.onAbsence(() -> ended.add("stream"));
  }

  @AfterEach
  void close() {
    absence.close();
    timer.shutdownNow();
    store.close();
  }

  private void nextTerm(Optional<MemberId> leader) {
    listeners.get(0).onLeaderChanged(leader, new Term(++term));
  }

  @Test
  void onAbsence_leaderIsElectedInTime_nothingEnds() {
    nextTerm(Optional.empty());
    nextTerm(Optional.of(MemberId.of("a")));
    List.copyOf(timer.getQueue()).forEach(Runnable::run);
    assertThat(ended).isEmpty();
  }

  @Test
  void onAbsence_electionsFail_timeoutCountsFromTheFirst() {
    nextTerm(Optional.empty());
    Runnable first = timer.getQueue().element();
    nextTerm(Optional.empty());
    first.run();
    assertThat(ended).containsExactly("stream");
  }

  @Test
  void afterElection_leaderIsElected_runsTheCallsInTheirOrder() {
    List<Integer> calls = new CopyOnWriteArrayList<>();
    List.of(1, 2, 3).forEach(call -> absence.afterElection(() -> calls.add(call)));

    knownLeader = Optional.of(MemberId.of("a"));

    await().until(() -> calls.equals(List.of(1, 2, 3)));
  }

  @Test
  void afterElection_listenerIsNeverCalled_absenceStillBecomesLasting() {
    CompletableFuture<Boolean> wasLasting = new CompletableFuture<>();

    absence.afterElection(() -> wasLasting.complete(absence.isLasting()));

    assertThat(wasLasting.join()).isTrue();
  }
}
