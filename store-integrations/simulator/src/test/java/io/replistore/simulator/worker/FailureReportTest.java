package io.replistore.simulator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsProcesses;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureReportTest {
  @AfterEach
  void clear() {
    System.clearProperty("replistore.seed");
    System.clearProperty("replistore.faults");
    System.clearProperty("replistore.simulator.stuck");
  }

  private static Throwable failureOf(String method) {
    return catchThrowable(
        new Campaign(new Campaign.Test(Examples.id(method), Examples.class, method, 500, 2))::run);
  }

  @Test
  void run_race_namesTheSeedThatRepeatsIt() {
    String report = failureOf("lostUpdate").getMessage();
    String seed = report.split(" ", 3)[1];

    assertThat(report)
        .startsWith("seed " + seed + " failed at 0.")
        .contains(
            "./mvnw -pl 'store-integrations/simulator' -am test -Dtest='Examples#lostUpdate'",
            "-Dreplistore.seed=" + seed)
        .containsPattern("Timeline:\n +0.\\d+ s  both have ended");
    System.setProperty("replistore.seed", seed);
    assertThat(failureOf("lostUpdate")).hasMessage(report);
  }

  @Test
  @NeedsProcesses
  void run_seedDependsOnEarlierOnes_warns() {
    assertThat(failureOf("dependsOnEarlierSeeds"))
        .hasMessageContaining("Warning: this seed is not repeatable");
  }

  @Test
  @NeedsProcesses
  void run_oneFaultIsNeeded_dropsTheOthersAndNamesTheCommand() {
    System.setProperty("replistore.seed", "2");
    String report = failureOf("failsOnceKilled").getMessage();
    Matcher shrunk =
        Pattern.compile("With 1 of its \\d+ faults \\(KILL_ALL #(\\d+)\\), it (failed at \\S+ s)")
            .matcher(report);

    assertThat(shrunk.find()).as(report).isTrue();
    assertThat(report)
        .contains("-Dreplistore.seed=2 -Dreplistore.faults=" + shrunk.group(1) + "\n")
        .doesNotContain("the clock of", "Warning");

    System.setProperty("replistore.faults", shrunk.group(1));
    assertThat(failureOf("failsOnceKilled"))
        .hasMessageStartingWith("seed 2 " + shrunk.group(2))
        .hasMessageEndingWith(report.substring(report.indexOf("Timeline of that run") + 20));
  }

  @Test
  void excerpt_faultLongBeforeTheEnd_showsBoth() {
    List<String> timeline =
        IntStream.range(0, 100).mapToObj(i -> i == 10 ? "fault #1: PAUSE" : "event " + i).toList();

    assertThat(FailureReport.excerpt(timeline))
        .map(String::strip)
        .startsWith("... 8 more events", "event 8", "event 9", "fault #1: PAUSE")
        .containsSequence("event 15", "... 64 more events", "event 80")
        .endsWith("event 99");
  }

  @Test
  void new_faultsWithoutASeed_isRejected() {
    System.setProperty("replistore.faults", "3");

    assertThatThrownBy(() -> failureOf("deadlock"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("replistore.faults", "needs replistore.seed");
  }

  @Test
  @NeedsProcesses
  void run_holderIsPartitioned_showsAndCountsWhatTheApplicationSaw() {
    try (WorkerProcess worker = new WorkerProcess()) {
      Outcome outcome = worker.run(Examples.id("applicationEvents"), 1, 2);

      assertThat(outcome.failure()).isNull();
      assertThat(String.join("\n", outcome.timeline()))
          .contains(
              "claims the queue item of revision",
              "learns that its session is lost: UNCONFIRMED",
              "learns that it has lost the queue item",
              "gets IndeterminateException from KeyValueStore.put");
      assertThat(outcome.tally().toString())
          .matches(
              "0 random faults, [1-9] failovers, 1 lost sessions, 1 unknown outcomes,"
                  + " 0 late returns, 0 acquisitions, 1 queue claims");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"assertionInATask", "assertionInAFuture"})
  void run_assertionInAFutureThatIsNeverRead_failsTheSeed(String method) {
    assertThat(failureOf(method)).hasMessageContaining("expected: 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replistore.sead", "replistore.sed", "replistore.minute"})
  void new_misspeltProperty_isRejected(String property) {
    System.setProperty(property, "3");
    try {
      assertThatThrownBy(() -> failureOf("deadlock"))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContainingAll(property, "did you mean");
    } finally {
      System.clearProperty(property);
    }
  }

  @Test
  @NeedsProcesses
  void run_eachSeedLeaksIntoAStaticField_replacesTheWorkerInTime() {
    Campaign.Test test = new Campaign.Test(Examples.id("leak"), Examples.class, "leak", 8, 2);

    assertThatCode(new Campaign(test)::run).doesNotThrowAnyException();
  }

  @Test
  void run_deadlock_showsThePlace() {
    assertThat(failureOf("deadlock"))
        .hasMessageContaining("deadlock: all threads wait")
        .hasStackTraceContaining("Examples.deadlock(");
  }

  @Test
  void run_testNeverEnds_showsThePlace() {
    assertThat(failureOf("endless"))
        .hasMessageContaining("has not ended after 2 simulated minutes")
        .hasStackTraceContaining("Examples.endless(");
  }

  @Test
  void run_socket_showsThePlace() {
    assertThat(failureOf("socket"))
        .hasMessageContaining("cannot be simulated: thread \"main\" of process test opens a socket")
        .hasStackTraceContaining("Examples.socket(");
  }

  @Test
  void run_uncaughtException_failsTheSeed() {
    assertThat(failureOf("uncaught"))
        .hasMessageContaining("thread \"worker\" of process p threw")
        .hasRootCauseInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void run_failIsCalledInAnExecutor_reportsItsMessage() {
    assertThat(failureOf("failInExecutor")).hasRootCauseMessage("a violation");
  }

  @Test
  void run_waitsForARealThread_namesIt() {
    assertThat(failureOf("realThread"))
        .hasStackTraceContaining("thread \"static\", which is not simulated, was given work here");
  }

  @Test
  @NeedsProcesses
  void run_nativeWait_showsThePlaceInsteadOfHanging() {
    System.setProperty("replistore.simulator.stuck", "8");
    try (WorkerProcess worker = new WorkerProcess()) {
      Outcome outcome = worker.run(Examples.id("nativeWait"), 1, 2);

      assertThat(outcome.endsWorker()).isTrue();
      assertThat(outcome.failure())
          .hasMessageContaining("waiting in native code")
          .hasStackTraceContaining("Examples.nativeWait(");
    }
  }

  @Test
  void new_seedIsNotANumber_isRejected() {
    System.setProperty("replistore.seed", "4x");

    assertThatThrownBy(() -> failureOf("deadlock"))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContainingAll("replistore.seed", "4x");
  }
}
