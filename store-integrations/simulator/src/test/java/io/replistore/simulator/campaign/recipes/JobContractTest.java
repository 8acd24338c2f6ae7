package io.replistore.simulator.campaign.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Problem;
import io.replistore.api.coordination.JobRun;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.check.JobChecker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A campaign without Raft: instances of one job come and go, fail and lose responses, while a
 * {@link JobChecker} checks the contract.
 */
@NeedsProcesses
class JobContractTest {
  @Simulated(seeds = 20, minutesMax = 120)
  void randomIncidents_keepTheContract_S13(Simulation simulation) {
    try (ReplicatedStore store =
        InMemoryStore.create(o -> o.limits(o.limits().toBuilder().quotaBytes(200_000).build()))) {
      new Campaign(simulation, store).run();
    }
  }

  private static final class Campaign {
    private static final int INCIDENTS = 8;
    private static final int SERIES_MAX = 8;

    /** The longest backoff of a failing owner, and some runs. */
    private static final Duration RECOVERY = Duration.ofMinutes(20);

    private final Simulation simulation;
    private final Dice dice;
    private final ReplicatedStore store;
    private final Admin admin;
    private final JobChecker.Job job;
    private final JobChecker checker;
    private final Duration runTimeout;
    private final int faultOneIn;
    private final List<Instance> running = new ArrayList<>();
    private final List<LossyInstance> all = new ArrayList<>();
    private int partitions;
    private boolean failsEverywhere;
    private boolean isErratic;
    private boolean hangs;
    private @Nullable Instant hanging;
    private @Nullable LossyInstance sick;

    private record Instance(LossyInstance process, ScheduledJob job) {}

    Campaign(Simulation simulation, ReplicatedStore store) {
      this.simulation = simulation;
      this.store = store;
      dice = new Dice(simulation);
      admin = store.coordination().admin();
      Duration period = Duration.ofSeconds(dice.oneOf(3, 10, 10, 30));
      job = new JobChecker.Job(!dice.oneIn(3), period, dice.oneIn(2));
      checker = new JobChecker(simulation, job);
      runTimeout = Duration.ofSeconds(dice.oneOf(0, 8));
      faultOneIn = dice.oneOf(0, 5, 20);
      partitions = drawPartitions();
      simulation.note(job + " runTimeout=" + runTimeout + " faultOneIn=" + faultOneIn);
    }

    private int drawPartitions() {
      return dice.oneOf(0, 0, 0, 1, 2, 5);
    }

    void run() {
      store
          .watch()
          .watch(
              RecipeKind.JOB.all(),
              signal -> signal.events().forEach(event -> noteDisplaced(event.keyValue())));
      for (int i = dice.oneOf(1, 2, 3, 3); i > 0; i--) {
        start();
      }
      List<Runnable> incidents =
          List.of(
              this::deploy,
              this::changePartitions,
              this::crash,
              this::stopAll,
              this::restartDuringRun,
              this::failEverywhere,
              this::fillStore,
              this::operate,
              () -> sick = dice.pick(running).process());
      for (int i = 0; i < INCIDENTS; i++) {
        isErratic = dice.oneIn(2);
        pass(dice.below(30));
        dice.pick(incidents).run();
      }
      verify();
      running.forEach(instance -> instance.job().close());
      all.forEach(LossyInstance::close);
    }

    private void start() {
      LossyInstance process = new LossyInstance(dice, store, "i" + all.size());
      all.add(process);
      process.failOneIn(faultOneIn);
      int count = partitions;
      simulation.note(process.name + " starts with partitions=" + count);
      checker.disturbed();
      ScheduledJob scheduled =
          process.recipes.schedule(
              "job",
              job.schedule(),
              run -> handle(process, count, run),
              o ->
                  o.partitions(count)
                      .catchUp(job.catchesUp() ? Duration.ofHours(1) : Duration.ZERO)
                      .runTimeout(runTimeout)
                      .drainTimeout(Duration.ofSeconds(2)));
      running.add(new Instance(process, scheduled));
    }

    private void stop(Instance instance) {
      simulation.note(instance.process().name + " stops");
      running.remove(instance);
      checker.disturbed();
      instance.job().close();
      instance.process().close();
      checker.disturbed();
    }

    private void handle(LossyInstance process, int count, JobRun run) throws InterruptedException {
      JobChecker.Call call = checker.started(process.name, count, run);
      simulation.note("call " + call);
      boolean fails = failsEverywhere || process == sick || (isErratic && dice.oneIn(6));
      try {
        // The odd nanosecond keeps the end of a call apart from a timeout.
        hanging = hangs ? run.dueTime() : null;
        Thread.sleep(hangs ? 7_000 : dice.below(isErratic && dice.oneIn(4) ? 15_000 : 100), 1);
      } catch (InterruptedException e) {
        call.ended(false, false);
        checker.disturbed();
        throw e;
      }
      call.ended(!fails, run.isHeld() && !process.isDisconnected());
      if (fails) {
        throw new IllegalStateException("the partner is down");
      }
    }

    /** Replaces each instance, and starts its successor before or after it stops. */
    private void deploy() {
      boolean startsFirst = dice.oneIn(2);
      for (Instance old : List.copyOf(running)) {
        if (startsFirst) {
          start();
          pass(dice.below(25));
          stop(old);
        } else {
          stop(old);
          pass(dice.below(25));
          start();
        }
        dice.sleepUpTo(dice.oneOf(10, 5_000));
      }
    }

    private void changePartitions() {
      partitions = drawPartitions();
      deploy();
    }

    /** The records of a frequent job lag, so its rules hold only without crashes. */
    private void crash() {
      if (!job.recordsEachRun()) {
        return;
      }
      Instance victim = dice.pick(running);
      simulation.note(victim.process().name + " crashes");
      running.remove(victim);
      victim.process().disconnect();
      checker.crashed(victim.process().name);
      pass(dice.below(40));
      if (dice.oneIn(4)) {
        changePartitions();
      }
      start();
    }

    private void stopAll() {
      int count = running.size();
      List.copyOf(running).forEach(this::stop);
      pass(dice.oneOf(5, 60, 330));
      if (dice.oneIn(3)) {
        // Two releases start together, and the first is then withdrawn.
        start();
        partitions = drawPartitions();
        start();
        pass(dice.below(40));
        stop(running.get(0));
      }
      while (running.size() < count) {
        start();
      }
    }

    /** With {@code catchUp}, the next owner repeats the run, unless a later one is due. */
    private void restartDuringRun() {
      hanging = null;
      hangs = true;
      for (int left = 40; left > 0 && hanging == null; left--) {
        pass(1);
      }
      hangs = false;
      Instant due = hanging;
      int count = running.size();
      List.copyOf(running).forEach(this::stop);
      Instant stopped = Instant.now();
      while (running.size() < count) {
        start();
      }
      if (due != null && faultOneIn == 0 && partitions == 0) {
        pass(5);
        checker.checkRepeated(due, stopped);
      }
    }

    private void failEverywhere() {
      simulation.note("the job fails everywhere");
      isErratic = false;
      failsEverywhere = true;
      pass(partitions == 0 && running.size() > 1 ? dice.oneOf(40, 300) : 40);
      failsEverywhere = false;
    }

    /** No instance can join meanwhile, so the job may be left without an owner. */
    private void fillStore() {
      simulation.note("the store is full");
      failsEverywhere = dice.oneIn(2);
      for (int bytes : List.of(10_000, 500, 0)) {
        try {
          for (int i = 0; ; i++) {
            store.kv().put("fill/" + bytes + "/" + i, "x".repeat(bytes));
          }
        } catch (NoSpaceException e) {
          // Smaller values fill the rest.
        }
      }
      pass(dice.below(45));
      stop(dice.pick(running));
      pass(dice.below(30));
      store.kv().compact(store.kv().delete(KeyRange.prefix("fill/")).revision());
      failsEverywhere = false;
      start();
    }

    private void operate() {
      for (JobSummary summary : admin.jobs().items()) {
        for (JobSummary.FailedRuns series : dice.some(summary.failures(), 1)) {
          simulation.note("the operator handles " + series);
          if (dice.oneIn(3)) {
            checker.givenUp(series.first(), series.last());
            admin.dismiss(summary.id(), series.first(), series.last());
          } else {
            checker.rerunRequested(series.first(), series.last());
            admin.rerun(summary.id(), series.first(), series.last());
          }
        }
      }
    }

    /** A record with the maximum number of series may have dropped older ones. */
    private void noteDisplaced(KeyValue record) {
      String[] fields = record.value().utf8().split(" ");
      String[] failures = fields.length < 10 ? new String[0] : fields[9].split(";");
      if (failures.length - 2 >= SERIES_MAX) {
        long oldest = Long.parseLong(failures[2].split(",")[2]);
        checker.givenUp(Instant.MIN, Instant.ofEpochMilli(oldest));
      }
    }

    private void pass(int seconds) {
      for (int left = seconds; left > 0; left -= 10) {
        simulation.sleep(Duration.ofSeconds(Math.min(left, 10)));
        checkList();
      }
    }

    private void checkList() {
      List<JobSummary> jobs;
      long revision;
      do {
        revision = store.status().revision().value();
        jobs = admin.jobs().items();
        simulation.sleep(Duration.ofNanos(1_000)); // for the watcher
      } while (revision != store.status().revision().value());
      checker.checkStillListed(jobs);
    }

    private void verify() {
      isErratic = false;
      if (partitions > 0 || running.size() == 1) {
        sick = null;
      }
      Instant calm = Instant.now();
      while (!checker.hasSucceededSince(calm)) {
        assertThat(Instant.now()).as("13.7: the next success").isBefore(calm.plus(RECOVERY));
        pass(10);
      }
      sick = null;
      pass(60);
      checker.checkNoRunIsLost(calm);
      assertThat(admin.jobs().items()).as("13.8: the listed jobs").hasSize(1);
      assertThat(admin.problems())
          .extracting(Problem::kind)
          .doesNotContain(Problem.Kind.JOB_OVERDUE);
    }
  }
}
