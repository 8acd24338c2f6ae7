package io.replistore.simulator.campaign.fault;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * When an outage ends, nothing waits for a session that its own live process has given up. One
 * instance loses the session of its leader worker in an outage, and closes a session with a lock.
 * Within a second of its writes working again, it must lead, and the lock must be free.
 */
public final class AbandonedSessions {
  private static final Duration RETURN_MAX = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration LONG = Duration.ofMinutes(5);

  enum Outage {
    /** No member reaches another one, so the next leader extends all leases. */
    NO_QUORUM,
    /** The instance reaches no member. */
    ISOLATED,
    /** The instance receives messages, but its own are lost. */
    REQUESTS_LOST
  }

  private final ClusterOperator operator;
  private final Simulation simulation;
  private final SimulatedProcess holder;
  private boolean isLeading;
  private Session closed;

  /** As the store reports them, because an incident may have replaced the options of the plan. */
  private SessionOptions defaults;

  AbandonedSessions(ClusterOperator operator, SimulatedProcess holder) {
    this.operator = operator;
    this.holder = holder;
    simulation = operator.simulation;
  }

  /** Needs three voters. */
  public static void checkAny(ClusterOperator operator) {
    Dice dice = operator.dice;
    new AbandonedSessions(operator, dice.pick(operator.deployment.clients.instances()))
        .check(dice.pick(List.of(Outage.values())), Duration.ofMillis(dice.below(12_000)));
  }

  /** The outage continues for {@code rest} after the loss and its safety margin. */
  void check(Outage outage, Duration rest) {
    simulation.note(holder + " gives up its sessions in an outage: " + outage);
    ReplicatedStore store = operator.deployment.clients.storeOf(holder);
    LeaderWorker worker =
        holder.call(() -> store.coordination().election("abandoned").worker(any -> lead()));
    await(() -> isLeading);
    retry(() -> closed = store.coordination().openSession(this::withLongTtl));
    retry(() -> closed.lock("abandoned").lock(LONG));

    begin(outage);
    operator.attempt(holder, any -> closed.close());
    await(() -> !isLeading);
    // Twice the margin covers the slowest clock.
    Duration margin = defaults.safetyMargin().orElse(defaults.ttl().dividedBy(5));
    simulation.sleep(margin.multipliedBy(2).plus(rest));
    simulation.network().heal();

    requireReturn(store);
    operator.attempt(holder, any -> worker.close());
    operator.cluster.awaitHealthy();
  }

  private SessionOptions withLongTtl(SessionOptions ofStore) {
    defaults = ofStore;
    return ofStore.ttl(LONG);
  }

  private void lead() throws InterruptedException {
    isLeading = true;
    try {
      Thread.sleep(Long.MAX_VALUE);
    } finally {
      isLeading = false;
    }
  }

  private void begin(Outage outage) {
    SimulatedNetwork network = simulation.network();
    switch (outage) {
      case NO_QUORUM -> operator.cluster.members().forEach(network::isolate);
      case ISOLATED -> network.isolate(holder);
      case REQUESTS_LOST ->
          operator.othersThan(List.of(holder)).forEach(other -> network.cut(holder, other));
    }
  }

  /** Counts only the time between successful writes, because an election may follow the first. */
  private void requireReturn(ReplicatedStore store) {
    boolean[] isLocked = {true};
    for (Duration waited = Duration.ZERO; !isLeading || isLocked[0]; waited = waited.plus(POLL)) {
      if (waited.compareTo(RETURN_MAX) > 0) {
        simulation.fail(
            "%s has been able to write for %s, but %s"
                .formatted(
                    holder,
                    RETURN_MAX,
                    isLeading ? "its closed session holds a lock" : "its election has no leader"));
      }
      simulation.sleep(POLL);
      retry(() -> store.kv().delete("/abandoned"));
      retry(() -> isLocked[0] = store.leases().list().leases().contains(closed.lease()));
    }
  }

  private void retry(Runnable request) {
    operator.inTime(() -> operator.retry(List.of(holder), any -> request.run()));
  }

  private void await(BooleanSupplier condition) {
    operator.inTime(() -> {
      while (!condition.getAsBoolean()) {
        simulation.sleep(POLL);
      }
    });
  }
}
