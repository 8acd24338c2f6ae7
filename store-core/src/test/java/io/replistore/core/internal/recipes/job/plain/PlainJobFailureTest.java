package io.replistore.core.internal.recipes.job.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.NoSpaceException;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs whose runs fail or kill their instance, on a manual clock. */
class PlainJobFailureTest extends PlainJobFixture {
  @Test
  void dismiss_theFailureHasLeftTheRecord_aLaterSweepDeletesTheDismissal() {
    // Each pair of failed runs is a series, which displaces the oldest one.
    Schedule hourly = Schedule.of(time -> time.truncatedTo(ChronoUnit.HOURS).plusSeconds(3_600));
    JobHandler flaky = run -> (runs.size() % 3 < 2 ? failing("a") : noting("a")).run(run);
    instance().schedule("settle", hourly, flaky);
    minutes(61);
    assertThat(admin.dismiss(summary().id(), Instant.MIN, Instant.MAX)).isTrue();
    assertThat(dismissals()).isOne();

    clock.advance(Duration.ofDays(2));

    assertThat(dismissals()).isZero();
  }

  private long dismissals() {
    return store.kv().stream(KeyRange.prefix("/coordination/job/"))
        .filter(entry -> entry.keyUtf8().contains("/dismiss"))
        .count();
  }

  /** An instance that dies in the middle of its run. */
  private void startFatal(String name, Schedule schedule) {
    Session session = instance();
    session.schedule(
        "j",
        schedule,
        run -> {
          noting(name).run(run);
          session.close();
        },
        CATCH_UP);
  }

  @Test
  void crashDuringARun_isCaughtUpWithTheSameDueTime() {
    startFatal("a", NIGHTLY);
    instance().schedule("j", NIGHTLY, noting("b"), CATCH_UP);

    minutes(121);

    assertThat(runs).containsExactly("a120", "b120");
    assertThat(summary().failures()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void runKillsEachInstance_isLeftToTheOperatorAfterThreeAttempts(boolean isNightly) {
    Schedule schedule = isNightly ? NIGHTLY : Schedule.every(Duration.ofDays(1));
    String due = isNightly ? "120" : "0";
    List.of("a", "b", "c").forEach(name -> startFatal(name, schedule));
    instance().schedule("j", schedule, noting("d"), CATCH_UP);

    minutes(180);

    assertThat(runs).containsExactly("a" + due, "b" + due, "c" + due);
    JobSummary.Run failure = summary().lastFailure().orElseThrow();
    assertThat(failure.outcome()).isEqualTo(Outcome.INTERRUPTED);

    admin.rerun(summary().id(), failure.due());
    minutes(1);
    assertThat(runs).endsWith("d" + due);
    assertThat(summary().failures()).isEmpty();
  }

  @Test
  void oneOfSevenInstancesKeepsFailing_theJobMovesAndStays() {
    instance().schedule("j", MINUTELY, failing("a"));
    List.of("b", "c", "d", "e", "f", "g")
        .forEach(name -> instance().schedule("j", MINUTELY, noting(name)));

    minutes(3);
    assertThat(problems()).contains("\"j\"", "keeps failing", "the bank is down");
    minutes(60);

    assertThat(runs).startsWith("a1", "a2", "a3", "b4").endsWith("b63").hasSize(63);
    assertThat(problems()).isEmpty();
  }

  @Test
  void partitionedJobKeepsFailingOnOneInstance_thatInstanceStaysAwayLongerEachTime() {
    instance().schedule("j", MINUTELY, failing("a"), o -> o.partitions(4));
    instance().schedule("j", MINUTELY, noting("b"), o -> o.partitions(4));

    minutes(600);

    Map<String, Long> callsByTick =
        runs.stream()
            .collect(Collectors.groupingBy(run -> run.substring(1), Collectors.counting()));
    assertThat(callsByTick.entrySet())
        .hasSize(600)
        .filteredOn(tick -> tick.getValue() != 4)
        .isEmpty();
    assertThat(runs).filteredOn(run -> run.startsWith("a")).hasSizeLessThan(80);
  }

  @Test
  void onePartitionFailsEverywhere_noInstanceStepsBack() {
    JobHandler handler =
        run -> {
          if (run.partition() == 0) {
            throw new IOException("a poison message");
          }
        };
    instance().schedule("j", MINUTELY, handler, o -> o.partitions(4));
    instance().schedule("j", MINUTELY, handler, o -> o.partitions(4));
    minutes(1);
    var owners = store.coordination().partitions("job:j", 4).owners();

    minutes(30);

    assertThat(store.coordination().partitions("job:j", 4).owners()).isEqualTo(owners);
    assertThat(summary().failures()).singleElement().extracting("count").isEqualTo(31L);
  }

  @Test
  void jobFailsEverywhere_handOversBecomeRareAndHealthShowsIt() {
    Set<FencingToken> tenures = new HashSet<>();
    JobHandler handler =
        run -> {
          tenures.add(run.token());
          failing("").run(run);
        };
    Schedule often = Schedule.every(Duration.ofSeconds(5));
    List.of("a", "b", "c").forEach(name -> instance().schedule("j", often, handler));
    minutes(60);
    tenures.clear();

    minutes(60);

    assertThat(tenures).hasSizeBetween(2, 25);
    assertThat(problems()).contains("keeps failing");
  }

  @Test
  void scheduleThrowsAfterARun_showsInHealthAndAnotherInstanceContinues() {
    AtomicBoolean isBroken = new AtomicBoolean();
    Schedule broken =
        Schedule.of(time -> isBroken.getAndSet(false) ? time : MINUTELY.next(time).orElseThrow());
    ScheduledJob a = instance().schedule("j", broken, run -> isBroken.set(true));
    instance().schedule("j", MINUTELY, noting("b"));

    minutes(3);

    assertThat(runs).endsWith("b2", "b3");
    assertThat(problems()).contains("its schedule threw");
    a.close();
    assertThat(problems()).isEmpty();
  }

  @Test
  void partitionedJobFailsEverywhereForAWhile_allInstancesKeepTheirShares() {
    JobHandler handler =
        run -> {
          if (run.dueTime().getEpochSecond() / 60 <= 5) {
            throw new IOException("the database is down");
          }
        };
    instance().schedule("j", MINUTELY, handler, o -> o.partitions(4));
    instance().schedule("j", MINUTELY, handler, o -> o.partitions(4));
    minutes(1);
    var owners = store.coordination().partitions("job:j", 4).owners();

    minutes(4);
    assertThat(problems()).contains("the database is down");
    minutes(1);

    assertThat(problems()).isEmpty();
    assertThat(store.coordination().partitions("job:j", 4).owners()).isEqualTo(owners);
  }

  @ParameterizedTest
  @CsvSource({"6, 6", "0, 2"})
  void runKillsItsInstanceInEveryPartition_isGivenUpAfterTwoPartitions(int catchUp, int deaths) {
    for (int restart = 0; restart < 20; restart++) {
      Session session = instance();
      JobHandler fatal =
          run -> {
            runs.add("partition " + run.partition());
            session.close();
          };
      ScheduledJob job =
          session.schedule(
              "j", NIGHTLY, fatal, o -> o.catchUp(Duration.ofHours(catchUp)).partitions(16));
      minutes(restart == 0 ? 121 : 1);
      job.close();
    }

    assertThat(runs).hasSize(deaths).containsOnly("partition 0", "partition 1");
    assertThat(summary().failures()).isNotEmpty();
  }

  @Test
  void fullStore_failuresStayListedAndRepeatable_S13_5() {
    try (ReplicatedStore small =
        InMemoryStore.create(
            o -> o.ticker(clock).limits(o.limits().toBuilder().quotaBytes(100_000).build()))) {
      Admin operator = small.coordination().admin();
      ScheduledJob job = small.coordination().schedule("j", MINUTELY, failing("a"));
      minutes(1);
      for (int bytes : List.of(1_000, 0)) {
        assertThatThrownBy(() ->
                IntStream.range(0, 1_000)
                    .forEach(i -> small.kv().put("fill" + bytes + "/" + i, "x".repeat(bytes))))
            .isInstanceOf(NoSpaceException.class);
      }
      minutes(1);
      job.close();
      minutes(0);

      JobSummary listed = operator.jobs().items().get(0);
      assertThat(listed.failures()).singleElement().extracting("count").isEqualTo(2L);

      small.kv().compact(small.kv().delete(KeyRange.prefix("fill")).revision());
      small.coordination().schedule("j", MINUTELY, noting("b"));
      operator.rerun(listed.id(), Instant.MIN, Instant.MAX);
      clock.advance(Duration.ofSeconds(30));
      assertThat(runs).containsExactly("a1", "a2", "b1", "b2");
    }
  }
}
