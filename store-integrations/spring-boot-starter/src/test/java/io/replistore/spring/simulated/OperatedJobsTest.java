package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.replistore.api.KeyRange;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.spring.internal.jobs.Jobs;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** An operator repeats failed runs of scheduled jobs, or releases their leadership. */
@NeedsProcesses
@Simulated(seeds = 1)
class OperatedJobsTest extends ScheduledJobsFixture {
  private boolean rerun(Instant due) {
    return part.coordination().admin().rerun(summary().id(), due);
  }

  private void assertRepaired() {
    assertThat(summary().lastFailure()).isEmpty();
    assertThat(part.kv().stream(KeyRange.prefix("/coordination/job/")))
        .noneMatch(key -> key.key().utf8().contains("/rerun/"));
  }

  @Test
  void rerun_afterAnOutage_repairsEachTickOnce() {
    start("a", Leading.class, MINUTELY).close();
    sleep(12 * 60);
    var context = start("b", Leading.class, MINUTELY);
    sleep(60);
    assertThat(status(context))
        .containsEntry("id", summary().id())
        .extractingByKey("lastFailure", MAP)
        .containsEntry("outcome", "MISSED");

    for (int i = 0; i < 12; i++) {
      assertThat(rerun(lastFailure())).isTrue();
      sleep(10);
    }
    sleep(10);

    assertThat(calls).hasSize(12 + 3).doesNotHaveDuplicates();
    assertRepaired();
  }

  @Test
  void rerun_requestedWithoutAnOwner_nextOwnersRunTheFailedPartitionsOncePerRequest() {
    failIf(call -> call.partition() > 0);
    var first = start("a", Partitioned.class, MINUTELY);
    sleep(50);
    first.close();
    Instant due = lastFailure();
    calls.clear();
    failIf(call -> call.partition() > 1);

    assertThat(rerun(due)).isTrue();
    assertThat(rerun(due)).isFalse();
    start("b", Partitioned.class, MINUTELY);
    start("c", Partitioned.class, MINUTELY);
    sleep(15);
    failIf(call -> false);
    assertThat(rerun(due)).isTrue();
    sleep(15);

    assertThat(calls).extracting(Call::partition).containsExactlyInAnyOrder(1, 2, 3, 2, 3);
    assertThat(calls).extracting(Call::due).containsOnly(due);
    assertThat(summary().lastRun().orElseThrow().outcome()).isEqualTo(JobSummary.Outcome.SUCCEEDED);
    assertThat(rerun(due)).isFalse();
    assertRepaired();
  }

  @Test
  void rerun_outlastsTicksWithAThreadPerRun_neitherOverlapsNorLosesThem() {
    failIf(call -> true);
    start("a", Leading.class, MINUTELY, "threads=virtual");
    sleep(50);
    Instant due = lastFailure();
    work = call -> sleep(call.due().equals(due) ? 140 : 0);

    rerun(due);
    sleep(130);
    assertThat(calls).hasSize(2);
    assertThat(rerun(due)).isFalse();
    sleep(30);

    assertThat(calls)
        .extracting(Call::due)
        .containsExactly(due, due, due.plusSeconds(60), due.plusSeconds(120));
    assertRepaired();
  }

  @Test
  void rerun_jobIsAlwaysDue_getsItsTurn() {
    failIf(call -> {
      sleep(1);
      return calls.size() == 1;
    });
    start("a", Leading.class, "delay=1ns");
    sleep(15);

    rerun(lastFailure());
    sleep(15);

    assertThat(calls).filteredOn(calls.get(0)::equals).hasSize(2);
    assertRepaired();
  }

  @Test
  void rerun_fixedDelay_keepsTheScheduleAcrossAHandOver() {
    failIf(call -> calls.size() == 1);
    var first = start("a", Leading.class, "delay=100s");
    start("b", Leading.class, "delay=100s");
    var next = summary().nextRun();

    rerun(lastFailure());
    sleep(15);
    first.close();
    sleep(5);

    assertThat(summary().nextRun()).isEqualTo(next);
    assertRepaired();
  }

  private void releaseLeadership() {
    Admin admin = part.coordination().admin();
    var leader = admin.lock(LockKind.ELECTION, "e").orElseThrow().holders().get(0);
    assertThat(admin.release(LockKind.ELECTION, "e", leader.token())).isTrue();
    sleep(2);
  }

  @Test
  void release_duringARunOrARerun_interruptsItAndLeavesItToTheOperator() {
    work = call -> untilInterrupted();
    var first = start("a", Leading.class, MINUTELY);
    start("b", Leading.class, MINUTELY);
    sleep(50);

    releaseLeadership();
    assertThat(ranFailedSkippedMissed(first)).containsExactly(0, 1, 0, 0);
    assertThat(summary().lastFailure().orElseThrow().outcome())
        .isEqualTo(JobSummary.Outcome.INTERRUPTED);
    assertThat(rerun(lastFailure())).isTrue();
    sleep(10);
    releaseLeadership();
    sleep(10);
    assertThat(instances()).containsExactly("a", "b");

    work = call -> {};
    assertThat(rerun(lastFailure())).isTrue();
    sleep(15);
    assertThat(instances()).containsExactly("a", "b", "a");
    assertRepaired();
  }

  @Test
  void release_runIgnoresItsInterrupt_isReportedAndNoCandidateUntilItReturns() {
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    work = call -> mayReturn.join();
    Jobs hung = start("a", Leading.class, MINUTELY).getBean(Jobs.class);
    start("b", Leading.class, MINUTELY);
    sleep(50);
    Admin admin = part.coordination().admin();

    releaseLeadership();
    sleep(15);
    assertThat(hung.problems()).hasSize(1);
    assertThat(admin.lock(LockKind.ELECTION, "e").orElseThrow().waiterCount()).isZero();

    mayReturn.complete(null);
    sleep(5);
    assertThat(hung.problems()).isEmpty();
    assertThat(admin.lock(LockKind.ELECTION, "e").orElseThrow().waiterCount()).isOne();
  }

  @Test
  void release_withCatchUp_nextLeaderRepeatsTheRun() {
    work = call -> untilInterrupted();
    start("a", Leading.class, MINUTELY, "catch-up=1h");
    start("b", Leading.class, MINUTELY, "catch-up=1h");
    sleep(50);
    work = call -> {};

    releaseLeadership();

    assertThat(calls).containsExactly(calls.get(0), new Call("b", 0, calls.get(0).due()));
    assertRepaired();
  }

  @Test
  void rerun_executorDiscardsIt_isSubmittedAgain() {
    failIf(call -> calls.size() == 1);
    var context = start("a", Asynchronous.class, MINUTELY);
    sleep(50);
    Instant due = lastFailure();
    context.getBean("taskExecutor", Executor.class).execute(() -> sleep(20));

    rerun(due);
    sleep(100);

    assertThat(calls).extracting(Call::due).containsExactly(due, due.plusSeconds(60), due);
    assertRepaired();
  }
}
