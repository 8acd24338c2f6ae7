package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.simulator.Simulated;
import io.replistore.spring.internal.jobs.Jobs;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** What scheduled jobs owe after a downtime, a pause or a full store. */
@NeedsProcesses
@Simulated(seeds = 1)
class JobDowntimeTest extends ScheduledJobsFixture {
  @Test
  void fullStore_runsAndRecordsEachTickOnce() {
    var first = start("a", Leading.class, MINUTELY, "catch-up=1h");
    var second = start("b", Leading.class, MINUTELY, "catch-up=1h");
    assertThatThrownBy(() ->
            IntStream.range(0, 1_000).forEach(i -> store.kv().put("fill" + i, "x".repeat(1_000))))
        .isInstanceOf(NoSpaceException.class);
    fillCompletely();
    sleep(60);
    assertThat(instances()).containsExactly("a");
    first.close();
    fillCompletely();
    sleep(60);

    assertThat(instances()).containsExactly("a", "b");
    assertThat(summary().lastRun().orElseThrow().outcome()).isEqualTo(JobSummary.Outcome.SUCCEEDED);
    assertThat(summary().nextRun().orElseThrow()).isAfter(Instant.now());
    assertThat(second.getBean(Jobs.class).problems()).isEmpty();
  }

  @Test
  void fullStore_withoutAReserve_catchUpRepeatsNoTick() {
    part = withDecoratedRecipes(part);
    var first = start("a", Leading.class, MINUTELY, "catch-up=1h");
    start("b", Leading.class, MINUTELY, "catch-up=1h");
    sleep(60);
    store.kv().put("fill", "x".repeat(190_000));
    fillCompletely();
    sleep(60);
    first.close();
    fillCompletely();
    sleep(60);

    assertThat(instances()).containsExactly("a", "a", "b");
  }

  @Test
  void fullStore_withoutAReserve_afterAHandOver_repeatsNoTick() {
    part = withDecoratedRecipes(part);
    failIf(call -> calls.size() == 1);
    var first = start("a", Leading.class, MINUTELY);
    sleep(60);
    var second = start("b", Leading.class, MINUTELY);
    start("c", Leading.class, MINUTELY);
    Bytes record = part.kv().stream(KeyRange.prefix("/coordination/job/")).toList().get(0).key();
    first.close();
    sleep(1);
    // As if the store had already been full when b took over.
    JobRecord adopted = JobRecord.decode(part.kv().get(record).value()).orElseThrow();
    Instant then = adopted.updated();
    part.kv().put(record, adopted.adopted(1, 1, then).released(then).encode());
    store.kv().put("fill", "x".repeat(190_000));
    fillCompletely();
    sleep(60);
    second.close();
    fillCompletely();
    sleep(59);

    assertThat(instances()).containsExactly("a", "b", "c");
  }

  @Test
  void fullStore_withoutAReserve_keepsOpenFailuresAndReportsItUntilThereIsSpace() {
    part = withDecoratedRecipes(part);
    failIf(call -> calls.size() == 1);
    var first = start("a", Leading.class, MINUTELY);
    var second = start("b", Leading.class, MINUTELY);
    sleep(60);
    Instant failed = summary().lastFailure().orElseThrow().due();
    store.kv().put("fill", "x".repeat(190_000));
    fillCompletely();
    sleep(60);
    first.close();
    fillCompletely();
    sleep(60);

    assertThat(instances()).containsExactly("a", "a", "b");
    assertThat(summary().failures()).extracting(JobSummary.FailedRuns::first).contains(failed);
    assertThat(second.getBean(Jobs.class).problems())
        .singleElement()
        .asString()
        .contains("cannot record");
    store.kv().compact(store.kv().delete(KeyRange.prefix("fill")).revision());
    sleep(20);
    assertThat(second.getBean(Jobs.class).problems()).isEmpty();
  }

  private static ReplicatedStore withDecoratedRecipes(ReplicatedStore real) {
    Coordination recipes = real.coordination();
    Coordination decorated =
        Proxies.of(Coordination.class, recipes, (call, args) -> Proxies.call(recipes, call, args));
    return Proxies.of(
        ReplicatedStore.class,
        real,
        (call, args) ->
            call.getName().equals("coordination") ? decorated : Proxies.call(real, call, args));
  }

  private void fillCompletely() {
    assertThatThrownBy(() ->
            IntStream.range(0, 1_000).forEach(i -> store.kv().put("fill" + UUID.randomUUID(), "")))
        .isInstanceOf(NoSpaceException.class);
  }

  @Test
  void downtime_jobIgnoresItsDueTime_makesOneLateRun() {
    readsDueTime = false;
    for (String threads : List.of("threads=pool", "threads=virtual")) {
      start("a", Leading.class, MINUTELY).close();
      sleep(240);

      try (var context = start("a", Leading.class, MINUTELY, threads)) {
        assertThat(ranFailedSkippedMissed(context)).containsExactly(1, 0, 0, 3);
        assertThat(summary().lastFailure().orElseThrow().outcome())
            .isEqualTo(JobSummary.Outcome.MISSED);
        sleep(60);
        assertThat(ranFailedSkippedMissed(context)).containsExactly(2, 0, 0, 3);
      }
    }
  }

  @Test
  void downtime_partitionsMoveOnBeforeTheirLateRun_eachMakesOne() {
    readsDueTime = false;
    start("a", Partitioned.class, MINUTELY).close();
    sleep(180);
    work = call -> sleep(4);

    start("a", Partitioned.class, MINUTELY);
    start("b", Partitioned.class, MINUTELY);
    sleep(30);

    assertThat(calls).extracting(Call::partition).containsExactlyInAnyOrder(0, 1, 2, 3);
    assertThat(instances()).containsOnly("a", "b");
  }

  @Test
  void lateRunOutlastsItsPeriod_theOtherInheritedTicksStillRun() {
    start("a", Leading.class, MINUTELY).close();
    sleep(180);
    work = call -> sleep(calls.size() == 1 ? 70 : 0);

    var context = start("a", Leading.class, MINUTELY);
    sleep(75);

    assertThat(ranFailedSkippedMissed(context)).containsExactly(4, 0, 0, 0);
  }

  @Test
  void downtime_withCatchUp_keepsEachTick() {
    readsDueTime = false;
    start("a", Leading.class, MINUTELY, "catch-up=1h").close();
    sleep(240);

    assertThat(ranFailedSkippedMissed(start("a", Leading.class, MINUTELY, "catch-up=1h")))
        .containsExactly(4, 0, 0, 0);
  }

  @Test
  void disabledForADeployment_owesNothing_butALaterDowntimeCounts() {
    start("a", Leading.class, MINUTELY, "catch-up=1h").close();
    try (var disabled = start("a", Leading.class, "cron=-", "catch-up=1h")) {
      sleep(120);
    }

    try (var enabled = start("a", Leading.class, MINUTELY, "catch-up=1h")) {
      assertThat(ranFailedSkippedMissed(enabled)).containsOnly(0);
    }
    sleep(120);
    start("a", Leading.class, MINUTELY, "catch-up=1h");
    assertThat(calls).hasSize(2);
  }

  @Test
  void disabledOnAnotherInstance_downtimeOfTheOwnerCounts() {
    start("web", Leading.class, "cron=-");
    assertThat(part.kv().stream(KeyRange.prefix("/"))).isEmpty();
    start("worker", Leading.class, MINUTELY).close();
    sleep(120);

    start("worker", Leading.class, MINUTELY);

    assertThat(calls).hasSize(2);
  }

  @Test
  void startFailsAfterScheduling_isNoPause() {
    start("a", Leading.class, MINUTELY).close();
    assertThatThrownBy(() -> start("a", Leading.class, MINUTELY, "start=fails"))
        .hasMessage("no database");
    sleep(120);

    start("a", Leading.class, MINUTELY);

    assertThat(calls).hasSize(2);
  }

  private void pauseForTwoMinutes(ApplicationContext context) {
    context
        .getBean(ScheduledTaskHolder.class)
        .getScheduledTasks()
        .forEach(task -> task.cancel(false));
    sleep(120);
  }

  @Test
  void paused_isResumedOrHandedOver_owesNothing() {
    var first = start("a", Leading.class, MINUTELY, "catch-up=1h");
    var second = start("b", Leading.class, MINUTELY, "catch-up=1h");

    pauseForTwoMinutes(first);
    first
        .getBean(ScheduledAnnotationBeanPostProcessor.class)
        .postProcessAfterInitialization(first.getBean(Leading.class), "job");
    sleep(60);
    assertThat(ranFailedSkippedMissed(first)).containsExactly(1, 0, 0, 0);

    pauseForTwoMinutes(first);
    first.close();
    sleep(60);
    assertThat(ranFailedSkippedMissed(second)).containsExactly(1, 0, 5, 0);
  }
}
