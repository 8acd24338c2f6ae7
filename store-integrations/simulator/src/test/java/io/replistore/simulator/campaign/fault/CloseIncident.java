package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.kv.Compare;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.ClusterOperator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

/**
 * A member or a client closes only its store, while a leader worker, a candidate, a job and a queue
 * worker are each in the middle of a step.
 */
final class CloseIncident {
  private static final String NAME = "closed-store";
  private static final Duration TTL = Duration.ofSeconds(15);

  private enum Kind {
    LEADER,
    CANDIDATE,
    RUN,
    ITEM
  }

  private final ClusterOperator operator;
  private final Clients clients;
  private final List<Kind> begun = new ArrayList<>();
  private final Set<Kind> running = new HashSet<>();
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final CompletableFuture<Void> mayFinish = new CompletableFuture<>();

  CloseIncident(ClusterOperator operator) {
    this.operator = operator;
    clients = operator.deployment.clients;
  }

  void run() {
    run(operator.dice.pick(clients.instances()));
  }

  void run(SimulatedProcess closing) {
    operator.redeploy(config -> {});
    SimulatedMember next = operator.dice.pick(operator.cluster.members());
    var _ = next.call(() -> next.store().coordination().queue(NAME).add("item"));
    start(closing);
    operator.until(next, store -> begun.size() == Kind.values().length);
    opened.clear();
    if (next != closing) {
      start(next);
    }

    FutureTask<?> restart = operator.start(() -> restart(closing));
    operator.dice.sleepUpTo(5_000);
    mayFinish.complete(null);
    operator.finish(restart);
    assertThat(running).as("15.1: the steps that close() has cut short").isEmpty();
    operator.cluster.awaitHealthy();
    if (next == closing) {
      start(next);
    }

    for (Kind kind : List.of(Kind.LEADER, Kind.CANDIDATE, Kind.RUN)) {
      operator.until(next, store -> Collections.frequency(begun, kind) > 1);
    }
    operator.until(next, store -> store.coordination().queue(NAME).size() == 0);
    assertThat(begun).as("15.1: the deliveries of an item").containsOnlyOnce(Kind.ITEM);
    for (AutoCloseable work : opened.reversed()) {
      next.call(() -> {
        work.close();
        return work;
      });
    }
  }

  private void restart(SimulatedProcess instance) {
    if (instance instanceof SimulatedMember member) {
      member.stop();
      member.restart();
    } else {
      assertThat(operator.attempt(instance, ReplicatedStore::close)).isTrue();
      clients.crash(instance);
    }
  }

  /** With a new session, because a client may be about to lose the one from before the restarts. */
  private void start(SimulatedProcess instance) {
    operator.inTime(() -> operator.retry(List.of(instance), this::start));
  }

  private void start(ReplicatedStore store) {
    Session session = store.coordination().openSession(o -> o.ttl(TTL));
    opened.add(session);
    opened.add(session.election(NAME).worker(won -> step(Kind.LEADER, store, won.guard())));
    opened.add(session.election(NAME + "-joined").join("", new Candidate(store)));
    Schedule often = Schedule.every(Duration.ofSeconds(1));
    opened.add(session.schedule(NAME, often, run -> step(Kind.RUN, store, run.guard())));
    opened.add(session.queue(NAME).worker(claim -> step(Kind.ITEM, store, claim.guard())));
  }

  /** Its first step lasts until it is revoked. */
  private final class Candidate implements CandidateListener {
    final ReplicatedStore store;
    Runnable finish = () -> {};

    Candidate(ReplicatedStore store) {
      this.store = store;
    }

    @Override
    public void onElected(Leadership won) {
      if (begin(Kind.CANDIDATE)) {
        finish = () -> finish(Kind.CANDIDATE, store, won.guard());
      }
    }

    @Override
    public void onRevoked(LossReason reason) {
      finish.run();
    }
  }

  private void step(Kind kind, ReplicatedStore store, Compare guard) {
    if (begin(kind)) {
      finish(kind, store, guard);
    }
  }

  /** Returns whether this is the first step of its kind. The later ones end at once. */
  private boolean begin(Kind kind) {
    check(!running.contains(kind), kind + " overlaps with that of a closing store");
    begun.add(kind);
    return Collections.frequency(begun, kind) == 1 && running.add(kind);
  }

  private void finish(Kind kind, ReplicatedStore store, Compare guard) {
    mayFinish.join();
    boolean wasInterrupted = Thread.interrupted();
    check(!wasInterrupted || kind == Kind.LEADER, kind + " is interrupted by a closing store");
    try {
      check(store.txn().when(guard).commit().succeeded(), kind + " has lost its guard");
    } catch (OverloadedException e) {
      // A client keeps the small limits of its seed.
    }
    running.remove(kind);
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      operator.simulation.fail("15.1: " + violation);
    }
  }
}
