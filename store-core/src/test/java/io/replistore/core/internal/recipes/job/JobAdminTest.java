package io.replistore.core.internal.recipes.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobAdminTest {
  private static final String ID = JobKeys.id(true, "a:b/\n", "Billing.settle");
  private static final RecipeKeys KEYS = RecipeKind.JOB.keys(ID);

  private final ReplicatedStore store = InMemoryStore.create();
  private final Admin admin = store.coordination().admin();

  @AfterEach
  void close() {
    store.close();
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }

  private static Failures missed(long... seconds) {
    return Failures.NONE.withMissed(
        LongStream.of(seconds).mapToObj(JobAdminTest::at).toList(), "a ,;");
  }

  private void put(int partition, long token, int count, Failures failures) {
    store
        .kv()
        .put(
            JobKeys.record(KEYS, partition),
            JobRecord.first(at(99))
                .adopted(token, count, at(99))
                .withSuccess(at(partition))
                .withFailures(failures)
                .encode());
  }

  @Test
  void jobs_ignoresRemovedPartitionsAndForeignKeys() {
    put(0, 2, 2, missed(10));
    put(1, 2, 2, missed(10, 20));
    put(2, 1, 3, missed(30));
    store.kv().put("/coordination/job/election:e:A.b/00000", "1 0 0 held 0 0 0 - 1 0;idle;x");
    store.kv().put(KEYS.key("rerun/x"), Bytes.empty());

    var failure =
        new JobSummary.Run(at(20), 1, "a ,;", Optional.empty(), Optional.empty(), Outcome.MISSED);
    assertThat(admin.jobs(o -> o).items())
        .containsExactly(
            new JobSummary(
                ID,
                "Billing.settle",
                "a:b/\n",
                true,
                Optional.empty(),
                Optional.of(failure),
                Optional.of(at(0)),
                Optional.of(at(99)),
                List.of(new JobSummary.FailedRuns(at(10), at(20), 2, Outcome.MISSED))));
  }

  @Test
  void jobs_laterFailureWasFollowedByASuccess_showsTheMissedTick() {
    JobRecord failed =
        JobRecord.first(at(0))
            .withFailures(
                missed(10).after(new LastRun(at(20), at(20), null, Outcome.INTERRUPTED, "a")));
    store.kv().put(JobKeys.record(KEYS, 0), failed.encode());
    assertThat(admin.jobs(o -> o).items().get(0).lastFailure().orElseThrow().due())
        .isEqualTo(at(20));
    store.kv().put(JobKeys.record(KEYS, 0), failed.withSuccess(at(30)).encode());
    assertThat(admin.jobs(o -> o).items().get(0).lastFailure().orElseThrow().due())
        .isEqualTo(at(10));
  }

  @Test
  void jobs_partitionHasNoRecord_showsNoSuccess() {
    put(0, 1, 2, Failures.NONE);

    assertThat(admin.jobs(o -> o).items().get(0).lastSuccess()).isEmpty();
  }

  @Test
  void rerun_acceptsEachFailedDueTimeOnce() {
    put(0, 1, 1, missed(10, 20, 30));

    assertThat(List.of(at(0), at(15), at(40), Instant.MIN, Instant.MAX))
        .noneMatch(due -> admin.rerun(ID, due));
    assertThat(admin.rerun("unknown", at(20))).isFalse();
    assertThat(admin.rerun(ID, at(20))).isTrue();
    assertThat(admin.rerun(ID, at(20))).isFalse();
    assertThat(admin.rerun(ID, at(10))).isTrue();
  }

  private List<String> series() {
    return admin.jobs(o -> o).items().get(0).failures().stream()
        .map(runs ->
            runs.first().getEpochSecond() + "-" + runs.last().getEpochSecond() + "x" + runs.count())
        .toList();
  }

  @Test
  void jobs_partitionsHaveFailedDifferently_showsEachSeriesOnceOldestFirst() {
    put(0, 1, 3, missed(10, 20, 30, 40));
    put(1, 1, 3, missed(30, 40, 50, 95));
    put(2, 1, 3, missed(20));

    assertThat(series()).containsExactly("10-50x5", "95-95x1");
  }

  @Test
  void rerun_series_requestsItsRunsOldestFirstAndOnce() {
    put(0, 1, 2, missed(10, 30, 50));
    put(1, 1, 2, missed(20, 30, 40));

    assertThat(admin.rerun(ID, at(15), Instant.MAX)).isEqualTo(4);
    assertThat(admin.rerun(ID, Instant.MIN, Instant.MAX)).isOne();

    assertThat(StoredJob.of(store.kv().stream(KEYS.all())).requests())
        .extracting(RerunRequest::due)
        .containsExactly(at(20), at(30), at(40), at(50), at(10));
    assertThatThrownBy(() -> admin.rerun(ID, at(20), at(10)))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void dismiss_hidesOnlyTheKnownFailuresOfItsRange() {
    put(0, 1, 1, missed(10, 20, 30, 40));

    assertThat(admin.dismiss(ID, at(15), at(30))).isTrue();
    assertThat(admin.dismiss(ID, at(15), at(30))).isFalse();
    assertThat(series()).containsExactly("10-40x2");
    assertThat(admin.rerun(ID, at(20))).isFalse();

    assertThat(admin.dismiss(ID, Instant.MIN, Instant.MAX)).isTrue();
    assertThat(admin.jobs(o -> o).items().get(0).lastFailure()).isEmpty();
    put(0, 1, 1, missed(10, 20, 30, 40, 50));
    assertThat(series()).containsExactly("50-50x1");
    assertThatThrownBy(() -> store.readOnly().coordination().admin().dismiss(ID, at(50), at(50)))
        .isInstanceOf(NotPermittedException.class);
  }

  @Test
  void failures_rerunOfALongSeriesFailsAgain_forgetsNoRun() {
    Failures failures = missed(LongStream.rangeClosed(1, 30).toArray());
    for (long second = 1; second <= 30; second++) {
      failures = failures.after(new LastRun(at(second), null, null, Outcome.FAILED, "b"));
    }
    put(0, 1, 1, failures);

    assertThat(series()).containsExactly("1-30x30");
  }

  /** Release 0.5.0 splits at semicolons, and compares the second field only with "running". */
  @Test
  void failures_withCrashes_keepTheLayoutOfEarlierReleases() {
    Failures crashed = Failures.NONE.withCrashes(2);

    assertThat(crashed.encode()).isEqualTo("0;idle,2");
    assertThat(Failures.decode(crashed.encode())).isEqualTo(crashed);
  }

  @Test
  void withoutAccess_hidesTheJobAndRejectsARerun() {
    put(0, 1, 1, missed(10));

    assertThat(store.coordination().admin(o -> o.readable(keys -> false)).jobs(o -> o).items())
        .isEmpty();
    assertThatThrownBy(
            () -> store.coordination().admin(o -> o.writable(keys -> false)).rerun(ID, at(10)))
        .isInstanceOf(NotPermittedException.class);
  }

  @Test
  void failures_successWithinASeries_splitsItAndKeepsTheStoredLayout() {
    Failures rest =
        missed(1, 2, 3, 4).after(new LastRun(at(3), null, null, Outcome.SUCCEEDED, "b"));

    assertThat(rest.encode())
        .isEqualTo("0;idle;1000,1000,2000,-,-,MISSED,a+%2C%3B;4000,1000,4000,-,-,MISSED,a+%2C%3B");
    assertThat(Failures.decode(rest.encode())).isEqualTo(rest);
  }

  @Test
  void failures_oneSeriesOnChangingInstances_staysListedWhole_S13_5() {
    Failures all = Failures.NONE;
    for (int tick = 1; tick <= 30; tick++) {
      all = all.after(new LastRun(at(tick), null, null, Outcome.FAILED, "instance " + tick / 3));
    }
    put(0, 1, 1, all);

    JobSummary job = admin.jobs(o -> o).items().get(0);

    assertThat(job.failures())
        .containsExactly(new JobSummary.FailedRuns(at(1), at(30), 30, Outcome.FAILED));
    assertThat(job.lastFailure().orElseThrow().instance()).isEqualTo("instance 10");
  }

  @Test
  void failures_irregular_keepsOnlyTheLatest() {
    Failures many = missed(LongStream.rangeClosed(1, 100).map(i -> i * i).toArray());

    assertThat(many.series()).hasSize(Failures.SERIES_MAX);
    assertThat(many.series().get(Failures.SERIES_MAX - 1).latest().due()).isEqualTo(at(10_000));
  }
}
