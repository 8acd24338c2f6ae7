package io.replistore.core.internal.recipes.job.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.admin.Problem;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.Session;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job whose number of partitions changes, or differs between its instances. */
class JobLayoutTest extends PlainJobFixture {
  @ParameterizedTest
  @CsvSource({"0, 4", "4, 0", "2, 4", "4, 2"})
  void partitionsChange_eachTickRunsInOneLayout_andFailuresCarryOver_S13_8(int before, int after) {
    ScheduledJob old = instance().schedule("j", MINUTELY, failing("a"), o -> o.partitions(before));
    clock.advance(Duration.ofSeconds(30));
    instance().schedule("j", MINUTELY, noting("b"), o -> o.partitions(after));
    clock.advance(Duration.ofSeconds(35));

    old.close();
    minutes(10);

    assertThat(runs).filteredOn("a1"::equals).hasSize(Math.max(1, before));
    assertThat(runs).filteredOn("b2"::equals).hasSize(Math.max(1, after));
    assertThat(runs).doesNotContain("b1", "a2");
    assertThat(admin.jobs().items()).hasSize(1);
    assertThat(admin.problems()).extracting(Problem::kind).containsOnly(Problem.Kind.JOB_FAILED);

    admin.rerun(summary().id(), Instant.ofEpochSecond(60));
    minutes(1);
    assertThat(runs).filteredOn("b1"::equals).hasSize(Math.max(1, after));
    assertThat(summary().failures()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 4", "4, 0", "2, 4"})
  void partitionsChange_duringAStop_theOwedTickRunsInEachPartition(int before, int after) {
    ScheduledJob old = instance().schedule("j", NIGHTLY, noting("a"), o -> o.partitions(before));
    minutes(119);
    old.close();
    minutes(2);

    instance().schedule("j", NIGHTLY, noting("b"), o -> o.partitions(after));
    minutes(1);

    assertThat(runs).containsOnly("b120").hasSize(Math.max(1, after));
  }

  @Test
  void partitionsWereRemovedOnAnEarlierRelease_theirStaleRecordsAreIgnored() {
    ScheduledJob a = instance().schedule("j", MINUTELY, noting("a"), CATCH_UP);
    minutes(1);
    JobRecord stale = JobRecord.first(Instant.EPOCH).adopted(1_000_000, 1, Instant.EPOCH);
    store.kv().put(JobKeys.record(RecipeKind.JOB.keys("group:job:j:j"), 0), stale.encode());
    minutes(1);
    a.close();

    instance().schedule("j", MINUTELY, noting("b"), CATCH_UP);
    minutes(1);

    assertThat(runs).containsExactly("a1", "a2", "b3");
  }

  @Test
  void partitionsDiffer_fromTheStart_oneLayoutRunsAndTheOtherShowsInHealth() {
    instance().schedule("j", MINUTELY, noting("a"));
    ScheduledJob other = instance().schedule("j", MINUTELY, noting("b"), o -> o.partitions(2));

    minutes(6);

    assertThat(runs).containsExactly("a1", "a2", "a3", "a4", "a5", "a6");
    assertThat(problems()).contains("with other partitions");
    other.close();
    minutes(1);
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneNameWithAndWithoutPartitions_haveCoexisted_bothContinueInAnyInstance(boolean stopsBoth) {
    // Release 0.8.0 ran both on one session, and so wrote their records in turns.
    JobRecord first =
        JobRecord.first(Instant.EPOCH).withNext(Instant.ofEpochSecond(60), Instant.EPOCH);
    for (int partition = 0; partition < 2; partition++) {
      putRecord("election:job:j:j", 0, first.released(Instant.EPOCH));
      putRecord("group:job:j:j", partition, first.adopted(1, 2, Instant.EPOCH));
    }
    ScheduledJob whole = instance().schedule("j", MINUTELY, noting("a"));
    ScheduledJob divided = instance().schedule("j", MINUTELY, noting("a"), o -> o.partitions(2));
    minutes(1);
    whole.close();
    minutes(1);
    if (stopsBoth) {
      divided.close();
      minutes(0);
    }

    instance().schedule("j", MINUTELY, noting("b"));
    minutes(1);

    assertThat(runs).contains("b2", "b3");
    assertThat(admin.jobs().items()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void twoNewLayouts_theirHoldsAlternate_oneRuns(int leaving) {
    Bytes blocker = RecipeKind.ELECTION.keys("job:j").key("blocker");
    store.kv().put(blocker, Bytes.utf8("blocker"));
    List<Session> members = List.of(instance(), instance());
    members.forEach(one -> one.schedule("j", MINUTELY, noting("a"), o -> o.partitions(2)));
    minutes(1);
    instance().schedule("j", MINUTELY, noting("b"));
    minutes(1);
    members.get(leaving).close();
    minutes(1);

    store.kv().delete(blocker);
    minutes(3);

    assertThat(runs).filteredOn(run -> run.endsWith("5")).containsExactly("a5", "a5");
  }

  @Test
  void partitionsChange_eachCrashedInAnotherTick_bothAreListed() {
    minutes(3);
    for (int partition = 0; partition < 2; partition++) {
      Instant due = Instant.ofEpochSecond(60 + 60 * partition);
      putRecord(
          "group:job:j:j",
          partition,
          JobRecord.first(due)
              .adopted(1, 2, due)
              .withLast(new LastRun(due, due, null, Outcome.RUNNING, "a"))
              .withNext(due.plusSeconds(60), due));
    }

    instance().schedule("j", MINUTELY, noting("b"));
    clock.advance(Duration.ofSeconds(10));
    admin.rerun(summary().id(), Instant.MIN, Instant.MAX);
    clock.advance(Duration.ofSeconds(30));

    assertThat(runs).contains("b1", "b2").doesNotHaveDuplicates();
  }

  @Test
  void partitionsChange_theirFailuresOverlap_noListedSeriesIsDisplaced_S13_5() {
    minutes(40);
    Instant now = Instant.ofEpochSecond(40 * 60);
    for (int partition = 0; partition < 3; partition++) {
      Failures failures = Failures.NONE;
      // Each of four outages has lasted longer for the later partitions.
      for (int first : List.of(1, 11, 21, 31)) {
        List<Instant> ticks =
            IntStream.range(first, first + 3 + partition)
                .mapToObj(minute -> Instant.ofEpochSecond(60L * minute))
                .toList();
        failures = failures.withMissed(ticks, "a");
      }
      JobRecord record = JobRecord.first(now).adopted(1, 3, now).withFailures(failures);
      putRecord("group:job:j:j", partition, record.withNext(now.plusSeconds(60), now));
    }
    List<JobSummary.FailedRuns> listed = summary().failures();

    instance().schedule("j", MINUTELY, noting("b"));
    minutes(1);

    assertThat(runs).containsExactly("b41");
    assertThat(summary().failures()).hasSize(4).isEqualTo(listed);
  }

  @ParameterizedTest
  @CsvSource({"0, 2", "2, 0", "2, 3"})
  void partitionsChange_rerunsWereRequested_theNewLayoutMakesThem(int before, int after) {
    ScheduledJob old = instance().schedule("j", MINUTELY, failing("a"), o -> o.partitions(before));
    minutes(2);
    old.close();
    minutes(0);
    String id = summary().id();
    assertThat(admin.rerun(id, Instant.MIN, Instant.MAX)).isEqualTo(2);
    if (before > 0) { // One partition has already made both reruns.
      Bytes key = JobKeys.record(RecipeKind.JOB.keys(id), 0);
      JobRecord record = JobRecord.decode(store.kv().get(key).value()).orElseThrow();
      long latest = store.kv().put("x", "").revision().value();
      putRecord(id, 0, record.withFailures(Failures.NONE.withRerun(latest, false)));
    }
    runs.clear();

    instance().schedule("j", MINUTELY, noting("b"), o -> o.partitions(after));
    clock.advance(Duration.ofSeconds(30));

    assertThat(runs).containsOnly("b1", "b2").hasSize(2 * Math.max(1, after));
    assertThat(summary().failures()).isEmpty();
  }
}
