package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.JobRun;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.check.JobChecker;
import io.replistore.simulator.campaign.recipes.LossyInstance;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The {@link RecipeIncident}s of scheduled jobs. */
final class JobIncidents {
  private final ClusterOperator operator;
  private final SimulatedMember member;
  private final List<Instant> calls = new ArrayList<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  JobIncidents(ClusterOperator operator) {
    this.operator = operator;
    member = operator.dice.pick(operator.cluster.members());
  }

  /** The record of a job that no instance has is kept for 30 days. */
  void sweepRemovedJob() {
    operator.redeploy(config -> {});
    Bytes expired = putRecord("expired", Duration.ofDays(31));
    Bytes recent = putRecord("dormant", Duration.ofDays(29));
    ScheduledJob job = schedule("sweeper", dailyFromSoon(), run -> {});
    operator.simulation.sleep(Duration.ofMinutes(1));
    operator.until(member, store -> !store.kv().get(expired).exists());
    operator.on(member, store -> job.close());
    operator.on(member, store -> assertThat(store.kv().get(recent).exists()).isTrue());
  }

  private Bytes putRecord(String name, Duration age) {
    Bytes key = recordOf(name);
    operator.on(
        member, store -> store.kv().put(key, JobRecord.first(Instant.now().minus(age)).encode()));
    return key;
  }

  /** A tick that keeps killing its process is left to the operator, who reruns it. */
  void crashInEachAttempt() {
    operator.redeploy(config -> config.sessionTtl(Duration.ofSeconds(5)));
    Schedule daily = dailyFromSoon();
    for (int i = 0; i < JobRecord.ATTEMPTS_MAX; i++) {
      int before = calls.size();
      var _ = schedule("fatal", daily, this::block);
      operator.until(member, store -> calls.size() > before);
      member.kill();
      operator.cluster.awaitHealthy();
    }
    Instant due = calls.get(0);
    ScheduledJob fixed = schedule("fatal", daily, run -> calls.add(run.dueTime()));
    operator.until(member, store -> !read(store, "fatal").orElseThrow().isUnfinished());
    assertThat(calls).as("the attempts").hasSize(JobRecord.ATTEMPTS_MAX).containsOnly(due);

    operator.on(member, store -> store.coordination().admin().rerun(idOf("fatal"), due, due));
    operator.until(member, store -> calls.size() > JobRecord.ATTEMPTS_MAX);
    assertThat(calls).containsOnly(due);
    operator.on(member, store -> fixed.close());
  }

  /** Health shows a run that ignores its interrupt. The job continues once the run returns. */
  void hangRun() {
    operator.redeploy(config -> {});
    Duration second = Duration.ofSeconds(1);
    ScheduledJob job =
        member.call(() ->
            member
                .store()
                .coordination()
                .schedule("hung", Schedule.every(second), this::block, o -> o.runTimeout(second)));
    operator.releaseOnceBlocked(
        member,
        "a run ignores its interrupt",
        () -> {
          assertThat(calls).as("the runs of an instance that hangs").hasSize(1);
          released.complete(null);
        });
    operator.until(member, store -> calls.size() > 1);
    operator.on(member, store -> job.close());
  }

  /** A full store rejects the record of a success. The next owner must not repeat that run. */
  void finishInFullStore() {
    Extremes extremes = new Extremes(operator);
    extremes.lowerQuota();
    Schedule daily = dailyFromSoon();
    ScheduledJob job = schedule("unrecorded", daily, this::block);
    operator.until(member, store -> !calls.isEmpty());
    extremes.fillWithKeys(member);
    released.complete(null);
    operator.until(
        member, store -> read(store, "unrecorded").filter(JobRecord::isUnfinished).isEmpty());
    operator.on(member, store -> job.close());
    extremes.cleanUp();
    operator.redeploy(config -> {});
    requireNoRepetition("unrecorded", daily);
  }

  /** A job that fails on each instance moves no more often than its backoff allows. */
  void failEverywhere() {
    operator.redeploy(config -> {});
    JobChecker.Job job = new JobChecker.Job(true, Duration.ofSeconds(3), false);
    JobChecker checker = new JobChecker(operator.simulation, job);
    List<Runnable> stops = new ArrayList<>();
    for (String name : List.of("first", "second")) {
      SimulatedMember host = operator.dice.pick(operator.cluster.members());
      LossyInstance instance =
          host.call(() -> new LossyInstance(operator.dice, host.store(), name));
      JobHandler handler =
          run -> {
            checker.started(name, 0, run).ended(false, true);
            throw new IllegalStateException("the partner is down");
          };
      ScheduledJob scheduled =
          host.call(() -> instance.recipes.schedule("failing", job.schedule(), handler));
      stops.add(() -> operator.on(host, store -> scheduled.close()));
      stops.add(() -> operator.on(host, store -> instance.close()));
    }
    checker.calm();
    // Only the third backoff outlasts the absences of both instances, but a long wait is expensive.
    operator.simulation.sleep(Duration.ofSeconds(operator.dice.oneIn(2) ? 360 : 40));
    assertThat(checker.handOvers()).as("13.6: the hand-overs").isPositive();
    checker.disturbed();
    stops.forEach(Runnable::run);
  }

  /** A job is handed over between two ticks. */
  void handOverAfterSuccess() {
    operator.redeploy(config -> {});
    Schedule daily = dailyFromSoon();
    ScheduledJob job = schedule("succeeded", daily, run -> calls.add(run.dueTime()));
    operator.until(
        member, store -> read(store, "succeeded").map(JobRecord::lastSuccess).isPresent());
    operator.on(member, store -> job.close());
    requireNoRepetition("succeeded", daily);
  }

  private void requireNoRepetition(String name, Schedule daily) {
    long handOver = operator.get(store -> store.kv().get(recordOf(name))).revision().value();
    ScheduledJob next = schedule(name, daily, run -> calls.add(run.dueTime()));
    operator.until(
        member,
        store ->
            read(store, name)
                .filter(now -> now.token() > handOver && now.next().isAfter(calls.get(0)))
                .isPresent());
    operator.on(member, store -> next.close());
    assertThat(calls).as("the calls of a tick that has succeeded").hasSize(1);
  }

  /** Ignores interrupts. */
  private void block(JobRun run) {
    calls.add(run.dueTime());
    released.join();
  }

  private Schedule dailyFromSoon() {
    return Schedule.daily(
        member.call(() -> LocalTime.now(ZoneOffset.UTC)).withNano(0).plusSeconds(6),
        ZoneOffset.UTC);
  }

  private ScheduledJob schedule(String name, Schedule schedule, JobHandler handler) {
    return member.call(() ->
        member
            .store()
            .coordination()
            .schedule(name, schedule, handler, o -> o.catchUp(Duration.ofHours(1))));
  }

  private static String idOf(String name) {
    return JobKeys.id(false, "job:" + name, name);
  }

  private static Bytes recordOf(String name) {
    return JobKeys.record(RecipeKind.JOB.keys(idOf(name)), 0);
  }

  private static Optional<JobRecord> read(ReplicatedStore store, String name) {
    return store.kv().get(recordOf(name)).find().map(KeyValue::value).flatMap(JobRecord::decode);
  }
}
