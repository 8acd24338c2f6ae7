package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Deployment;
import io.replistore.simulator.campaign.check.WriteLedger;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Another tenant runs a cluster with the same cluster name and member names. When a member moves,
 * its namesake takes over the old address. No data may cross, and all members of both clusters must
 * serve while the namesake stays there.
 *
 * <p>The second cluster has two members and no load, which keeps the incident cheap.
 */
public final class SecondCluster {
  private static final String KEY = "/second-tenant";
  private static final Duration POLL = Duration.ofMillis(300);

  /** Enough for a bootstrap on a machine that no other cluster calls. */
  private static final int POLLS_PER_START = 40;

  /** The state in which the namesake takes over the address. */
  public enum Arrival {
    WITH_DATA,
    WITH_LOST_DISK,
    /** Its own leader is paused, so only the first cluster responds. */
    WITH_LOST_DISK_ALONE,
    /** It is the first initial member to start. */
    BEFORE_BOOTSTRAP
  }

  private final ClusterOperator operator;
  private final Simulation simulation;
  private final Deployment deployment;
  private final Arrival arrival;
  private final List<SimulatedMember> moving;
  private final Instance namesake;
  private final Instance peer;

  /** The first of the {@code moving} members loses its address to the namesake. */
  public SecondCluster(ClusterOperator operator, List<SimulatedMember> moving, Arrival arrival) {
    this.operator = operator;
    this.moving = moving;
    this.arrival = arrival;
    simulation = operator.simulation;
    deployment = operator.deployment;
    namesake = new Instance(moving.getFirst());
    peer = new Instance(operator.dice.pick(operator.othersThan(moving.subList(0, 1))));
  }

  public void takeOverAddress(MemberChanges changes, Duration faults) {
    simulation.note("a second cluster takes over the address of " + namesake.name + ": " + arrival);
    if (arrival != Arrival.BEFORE_BOOTSTRAP) {
      operator.inTime(this::bootstrapElsewhere);
    }
    String vacated = deployment.addressOf(moving.getFirst());
    operator.duringFaults(faults, () -> changes.move(moving, () -> arriveAt(vacated)));
    operator.inTime(this::recover);
    operator.inTime(() ->
        operator.onEach(store ->
            assertThat(store.kv().get(KEY).exists()).as("has the second cluster's key").isFalse()));
    namesake.stop();
    peer.stop();
  }

  private void bootstrapElsewhere() {
    peer.start();
    peer.await(SecondCluster::write);
    peer.await(store ->
        store.cluster().membership().list().size() > 1
            || !store
                .cluster()
                .membership()
                .addLearner(MemberId.of(namesake.name), namesake.address)
                .isEmpty());
    if (arrival == Arrival.WITH_DATA) {
      namesake.start();
      namesake.await(SecondCluster::hasKey);
      namesake.stop();
    }
  }

  private void arriveAt(String address) {
    // A heal may have restarted it just before its address changed.
    operator.shutDown(moving.subList(0, 1));
    if (arrival == Arrival.WITH_LOST_DISK_ALONE) {
      peer.process().pause();
    }
    namesake.address = address;
    namesake.start();
    // The first cluster needs a few rounds to find the namesake, and perhaps an election.
    simulation.sleep(Duration.ofSeconds(operator.dice.oneOf(0, 3, 3, 3)));
    operator.dice.sleepUpTo(1_000);
  }

  private void recover() {
    if (arrival == Arrival.BEFORE_BOOTSTRAP) {
      peer.start();
      // A caller with data prevents a bootstrap until the member that it has called restarts.
      do {
        namesake.stop();
        namesake.start();
      } while (IntStream.range(0, POLLS_PER_START)
          .noneMatch(_ -> namesake.poll(SecondCluster::isReady)));
      peer.await(SecondCluster::write);
    }
    peer.process().resume();
    namesake.await(SecondCluster::hasKey);
    namesake.await(SecondCluster::write);
    peer.await(this::checkData);
  }

  private static boolean isReady(ReplicatedStore store) {
    return store.cluster().isReady();
  }

  private static boolean write(ReplicatedStore store) {
    return store.kv().put(KEY, "").revision().value() > 0;
  }

  private static boolean hasKey(ReplicatedStore store) {
    return store.kv().get(KEY).exists();
  }

  private boolean checkData(ReplicatedStore store) {
    KeyRange ledger = KeyRange.prefix(WriteLedger.PREFIX);
    if (!store.kv().range(ledger, range -> range.serializable().limit(1)).keyValues().isEmpty()) {
      simulation.fail(store.cluster().self() + " of the second cluster has the first one's data");
    }
    return true;
  }

  /** A member of the second cluster. */
  private final class Instance {
    final String name;
    String address = deployment.newAddress();
    private @Nullable SimulatedProcess process;
    private @Nullable ReplicatedStore store;

    Instance(SimulatedMember original) {
      name = original.name();
    }

    SimulatedProcess process() {
      return Objects.requireNonNull(process);
    }

    void start() {
      store = null;
      if (process == null) {
        String machine = "second-" + name + "-" + peer.address.replace(':', '-');
        Internals.setTenant(simulation, machine, peer.address);
        process = simulation.process(machine, this::run);
      } else {
        process.restart();
      }
    }

    void stop() {
      process().kill();
    }

    private void run(SimulatedProcess own) {
      RaftStoreConfig.Builder config =
          RaftStoreConfig.builder()
              .clusterName(Deployment.CLUSTER_NAME)
              .self(name, address)
              .allowPlaintextOutsideLoopback()
              .catchUpTimeout(Duration.ZERO)
              .dataDirectory(own.disk().directory().resolve("data"));
      if (arrival == Arrival.BEFORE_BOOTSTRAP) {
        config.peers(peer.entry(), namesake.entry());
      } else if (this == namesake) {
        config.join(peer.entry());
      }
      ReplicatedStore opened = RaftStore.open(config.build());
      store = opened;
      while (this == namesake) {
        var _ = attempt(opened, SecondCluster.this::checkData);
        simulation.sleep(POLL);
      }
    }

    private String entry() {
      return name + "=" + address;
    }

    void await(Predicate<ReplicatedStore> condition) {
      while (!poll(condition)) {
        assertThat(process().isUp()).as("%s is up", process).isTrue();
      }
    }

    /** Pauses before it returns false. */
    boolean poll(Predicate<ReplicatedStore> condition) {
      ReplicatedStore open = store;
      if (open != null && process().call(() -> attempt(open, condition))) {
        return true;
      }
      simulation.sleep(POLL);
      return false;
    }

    private static boolean attempt(ReplicatedStore open, Predicate<ReplicatedStore> condition) {
      try {
        return condition.test(open);
      } catch (UnavailableException | IndeterminateException e) {
        return false;
      }
    }
  }
}
