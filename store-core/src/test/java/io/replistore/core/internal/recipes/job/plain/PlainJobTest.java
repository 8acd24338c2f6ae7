package io.replistore.core.internal.recipes.job.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.Backup;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs on a manual clock, which starts at midnight. Each session is an instance. */
class PlainJobTest extends PlainJobFixture {
  @Test
  void advance_runsEachTickOnceBeforeItReturns() {
    instance().schedule("settle", NIGHTLY, noting("a"));
    instance().schedule("settle", NIGHTLY, noting("b"));

    minutes(119);
    assertThat(runs).isEmpty();
    minutes(1 + 24 * 60);

    assertThat(runs).containsExactly("a120", "a1560");
    assertThat(summary().lastRun().orElseThrow().outcome()).isEqualTo(Outcome.SUCCEEDED);
    assertThat(summary().nextRun()).contains(Instant.parse("1970-01-03T02:00:00Z"));
  }

  @Test
  void advance_throwsTheHandlersFailedAssertion() {
    instance().schedule("j", MINUTELY, run -> assertThat(run.partition()).isOne());

    assertThatThrownBy(() -> minutes(1)).isInstanceOf(AssertionError.class);
  }

  @Test
  void handler_mayWaitForOtherRecipes() {
    JobHandler handler =
        run -> {
          try (HeldLock held = store.coordination().lock("l").lock(Duration.ofSeconds(1))) {
            store.async().kv().put("done", "yes").join();
          }
        };
    instance().schedule("j", MINUTELY, handler);

    minutes(1);

    assertThat(store.kv().get("done").exists()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void close_theNextOwnerContinuesTheSchedule(int partitions) {
    ScheduledJob a = instance().schedule("j", MINUTELY, noting("a"), o -> o.partitions(partitions));
    minutes(1);
    instance().schedule("j", MINUTELY, noting("b"), o -> o.partitions(partitions));
    minutes(1);

    a.close();
    minutes(2);

    assertThat(runs).containsExactly("a1", "a2", "b3", "b4");
    assertThat(summary().failures()).isEmpty();
  }

  @Test
  void close_intervalCountsFromTheLastRunOfAnyInstance() {
    Schedule hourly = Schedule.every(Duration.ofHours(1));
    ScheduledJob a = instance().schedule("j", hourly, noting("a"));
    instance().schedule("j", hourly, noting("b"));
    minutes(40);

    a.close();
    minutes(90);

    assertThat(runs).containsExactly("a0", "b60", "b120");
  }

  @Test
  void restart_ofASoleInstance_keepsTheInterval() {
    Schedule hourly = Schedule.every(Duration.ofHours(1));
    ScheduledJob a = instance().schedule("j", hourly, noting("a"));
    minutes(10);
    a.close();
    minutes(10);

    instance().schedule("j", hourly, noting("b"));
    minutes(50);

    assertThat(runs).containsExactly("a0", "b60");
  }

  @Test
  void close_fromTheHandler_recordsTheRunAndHandsOver() {
    AtomicReference<ScheduledJob> a = new AtomicReference<>();
    a.set(instance().schedule("j", MINUTELY, run -> a.get().close()));
    instance().schedule("j", MINUTELY, noting("b"));

    minutes(2);

    assertThat(runs).containsExactly("b2");
    assertThat(summary().failures()).isEmpty();
  }

  @Test
  void restart_withinFiveMinutes_keepsEachTickOfAJobThatReadsItsDueTime() {
    ScheduledJob a = instance().schedule("j", MINUTELY, noting("a"));
    minutes(1);
    a.close();
    minutes(3);

    instance().schedule("j", MINUTELY, noting("b"));
    minutes(1);

    assertThat(runs).containsExactly("a1", "b2", "b3", "b4", "b5");
  }

  @Test
  void restart_firstOwnerLeavesBeforeItsFirstWrite_losesNoTick_S13_4() {
    ScheduledJob a = instance().schedule("j", MINUTELY, noting("a"));
    minutes(1);
    a.close();
    minutes(2);
    Bytes silent = RecipeKind.ELECTION.keys("job:j").key("silent");
    store.kv().put(silent, Bytes.utf8("silent"));
    instance().schedule("j", MINUTELY, noting("b"));
    clock.advance(Duration.ofSeconds(1));

    store.kv().delete(silent);
    clock.advance(Duration.ofSeconds(1));

    assertThat(runs).containsExactly("a1", "b2", "b3");
  }

  @Test
  void outage_catchesUpOnTheLatestTickAndShowsTheOthersAsASeries() {
    Session a = instance();
    a.schedule("j", MINUTELY, noting("a"), CATCH_UP);
    minutes(1);
    a.close();
    minutes(10);

    instance().schedule("j", MINUTELY, noting("b"), CATCH_UP);
    clock.advance(Duration.ofSeconds(1));

    assertThat(runs).containsExactly("a1", "b11");
    JobSummary.FailedRuns missed =
        new JobSummary.FailedRuns(
            Instant.ofEpochSecond(120), Instant.ofEpochSecond(600), 9, Outcome.MISSED);
    assertThat(summary().failures()).containsExactly(missed);

    assertThat(admin.rerun(summary().id(), missed.first(), missed.last())).isEqualTo(9);
    clock.advance(Duration.ofSeconds(30));

    assertThat(runs).endsWith("b2", "b3", "b4", "b5", "b6", "b7", "b8", "b9", "b10").hasSize(11);
    assertThat(summary().failures()).isEmpty();
  }

  @Test
  void restore_soonAfterTheBackup_repeatsNoTick_S13_1(@TempDir Path directory) {
    ScheduledJob a = instance().schedule("j", MINUTELY, noting("a"));
    minutes(1);
    store.maintenance().backup(directory.resolve("backup"));
    minutes(2);
    a.close();

    Backup backup = Backup.open(directory.resolve("backup"));
    try (ReplicatedStore restored = InMemoryStore.restore(backup, o -> o, o -> o.ticker(clock))) {
      restored.coordination().schedule("j", MINUTELY, noting("b"));
      minutes(1);
    }

    assertThat(runs).containsExactly("a1", "a2", "a3", "b4");
  }

  @Test
  void schedule_badInput_isRejectedAndLeavesNoKey() {
    Coordination recipes = store.coordination();

    assertThatThrownBy(() -> recipes.schedule("", NIGHTLY, run -> {}))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(
            () -> recipes.schedule("j", Schedule.of(time -> time.plusSeconds(60)), run -> {}))
        .hasMessageContaining("use Schedule.every");
    assertThatThrownBy(() -> recipes.schedule("j", Schedule.of(time -> time), run -> {}))
        .hasMessageContaining("later than its argument");
    assertThatThrownBy(() -> recipes.schedule("j", NIGHTLY, run -> {}, o -> o.partitions(-1)))
        .hasMessageContaining("partitions");
    assertThatThrownBy(() -> Schedule.every(Duration.ZERO)).hasMessageContaining("interval");
    assertThatThrownBy(() -> store.readOnly().coordination().schedule("j", NIGHTLY, run -> {}))
        .isInstanceOf(NotPermittedException.class);
    assertThat(store.kv().range(KeyRange.all()).keyValues()).isEmpty();
  }

  @Test
  void schedule_nameOfAnOpenJob_isRejectedOnlyInItsNamespaceAndSession() {
    ScheduledJob first = store.namespace("/a/").coordination().schedule("j", MINUTELY, noting("a"));
    store.namespace("/b/").coordination().schedule("j", MINUTELY, noting("b"));
    Coordination again = store.namespace("/a/").coordination();
    Session own = instance();
    own.schedule("j", MINUTELY, noting("c"));

    assertThatThrownBy(() -> again.schedule("j", NIGHTLY, noting("x")))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> own.schedule("j", NIGHTLY, noting("x")))
        .isInstanceOf(InvalidArgumentException.class);
    minutes(1);
    first.close();
    again.schedule("j", MINUTELY, noting("d"));
    minutes(1);

    assertThat(runs).containsExactlyInAnyOrder("a1", "b1", "c1", "d2", "b2", "c2");
  }

  @Test
  void schedule_fromTheRunOfAJobThatItHasClosed_replacesThatJob() {
    AtomicReference<ScheduledJob> first = new AtomicReference<>();
    JobHandler replace =
        run -> {
          first.get().close();
          store.coordination().schedule("j", MINUTELY, noting("b"));
        };
    first.set(store.coordination().schedule("j", MINUTELY, replace));

    minutes(3);

    assertThat(runs).containsExactly("b2", "b3");
  }

  @Test
  void schedule_endsOrHasAnyName_worksInANamespace() {
    Instant only = Instant.ofEpochSecond(60);
    Coordination recipes = store.namespace("/shop/").coordination();
    recipes.schedule("a:b/c", Schedule.of(time -> time.isBefore(only) ? only : null), noting("a"));

    minutes(10);

    assertThat(runs).containsExactly("a1");
    assertThat(recipes.admin().jobs(o -> o).items())
        .extracting(JobSummary::nextRun)
        .containsExactly(Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "2026-03-28T12:00:00Z, 2026-03-29T01:30:00Z",
    "2026-10-24T12:00:00Z, 2026-10-25T00:30:00Z",
    "2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z"
  })
  void daily_daylightSavingTimeChanges_isDueOnce(Instant after, Instant due) {
    assertThat(Schedule.daily(LocalTime.of(2, 30), ZoneId.of("Europe/Berlin")).next(after))
        .contains(due);
  }

  @Test
  void withThreads_timeoutAndClose_interruptTheRun() throws InterruptedException {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    JobHandler hanging =
        run -> {
          events.add("started");
          try {
            new CountDownLatch(1).await();
          } finally {
            events.add("interrupted");
          }
        };
    Schedule daily = Schedule.every(Duration.ofDays(1));
    try (ReplicatedStore threaded = InMemoryStore.create()) {
      Coordination recipes = threaded.coordination();
      try (ScheduledJob job =
          recipes.schedule("a", daily, hanging, o -> o.runTimeout(Duration.ofMillis(500)))) {
        assertThat(List.of(events.take(), events.take())).containsExactly("started", "interrupted");
      }
      try (ScheduledJob job =
          recipes.schedule("b", daily, hanging, o -> o.drainTimeout(Duration.ZERO))) {
        assertThat(events.take()).isEqualTo("started");
      }

      assertThat(events).containsExactly("interrupted");
      assertThat(recipes.admin().jobs(o -> o).items())
          .extracting(job -> job.lastRun().orElseThrow().outcome())
          .containsExactly(Outcome.TIMED_OUT, Outcome.INTERRUPTED);
    }
  }
}
