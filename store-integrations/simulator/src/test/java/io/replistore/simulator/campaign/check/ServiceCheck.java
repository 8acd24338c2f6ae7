package io.replistore.simulator.campaign.check;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Keeps writing and reading on every instance, and checks for how long each is not served. */
public final class ServiceCheck {
  /** With default options, a healthy majority serves within this time. */
  private static final Duration OUTAGE_MAX = Duration.ofSeconds(10);

  /** A request that has timed out, and the grace period of readiness. */
  private static final Duration UNNOTICED_MAX = Duration.ofSeconds(15);

  private static final Duration POLL = Duration.ofMillis(100);

  private final ClusterOperator operator;
  private final Simulation simulation;
  private final WriteLedger ledger;

  // When each instance has last served such a request.
  private final Map<SimulatedProcess, Duration> written = new HashMap<>();
  private final Map<SimulatedProcess, Duration> read = new HashMap<>();

  private Duration longestOutage = Duration.ZERO;
  private boolean isStopped;

  public ServiceCheck(ClusterOperator operator) {
    this.operator = operator;
    simulation = operator.simulation;
    ledger = new WriteLedger(simulation);
    for (SimulatedProcess instance : operator.deployment.clients.instances()) {
      use(instance, ledger::write, written);
      use(instance, ledger::read, read);
    }
  }

  private void use(
      SimulatedProcess instance,
      Consumer<ReplicatedStore> request,
      Map<SimulatedProcess, Duration> served) {
    served.put(instance, simulation.elapsed());
    var _ =
        operator.start(() -> {
          while (!isStopped) {
            if (operator.attempt(instance, request)) {
              served.put(instance, simulation.elapsed());
            }
            operator.dice.sleepUpTo(1_000);
          }
        });
  }

  /**
   * From now on, and for {@code duration}, none of {@code healthy} may be without service for long.
   */
  public void requireService(Collection<? extends SimulatedProcess> healthy, Duration duration) {
    Duration began = simulation.elapsed();
    while (simulation.elapsed().minus(began).compareTo(duration) < 0) {
      simulation.sleep(POLL);
      for (SimulatedProcess instance : healthy) {
        Duration outage = min(unserved(instance), simulation.elapsed().minus(began));
        longestOutage = outage.compareTo(longestOutage) > 0 ? outage : longestOutage;
        if (outage.compareTo(OUTAGE_MAX) > 0) {
          simulation.fail(instance + " has not been served for 10 s, beside a healthy majority");
        }
      }
    }
  }

  /** A member that cannot serve must not report that it is ready. */
  public void requireHonesty(List<SimulatedMember> members) {
    for (SimulatedMember member : members) {
      if (member.isUp() && !member.isPaused() && unserved(member).compareTo(UNNOTICED_MAX) > 0) {
        LocalHealth health = member.call(() -> member.store().cluster().localHealth());
        if (health.ready()) {
          simulation.fail(member + " has not served for 15 s, but reports " + health);
        }
      }
    }
  }

  private Duration unserved(SimulatedProcess instance) {
    return simulation.elapsed().minus(min(written.get(instance), read.get(instance)));
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /** Ends the load, and checks that no acknowledged write is lost. */
  public void finish(SimulatedMember member) {
    isStopped = true;
    simulation.note("the longest outage was " + longestOutage.toMillis() + " ms");
    operator.on(member, ledger::verify);
  }
}
