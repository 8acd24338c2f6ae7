package io.replistore.simulator;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.RaftStoreConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Gives the campaigns in other packages more control than the public API does. */
public final class Internals {
  private Internals() {}

  /** A cluster without members. Each may report damage only if it {@link #isDamaged}. */
  public static SimulatedCluster emptyCluster(
      Simulation simulation, ClusterOptions.Application application) {
    simulation.world().excuseOnlyDamagedDisks();
    return new SimulatedCluster(simulation, ClusterOptions.DEFAULT.application(application));
  }

  /** Adds a member that is down. {@code config} runs in its process, at each start. */
  public static SimulatedMember add(
      SimulatedCluster cluster, String name, UnaryOperator<RaftStoreConfig.Builder> config) {
    return cluster.add(name, config);
  }

  /** As {@link SimulatedCluster#injectFaults}; {@code injector} runs each fault and each heal. */
  public static void injectFaults(
      SimulatedCluster cluster, Duration duration, Executor injector, Fault... kinds) {
    cluster.injectFaults(duration, injector, kinds);
  }

  /** Lets the invariants distinguish clusters that have the same names. */
  public static void setTenant(Simulation simulation, String process, String tenant) {
    simulation.world().setTenant(process, tenant);
  }

  /** The members that open from now on can run in this format, and migrate older ones. */
  public static void setMinimumVersion(Simulation simulation, ClusterVersion version) {
    simulation.world().setMinimumVersion(version);
  }

  /** Lets the monotonic clocks of processes that start from now on run at different rates. */
  public static void driftClocks(Simulation simulation) {
    simulation.world().driftClocks();
  }

  /**
   * Gives the disk of {@code process} a size, of which other programs take {@code foreignBytes}.
   */
  public static void resizeDisk(SimulatedProcess process, long bytes, long foreignBytes) {
    process.disk().drive().setSize(process.disk().directory(), bytes, foreignBytes);
  }

  /** Delays each lookup, as if the data were too large for RocksDB's caches. */
  public static void slowDownColdReads(SimulatedProcess process, Duration max) {
    process.disk().drive().setCacheCold(true);
    process.disk().slowDownReads(max);
  }

  /** Adds the time that {@code delay} returns to each sync. No heal ends that. */
  public static void delaySyncs(SimulatedProcess process, Supplier<Duration> delay) {
    process.disk().drive().setSyncListener(() -> Simulation.current().sleep(delay.get()));
  }

  /** Delays each write to the log and to the state, and so the apply thread. */
  public static void slowDownWrites(SimulatedProcess process, Duration max) {
    process.disk().slowDownWrites(max);
  }

  /** The threads that save snapshots hang in their next sync, until the process ends. */
  public static void hangSnapshots(SimulatedProcess process) {
    process
        .disk()
        .drive()
        .setSyncListener(() -> {
          while (Thread.currentThread().getName().contains("-snapshot")) {
            LockSupport.park();
          }
        });
  }

  /** Ends {@link #delaySyncs} and {@link #hangSnapshots}, except for the syncs that have begun. */
  public static void endSyncDelays(SimulatedProcess process) {
    process.disk().drive().setSyncListener(() -> {});
  }

  /** Like {@link SimulatedProcess#kill}, but the caller decides whether the machine reboots. */
  public static void kill(SimulatedProcess process, boolean losesPower) {
    process.end(losesPower ? "loses power" : "is killed", losesPower);
  }

  /** How many writes to its disk have failed since {@code process} started. */
  public static int failedWrites(SimulatedProcess process) {
    return process.disk().drive().allFailedWrites();
  }

  /** Ends {@code process} by a power failure, or else like {@code kill -9}. */
  public static void crash(SimulatedProcess process, boolean losesPower) {
    process.end(losesPower ? "loses power" : "is killed", losesPower);
  }

  /** Whether the last life of {@code process} ended in a power failure. */
  public static boolean hasLostPower(SimulatedProcess process) {
    return process.hasLostPower();
  }

  /** Whether {@code member} has begun to close its store. */
  public static boolean isStopping(SimulatedMember member) {
    return member.isStopping();
  }

  /** Whether no fault affects the network or one of the running {@code processes}. */
  public static boolean isCalm(Simulation simulation, List<? extends SimulatedProcess> processes) {
    return !simulation.network().isFaulty()
        && processes.stream().noneMatch(SimulatedProcess::isImpaired);
  }

  /** Whether a fault has destroyed data of {@code process}. */
  public static boolean isDamaged(SimulatedProcess process) {
    return process.disk().drive().isDamaged();
  }

  /** Allows {@code process} to report damage. */
  public static void onDamaged(SimulatedProcess process) {
    process.disk().drive().markDamaged();
  }

  /** As {@code kill -9}: the machine stays up, closes the connections, and refuses new ones. */
  public static void killProcess(SimulatedProcess process) {
    process.end("is killed", false);
  }

  /** See {@link SimulatedNetwork#refuse}. */
  public static void refuse(SimulatedNetwork network, SimulatedProcess from, SimulatedProcess to) {
    network.refuse(from, to);
  }

  /** See {@link SimulatedNetwork#reset}. */
  public static void reset(SimulatedNetwork network, SimulatedProcess from, SimulatedProcess to) {
    network.reset(from, to);
  }

  /** The number of messages that all processes have sent. */
  public static long messages(Simulation simulation) {
    return simulation.world().fabric().frames();
  }
}
