package io.replistore.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.InMemoryStore;
import io.replistore.core.recipes.Proxies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  private Cluster cluster() {
    return Proxies.of(
        Cluster.class,
        store.cluster(),
        (method, args) -> {
          listeners.add((LeadershipListener) args[0]);
          return (Subscription) listeners::clear;
        });
  }

  @BeforeEach
  void openStream() {
    Subscription unused = absence.onAbsence(() -> ended.add("stream"));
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
}
