package io.replistore.simulator.device;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.simulator.runtime.FileHooks;
import io.replistore.simulator.runtime.MonotonicClock;
import io.replistore.simulator.runtime.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Everything that exists for one seed. */
public final class World {
  private static volatile @Nullable World current;

  private final long seed;
  private final Scheduler scheduler;
  private final Path directory;
  private final Random random;
  private final Timeline timeline;
  private final Fabric fabric;
  private final List<Runnable> cleanups = new ArrayList<>();
  private final Tally tally = new Tally();
  private final FaultLog faults;
  private final Holds holds = new Holds();
  private final ApiBoundary api = new ApiBoundary();
  private final PageCache cache;
  private final Map<String, Drive> drives = new LinkedHashMap<>();
  private final Set<String> removals = new HashSet<>();
  private final Map<String, SyncLedger> syncs = new HashMap<>();
  private final Map<String, String> tenants = new HashMap<>();
  private BiConsumer<String, String> lifecycleListener = (process, transition) -> {};
  private boolean checksInvariants;
  private boolean excusesOnlyDamagedDisks;
  private @Nullable ClockDrift drift;
  private ClusterVersion minimumVersion = ClusterVersion.MINIMUM;

  private World(long seed, Scheduler scheduler, Path directory) {
    this.seed = seed;
    this.scheduler = scheduler;
    this.directory = directory;
    // The first values of Random barely differ between neighboring seeds.
    random = new Random(new SplittableRandom(seed).nextLong());
    timeline = new Timeline(scheduler::now);
    faults = new FaultLog(tally, timeline);
    fabric = new Fabric(scheduler, newRandom());
    cache = new PageCache(scheduler, directory);
  }

  /** Replaces the world of the previous seed. */
  public static World begin(long seed, Scheduler scheduler, Path directory) {
    World world = new World(seed, scheduler, directory);
    current = world;
    FileHooks.listen(world.cache);
    return world;
  }

  public static World current() {
    return Objects.requireNonNull(current, "no simulation is running");
  }

  public long seed() {
    return seed;
  }

  public Scheduler scheduler() {
    return scheduler;
  }

  /** For all files of this run. */
  public Path directory() {
    return directory;
  }

  public Timeline timeline() {
    return timeline;
  }

  public Tally tally() {
    return tally;
  }

  public FaultLog faults() {
    return faults;
  }

  public Holds holds() {
    return holds;
  }

  public ApiBoundary api() {
    return api;
  }

  public Fabric fabric() {
    return fabric;
  }

  public Random newRandom() {
    return new Random(random.nextLong());
  }

  /** The disk of the process with this name. */
  public Drive drive(String process) {
    return drives.computeIfAbsent(process, absent -> new Drive(newRandom(), cache));
  }

  /**
   * Gives each process that starts from now on its own monotonic clock. The test must then compare
   * times only by {@code Simulation.elapsed} and not by {@code nanoTime}. It can send requests to a
   * store directly, but other calls belong in {@code call}.
   */
  public void driftClocks() {
    drift = new ClockDrift(newRandom());
  }

  /** A lower version gives clusters a rollback window, which only a new format has otherwise. */
  public void setMinimumVersion(ClusterVersion version) {
    minimumVersion = version;
  }

  ClusterVersion minimumVersion() {
    return minimumVersion;
  }

  /** If so, a holder with a slow clock can consider its session alive after it has expired. */
  public boolean hasClockDrift() {
    return drift != null;
  }

  /** The clock for a process that starts on {@code machine}. */
  public MonotonicClock newClock(String machine) {
    return drift == null ? MonotonicClock.EXACT : drift.newClock(machine);
  }

  /** Turns on the {@link InvariantHooks} and the {@link QuorumHooks}. */
  public void checkInvariants() {
    checksInvariants = true;
  }

  boolean checksInvariants() {
    return checksInvariants;
  }

  /** By default, one damaged disk allows all members to report damage. */
  public void excuseOnlyDamagedDisks() {
    excusesOnlyDamagedDisks = true;
  }

  /** Whether the member on {@code drive} has a reason to report damage. */
  boolean excusesDamage(Drive drive) {
    return excusesOnlyDamagedDisks
        ? drive.isDamaged()
        : drives.values().stream().anyMatch(Drive::isDamaged);
  }

  /** The names of the members whose removal is committed. */
  Set<String> removals() {
    return removals;
  }

  /** Keeps the member in {@code process} apart from other tenants' clusters of the same name. */
  public void setTenant(String process, String tenant) {
    tenants.put(process, tenant);
  }

  /** What the members of the caller's cluster, which has this name, have synced. */
  SyncLedger syncs(String cluster) {
    String tenant = tenants.getOrDefault(scheduler.caller().group().name(), "");
    return syncs.computeIfAbsent(tenant + "/" + cluster, absent -> new SyncLedger());
  }

  /** Sets what receives each life cycle transition, after the name of its process. */
  public void listenToLifecycles(BiConsumer<String, String> listener) {
    lifecycleListener = listener;
  }

  void onTransition(String process, String transition) {
    lifecycleListener.accept(process, transition);
  }

  void atEnd(Runnable cleanup) {
    cleanups.add(cleanup);
  }

  /** Releases native resources, once all threads have ended. */
  public void end() {
    cleanups.forEach(Runnable::run);
    drives.values().forEach(Drive::crash);
  }
}
