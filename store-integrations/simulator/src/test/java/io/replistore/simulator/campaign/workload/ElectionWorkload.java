package io.replistore.simulator.campaign.workload;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.LockKind;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.LeaderListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.core.internal.recipes.lock.LockHandle;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.check.Holders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An election has one leader at a time, and after the faults one that all observers report. */
final class ElectionWorkload extends RecipeWorkload {
  private static final String NAME = "leader";
  private static final Duration HAND_OVER = Duration.ofMinutes(2);

  private final Holders leaders = newHolders("the election", 1);
  private final Map<ReplicatedStore, Observer> observers = new IdentityHashMap<>();
  private final List<ReplicatedStore> writers = new ArrayList<>();

  /** Not in every seed, because a new candidacy hides that the old one was stuck. */
  private final boolean withdraws = oneIn(3);

  private final boolean handsOver = oneIn(2);

  ElectionWorkload(Simulation simulation) {
    super(simulation);
  }

  private final class Observer implements LeaderListener {
    Optional<Leader> leader = Optional.empty();
    long token;

    @Override
    public void onLeader(Optional<Leader> reported) {
      leader = reported;
      long next = reported.map(one -> one.token().value()).orElse(token);
      check(next >= token, "leader " + next + " was reported after " + token);
      token = next;
    }
  }

  private record Term(Leadership leadership, Holders.Holder holder, AtomicBoolean isLost) {}

  private final class Candidate implements CandidateListener {
    final ReplicatedStore store;
    @Nullable SessionRecipes session;
    @Nullable Candidacy candidacy;
    @Nullable Term term;

    Candidate(ReplicatedStore store) {
      this.store = store;
    }

    @Override
    public void onElected(Leadership leadership) {
      check(term == null, "onElected was called twice in a row");
      AtomicBoolean isLost = new AtomicBoolean();
      leadership.onLost(reason -> isLost.set(true));
      term = new Term(leadership, leaders.add(leadership, 1), isLost);
      defect.accept(store);
    }

    @Override
    public void onRevoked(LossReason reason) {
      check(term != null, "onRevoked without onElected");
      check(!term.leadership.isHeld(), "isHeld is true during onRevoked");
      if (handsOver && (reason == LossReason.CLOSED || reason == LossReason.STORE_CLOSED)) {
        finishWork(term);
      }
      term = null;
      defect.accept(store);
    }

    /** The next leader cannot start during this work, unless a fault has deposed this one. */
    private void finishWork(Term last) {
      Duration began = simulation.elapsed();
      pause(500);
      boolean isHeld = ((LockHandle) last.leadership).acquisition().isHeld();
      for (int i = 0; i < 100 && !isHeld && !last.isLost.get(); i++) {
        simulation.sleep(Duration.ofMillis(100)); // a loss is reported on another thread
      }
      boolean isLate = simulation.elapsed().minus(began).compareTo(HAND_OVER.dividedBy(2)) > 0;
      check(isHeld || last.isLost.get() || isLate, "the leadership was released during onRevoked");
    }

    void act(SessionRecipes current) {
      if (candidacy == null
          || !current.equals(session)
          || (withdraws && !areFaultsOver && oneIn(25))) {
        if (candidacy != null) {
          candidacy.withdraw().join();
          check(term == null, "withdraw completed before onRevoked");
        }
        candidacy =
            own(
                store,
                current
                    .election(NAME)
                    .join(
                        store.cluster().self().toString(),
                        this,
                        o -> o.handOverTimeout(handsOver ? HAND_OVER : Duration.ZERO)));
        session = current;
      }
      if (term != null) {
        lead(store, term);
      }
    }
  }

  @Override
  public boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    Observer observer = new Observer();
    observers.put(store, observer);
    own(store, store.coordination().election(NAME).observe(observer));
    Candidate candidate = new Candidate(store);
    Supplier<SessionRecipes> sessions = sessions(store);
    repeat(500, () -> candidate.act(sessions.get()));
  }

  private void lead(ReplicatedStore store, Term term) {
    criticalStep(store);
    term.holder.observe();
    work();
    term.holder.observe();
    if (term.holder.write(store)) {
      writers.add(store);
    }
    if (areFaultsOver || oneIn(5)) {
      term.leadership.resign();
    } else if (oneIn(4)) {
      term.leadership.proclaim("after write " + writers.size());
    }
  }

  @Override
  public void operate(ReplicatedStore part) {
    leaders.release(part, LockKind.ELECTION, NAME);
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    awaitEach("writes as the leader", writers);
    stop();
    for (SimulatedProcess member : instances()) {
      Election election = storeOf(member).coordination().election(NAME);
      eventually(
          "the observer of " + member + " reports the leader",
          () -> ownOf(member, observers).leader.equals(member.call(election::leader)));
    }
  }
}
