package io.replistore.simulator.campaign.workload;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.JobOptions;
import io.replistore.api.coordination.JobRun;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.HoldLostException;
import io.replistore.simulator.Fault;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.check.Holders;
import io.replistore.simulator.campaign.check.JobChecker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled job and a leader worker run on one instance at a time, although one instance may keep
 * failing. A {@link JobChecker} checks that no run starts too often or too early, and that no tick
 * is lost, also while instances disagree about the number of partitions. After the faults, healthy
 * instances do all the work.
 */
final class JobWorkload extends RecipeWorkload {
  private static final String NAME = "job";
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** A healthy instance that has failed with all others stays away for a while. */
  private static final Duration RECOVERY = Duration.ofMinutes(6);

  private static final int SERIES_NEAR_MAX = 7;

  private int partitions = oneIn(2) ? 0 : 3;
  private final boolean changesPartitions = oneIn(3);
  private final boolean hasTicks = !oneIn(3);
  private final boolean catchesUp = !oneIn(3);
  private final boolean reschedules = oneIn(2);

  /** A job that needs a long period to record each run sometimes gets one. */
  private final JobChecker.Job job =
      new JobChecker.Job(
          hasTicks,
          !(hasTicks && catchesUp) && (changesPartitions || (partitions == 0 && oneIn(2)))
              ? PERIOD.multipliedBy(10)
              : PERIOD,
          catchesUp);

  /** Only then does the store record each run, by a clock that all instances share. */
  private final boolean isExact = job.recordsEachRun();

  private final JobChecker checker = new JobChecker(simulation, job);
  private final Map<String, Holders> owners = new TreeMap<>();
  private final Map<String, Holders.Holder> tenures = new TreeMap<>();
  private final Holders leaders = newHolders("the worker's election", 1);
  private final Set<Integer> succeeded = new TreeSet<>();
  private final Set<FencingToken> terms = new HashSet<>();
  private boolean hasLed;

  /** The name of the instance whose handlers always throw; empty until one has started. */
  private @Nullable String sick = oneIn(2) ? "" : null;

  JobWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  public Set<Fault> excludedFaults() {
    return isExact ? Set.of(Fault.CLOCK_SKEW) : Set.of();
  }

  @Override
  public boolean hasCriticalSteps() {
    return true;
  }

  private final class Instance {
    final ReplicatedStore store;
    final List<AutoCloseable> work = new ArrayList<>();
    @Nullable SessionRecipes session;
    int count;

    Instance(ReplicatedStore store) {
      this.store = store;
    }

    void act(SessionRecipes current) {
      if (changesPartitions && !areFaultsOver && oneIn(30)) {
        partitions = List.of(0, 2, 3).get(random.nextInt(3));
        simulation.note("the job's next release has " + partitions + " partitions");
      }
      boolean upgrades = count != partitions && (areFaultsOver || oneIn(8));
      if (current.equals(session) && !upgrades && !(reschedules && !areFaultsOver && oneIn(15))) {
        return;
      }
      session = null;
      work.forEach(JobWorkload::close);
      work.clear();
      int deployed = partitions;
      count = deployed;
      try {
        work.add(
            own(
                store,
                current.schedule(
                    NAME, job.schedule(), run -> run(store, deployed, run), this::options)));
        work.add(own(store, current.election(NAME).worker(leadership -> lead(store, leadership))));
        session = current;
      } catch (HoldLostException e) {
        // The next step has a new session.
      }
    }

    private JobOptions options(JobOptions defaults) {
      return defaults
          .partitions(count)
          .catchUp(catchesUp ? Duration.ofHours(1) : Duration.ZERO)
          .runTimeout(Duration.ofSeconds(8))
          .drainTimeout(Duration.ofSeconds(2));
    }
  }

  private static void close(AutoCloseable work) {
    try {
      work.close();
    } catch (Exception e) {
      throw new AssertionError("closing has failed", e);
    }
  }

  @Override
  void start(ReplicatedStore store) {
    if ("".equals(sick)) {
      sick = store.cluster().self().name();
    }
    Instance instance = new Instance(store);
    Supplier<SessionRecipes> sessions = sessions(store);
    repeat(1_000, () -> instance.act(sessions.get()));
    if (isExact) {
      repeat(2_000, () -> noteSuccess(store));
    }
  }

  private void noteSuccess(ReplicatedStore store) {
    jobsOf(store);
  }

  /** The series that arrive between two looks could displace older ones unseen. */
  private List<JobSummary> jobsOf(ReplicatedStore store) {
    List<JobSummary> jobs = store.coordination().admin().jobs(o -> o).items();
    jobs.forEach(checker::seen);
    if (jobs.stream().anyMatch(summary -> summary.failures().size() >= SERIES_NEAR_MAX)) {
      checker.givenUp(Instant.MIN, Instant.now());
    }
    return jobs;
  }

  private void misbehave(ReplicatedStore store) {
    if (store.cluster().self().name().equals(sick)) {
      throw new IllegalStateException("this instance is sick");
    }
    defect.accept(store);
  }

  private void run(ReplicatedStore store, int count, JobRun run) throws InterruptedException {
    // A job that reads its due time keeps each tick of a downtime.
    var _ = run.dueTime();
    String partition = "partition " + run.partition() + " of " + count;
    Holders.Holder owner =
        tenures.computeIfAbsent(
            partition + "/" + run.token(),
            first -> owners.computeIfAbsent(partition, name -> newHolders(name, 1)).add(run, 1));
    JobChecker.Call call =
        owner.observe() && isExact && !clocks.allowOverlap()
            ? checker.started(store.cluster().self().name(), count, run)
            : null;
    try {
      misbehave(store);
    } finally {
      if (call != null) {
        call.ended(false, false); // Any fault may keep the end from the store.
      }
    }
    criticalStep(store);
    Thread.sleep(random.nextInt(areFaultsOver ? 20 : oneIn(12) ? 3_000 : 100));
    owner.observe();
    if (owner.write(store) && count == partitions) {
      succeeded.add(run.partition());
    }
    checker.returned(run);
  }

  private void lead(ReplicatedStore store, Leadership leadership) throws InterruptedException {
    check(terms.add(leadership.token()), "14.1: a leadership has a second call");
    Holders.Holder leader = leaders.add(leadership, 1);
    do {
      misbehave(store);
      leader.observe();
      hasLed |= leader.write(store);
      Thread.sleep(random.nextInt(2_000));
    } while (!oneIn(8));
  }

  @Override
  public void operate(ReplicatedStore part) {
    Admin admin = part.coordination().admin();
    if (oneIn(3)) {
      leaders.release(part, LockKind.ELECTION, NAME);
    }
    for (JobSummary summary : jobsOf(part)) {
      for (JobSummary.FailedRuns series : summary.failures().stream().limit(1).toList()) {
        Instant last = Collections.min(List.of(series.last(), series.first().plusSeconds(2)));
        if (oneIn(3)) {
          checker.givenUp(series.first(), series.last());
          admin.dismiss(summary.id(), series.first(), series.last());
        } else {
          checker.rerunRequested(series.first(), last);
          admin.rerun(summary.id(), series.first(), last);
        }
      }
    }
  }

  private boolean checkNoRunIsLost(Instant end) {
    ReplicatedStore store = storeOf(instances().get(0));
    store.kv().get("barrier"); // Admin reads the local data.
    List<JobSummary> jobs = jobsOf(store);
    if (!checker.hasRecordedSuccessFrom(end)) {
      return false;
    }
    checker.checkStillListed(jobs);
    checker.checkNoRunIsLost(end);
    return true;
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    if (instances().size() < 2) {
      sick = null;
    }
    succeeded.clear();
    hasLed = false;
    Instant calm = Instant.now();
    checker.disturbed();
    Duration deadline = simulation.elapsed().plus(RECOVERY);
    while (succeeded.size() < Math.max(1, partitions) || !hasLed) {
      check(
          simulation.elapsed().compareTo(deadline) < 0,
          "the job has succeeded only for " + succeeded + "; a worker has led: " + hasLed);
      simulation.sleep(PERIOD);
    }
    if (isExact && hasTicks && partitions == 0 && !clocks.allowOverlap()) {
      eventually("a success is recorded", () -> checkNoRunIsLost(calm));
    }
    stop();
  }
}
