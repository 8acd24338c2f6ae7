package io.replistore.core.internal.recipes.job.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.schedule.Takeover.From;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How a new owner continues a schedule. Times are on 1 March 2026 in UTC, unless they name a day.
 */
class CadenceTest {
  private static final Predicate<ZonedDateTime> HOURLY = time -> time.getMinute() == 0;
  private static final Duration NONE = Duration.ZERO;
  private static final Duration HOUR = Duration.ofHours(1);

  private static Instant at(String time) {
    return Instant.parse((time.contains("T") ? "2026-" : "2026-03-01T") + time + ":00Z");
  }

  /** Ticks at each whole minute that {@code isTick} accepts. */
  private static Cadence cron(Predicate<ZonedDateTime> isTick, String zone, Duration catchUp) {
    Ticks ticks =
        time ->
            Stream.iterate(time.truncatedTo(ChronoUnit.MINUTES), minute -> minute.plusSeconds(60))
                .filter(
                    minute -> minute.isAfter(time) && isTick.test(minute.atZone(ZoneId.of(zone))))
                .findFirst()
                .orElseThrow();
    return new CronCadence(ticks, at("00:00"), catchUp);
  }

  /** The record of an hourly job whose run at 01:00 took 10 minutes. */
  private static JobRecord ran(Outcome outcome) {
    Instant end = outcome == Outcome.RUNNING ? null : at("01:10");
    return JobRecord.first(at("00:30"))
        .withLast(new LastRun(at("01:00"), at("01:00"), end, outcome, "a b"))
        .withNext(
            at(outcome == Outcome.INTERRUPTED ? "01:00" : "02:00"),
            end == null ? at("01:00") : end);
  }

  private static NextRun resume(Cadence cadence, JobRecord record, From from, String now) {
    return cadence.resume(
        new Takeover(record, from, at(now), false, true, Instant.EPOCH, NONE, at(now)));
  }

  private static int missed(NextRun plan) {
    return plan.missed() == null ? 0 : plan.missed().count();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # situation,                    last run,    released, now,         catchUp, due,         missed
          hand-over between ticks,        SUCCEEDED,   01:30,    01:31,       0,       02:00,       0
          hand-over across a tick,        SUCCEEDED,   01:59,    02:02,       0,       02:00,       0
          hand-over of a delayed tick,    SUCCEEDED,   02:40,    02:41,       0,       02:00,       0
          stopped for long,               SUCCEEDED,   01:59,    02:06,       0,       03:00,       1
          crash,                          SUCCEEDED,   ,         02:05,       0,       02:00,       0
          crash without a successor,      SUCCEEDED,   ,         02:06,       0,       03:00,       1
          crash with catchUp,             SUCCEEDED,   ,         02:30,       30,      02:00,       0
          too late for catchUp,           SUCCEEDED,   ,         02:31,       30,      03:00,       1
          outage or restore,              SUCCEEDED,   ,         09:20,       600,     09:00,       7
          outage of months,               SUCCEEDED,   ,         12-24T09:20, 30,      12-24T09:00, 100
          crash in a run,                 RUNNING,     ,         01:05,       0,       02:00,       1
          crash in a run with catchUp,    RUNNING,     ,         01:05,       30,      01:00,       0
          a later tick replaces it,       RUNNING,     ,         02:05,       600,     02:00,       1
          shutdown timeout,               INTERRUPTED, 01:10,    01:11,       0,       02:00,       1
          shutdown timeout with catchUp,  INTERRUPTED, 01:10,    01:11,       30,      01:00,       0
          failure,                        FAILED,      ,         01:11,       30,      02:00,       0
          timeout,                        TIMED_OUT,   01:10,    01:11,       30,      02:00,       0
          clock is behind,                SUCCEEDED,   01:10,    00:20,       30,      02:00,       0
          clock was far ahead,            SUCCEEDED,   01:10,    02-01T00:20, 30,      02-01T01:00, 0
          """)
  void cron_resumes(
      String situation,
      Outcome last,
      String released,
      String now,
      int catchUp,
      String due,
      int missed) {
    JobRecord record = released == null ? ran(last) : ran(last).released(at(released));
    Cadence cadence = cron(HOURLY, "UTC", Duration.ofMinutes(catchUp));

    NextRun plan = resume(cadence, record, From.RECORDING, now);

    assertThat(plan.due()).isEqualTo(at(due));
    assertThat(missed(plan)).isEqualTo(missed);
    JobRecord passedOn =
        record.adopted(2, 1, at(now)).withNext(plan.due(), at(now)).released(at(now));
    NextRun again = resume(cadence, passedOn, From.RECORDING, now);
    assertThat(again.due()).as("after a further hand-over").isEqualTo(at(due));
    assertThat(again.missed()).isNull();
  }

  /** The new owner's clock is behind that of the previous one, which ran the tick at 01:00. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # situation,                    released, seconds behind, due in seconds after 01:00
          hand-over,                      true,     60,             4
          crash after a checkpoint,       false,    60,             4
          hand-over to a clock far behind, true,    70,             -68
          """)
  void frequentCron_toleratesAMinuteOfSkewForARecordedTick(
      String situation, boolean isReleased, int secondsBehind, int dueSeconds) {
    Instant tick = at("01:00");
    Ticks ticks = time -> Instant.ofEpochSecond(time.getEpochSecond() / 4 * 4 + 4);
    JobRecord record =
        JobRecord.first(tick)
            .withLast(new LastRun(tick, tick, tick, Outcome.SUCCEEDED, "a b"))
            .withNext(tick.plusSeconds(4), tick);
    Instant now = tick.minusSeconds(secondsBehind);
    Takeover takeover =
        new Takeover(
            isReleased ? record.released(tick) : record,
            From.RECORDING,
            now,
            false,
            false,
            Instant.EPOCH,
            isReleased ? NONE : Duration.ofSeconds(10),
            now);

    assertThat(new CronCadence(ticks, now, NONE).resume(takeover).due())
        .isEqualTo(tick.plusSeconds(dueSeconds));
  }

  @Test
  void cron_crashedOwnerMayHaveStartedTheTick_missesIt() {
    Instant now = at("02:01");
    Takeover unsure =
        new Takeover(
            ran(Outcome.SUCCEEDED), From.RECORDING, now, false, false, Instant.EPOCH, NONE, now);

    assertThat(cron(HOURLY, "UTC", NONE).resume(unsure).due()).isEqualTo(at("03:00"));
  }

  @Test
  void cron_firstDeploymentOrOwnerWithoutRecords_catchesUpOnNothing() {
    Cadence cadence = cron(HOURLY, "UTC", HOUR);

    assertThat(resume(cadence, null, From.STARTUP, "05:01")).isEqualTo(NextRun.at(at("06:00")));
    assertThat(resume(cadence, ran(Outcome.RUNNING), From.UNRECORDED, "05:01"))
        .isEqualTo(NextRun.at(at("06:00")));
  }

  @Test
  void cron_changedSchedule_appliesFromTheHandOver() {
    Cadence halfPast = cron(time -> time.getMinute() == 30, "UTC", HOUR);
    JobRecord record = ran(Outcome.SUCCEEDED);

    assertThat(resume(halfPast, record.released(at("01:20")), From.RECORDING, "01:21").due())
        .isEqualTo(at("01:30"));
    assertThat(resume(halfPast, record.released(at("01:40")), From.RECORDING, "01:41").due())
        .isEqualTo(at("02:30"));
    assertThat(resume(halfPast, record, From.RECORDING, "01:41"))
        .isEqualTo(NextRun.at(at("02:30")));
  }

  @Test
  void cron_daylightSaving_followsSpringAcrossOwners() {
    Cadence nightly =
        cron(time -> time.toLocalTime().equals(LocalTime.of(2, 30)), "Europe/Berlin", HOUR);
    JobRecord spring =
        JobRecord.first(at("03-28T12:00"))
            .withNext(nightly.after(at("03-28T12:00")), at("03-28T12:00"));
    JobRecord autumn =
        JobRecord.first(at("10-25T00:31"))
            .withNext(nightly.after(at("10-25T00:30")), at("10-25T00:31"));

    assertThat(resume(nightly, spring, From.RECORDING, "03-29T02:00"))
        .isEqualTo(NextRun.at(at("03-30T00:30")));
    assertThat(nightly.after(at("10-24T12:00"))).isEqualTo(at("10-25T00:30"));
    assertThat(resume(nightly, autumn, From.RECORDING, "10-25T01:40").due())
        .isEqualTo(at("10-25T01:30"));
  }

  @Test
  void cron_late_keepsEachTickOnlyOfABacklog() {
    Cadence minutely = cron(time -> true, "UTC", NONE);
    NextRun plan = NextRun.at(at("01:00"));

    assertThat(minutely.onDue(plan.asBacklog(true), at("01:03")).due()).isEqualTo(at("01:00"));
    assertThat(minutely.onDue(plan, at("01:03")))
        .isEqualTo(
            NextRun.at(at("01:03"))
                .givingUp(new NextRun.Missed(3, List.of(at("01:00"), at("01:01"), at("01:02")))));
    assertThat(minutely.afterRun(at("01:00"), Duration.ofSeconds(59), at("01:03")))
        .isEqualTo(NextRun.at(at("01:01")).asBacklog(true));
    assertThat(missed(minutely.afterRun(at("01:00"), Duration.ofMinutes(3), at("01:03"))))
        .isEqualTo(3);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          # situation,               last run,  from,       fixedDelay, period, initial, now,         starts
          delay counts from the end, SUCCEEDED, RECORDING,  true,       60,     0,       01:30,       02:10
          rate counts from the due,  SUCCEEDED, RECORDING,  false,      60,     0,       01:30,       02:00
          shorter period,            SUCCEEDED, RECORDING,  true,       30,     0,       01:30,       01:40
          longer period,             SUCCEEDED, RECORDING,  true,       120,    0,       01:30,       03:10
          sole instance,             SUCCEEDED, STARTUP,    true,       60,     5,       01:30,       01:35
          warming up,                SUCCEEDED, RECORDING,  true,       60,     5,       02:09,       02:14
          warming up for too long,   SUCCEEDED, RECORDING,  true,       60,     5,       02:19,       02:20
          interrupted,               RUNNING,   RECORDING,  true,       60,     0,       01:20,       01:20
          sole and interrupted,      RUNNING,   STARTUP,    true,       60,     5,       01:20,       01:25
          no time to warm up,        RUNNING,   STARTUP,    true,       60,     60,      01:20,       01:00
          too late for catchUp,      RUNNING,   RECORDING,  true,       60,     0,       01:40,       02:00
          after 0.4.0,               SUCCEEDED, UNRECORDED, true,       60,     0,       05:00,       06:00
          clock was far ahead,       SUCCEEDED, RECORDING,  true,       60,     0,       02-01T00:00, 02-01T01:00
          """)
  void interval_resumes(
      String situation,
      Outcome last,
      From from,
      boolean isFixedDelay,
      int period,
      int initial,
      String now,
      String starts) {
    Cadence cadence =
        new IntervalCadence(
            Duration.ofMinutes(period),
            isFixedDelay,
            at(now),
            Duration.ofMinutes(initial),
            Duration.ofMinutes(30));

    assertThat(resume(cadence, ran(last), from, now).startAt()).isEqualTo(at(starts));
  }

  @Test
  void cron_longOutageOfAnIrregularSchedule_listsTheLatestTicks() {
    Cadence cadence =
        cron(
            HOURLY.and(time ->
                time.getHour() >= 9 && time.getHour() <= 17 && time.getDayOfWeek().getValue() <= 5),
            "UTC",
            NONE);

    NextRun plan = resume(cadence, ran(Outcome.SUCCEEDED), From.RECORDING, "12-24T09:20");

    List<Instant> ticks = plan.missed().dueTimes();
    assertThat(ticks)
        .endsWith(at("12-24T09:00"))
        .isEqualTo(Stream.iterate(ticks.get(0), cadence::after).limit(1_000).toList());
  }

  @Test
  void record_keepsItsStoredLayout() {
    JobRecord record = ran(Outcome.FAILED).adopted(7, 1, at("01:10")).released(at("01:10"));
    Bytes stored =
        Bytes.utf8(
            "1 0000000000000004 7 released 1772327400000 1772330400000 1772325000000 - 1 0;idle"
                + " 1772326800000 1772326800000 1772327400000 FAILED a b");

    assertThat(record.encode().utf8()).isEqualTo(stored.utf8());
    assertThat(JobRecord.decode(stored)).contains(record);
    assertThat(JobRecord.decode(Bytes.utf8("1 a b c d e f g"))).isEmpty();
  }

  @Test
  void interval_handedOverBeforeAnyOwnerWasObserved_countsFromTheLastRun() {
    Cadence hourly = new IntervalCadence(HOUR, true, at("01:19"), NONE, NONE);
    JobRecord record = ran(Outcome.SUCCEEDED).released(at("01:20"));

    assertThat(resume(hourly, record, From.STARTUP, "01:20").due()).isEqualTo(at("02:10"));
  }
}
