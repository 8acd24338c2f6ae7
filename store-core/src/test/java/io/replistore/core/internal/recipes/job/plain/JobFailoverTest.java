package io.replistore.core.internal.recipes.job.plain;

import static io.replistore.core.internal.recipes.job.plain.PlainJobFixture.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.JobSummary.FailedRuns;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.coordination.JobHandler;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A nightly job without {@code catchUp} loses its owner around the tick. */
class JobFailoverTest {
  private static final Duration TICK = Duration.ofHours(2);

  private final List<String> runs = new ArrayList<>();
  private TestStore test = TestStore.open();
  private int partitions;

  @AfterEach
  void close() {
    test.close();
  }

  private ReplicatedStore storeOf(String instance) {
    return test.instance(instance).store().namespace("/shop/");
  }

  private void schedule(String instance) {
    schedule(instance, run -> runs.add(instance));
  }

  private void schedule(String instance, JobHandler handler) {
    storeOf(instance).coordination().schedule("j", NIGHTLY, handler, o -> o.partitions(partitions));
    test.clock().advance(Duration.ofSeconds(1));
  }

  private void advanceTo(int secondsAfterTheTick) {
    test.clock().advance(TICK.plusSeconds(secondsAfterTheTick).minusNanos(test.clock().nanos()));
  }

  private List<Outcome> failures() {
    return storeOf("b").coordination().admin().jobs().items().getFirst().failures().stream()
        .map(FailedRuns::outcome)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"0, -5, b", "1, -5, b", "0, 5, a", "1, 5, a"})
  void ownerCrashes_theTickRunsOnce_S13_9(int count, int second, String runner) {
    partitions = count;
    schedule("a");
    schedule("b");
    advanceTo(second);

    test.instance("a").crash();
    advanceTo(600);

    assertThat(runs).containsExactly(runner);
    assertThat(failures()).isEmpty();
  }

  @Test
  void ownerCrashesInTheRun_theTickIsNotRepeated_S13_1() {
    schedule(
        "a",
        run -> {
          runs.add("a");
          test.instance("a").crash();
        });
    schedule("b");

    advanceTo(600);

    assertThat(runs).containsExactly("a");
    assertThat(failures()).containsExactly(Outcome.INTERRUPTED);
  }

  @ParameterizedTest
  @CsvSource({"290, 1", "310, 0"})
  void soleOwnerCrashes_theTickIsAtMostFiveMinutesLate(int restart, int count) {
    schedule("a");
    advanceTo(-5);
    test.instance("a").crash();
    advanceTo(restart);

    schedule("b");
    advanceTo(600);

    assertThat(runs).hasSize(count);
    assertThat(failures()).hasSize(1 - count);
  }

  @ParameterizedTest
  @CsvSource({"-70, 20, 1", "-5, 120, 0"})
  void soleOwnerWithALongSessionCrashes_aTickThatItMayHaveStartedIsMissed_S13_1(
      int crash, int restart, int count) {
    test.close();
    test = TestStore.open(o -> o.sessionTtl(Duration.ofSeconds(60)));
    schedule("a");
    advanceTo(crash);
    test.instance("a").crash();
    advanceTo(restart);

    schedule("b");
    advanceTo(600);

    assertThat(runs).hasSize(count);
    assertThat(failures()).hasSize(1 - count);
  }

  @Test
  void ownerIsDisconnectedBeforeTheTick_itsSuccessorRunsIt() {
    schedule("a");
    schedule("b");
    advanceTo(-5);

    test.instance("a").disconnect();
    advanceTo(600);

    assertThat(runs).containsExactly("b");
    assertThat(failures()).isEmpty();
  }

  @Test
  void failoverCoversTheTick_itRunsLate() {
    schedule("b");
    advanceTo(-1);

    test.failover(Duration.ofSeconds(3));
    advanceTo(1);
    assertThat(runs).isEmpty();
    advanceTo(3);

    assertThat(runs).containsExactly("b");
  }

  @Test
  void recordOfTheStartIsLost_theTickRunsOnce() {
    schedule("b");
    advanceTo(-1);

    test.loseNextWrite(KeyRange.all());
    advanceTo(600);

    assertThat(runs).containsExactly("b");
    assertThat(failures()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, -20, 60", "0, -5, 60", "0, -1, 2", "1, -1, 60", "1, -1, 2"})
  void outageCoversTheTick_theSameInstanceRunsItLate(int count, int from, int until) {
    partitions = count;
    schedule("b");
    advanceTo(from);

    test.loseQuorum();
    advanceTo(until);
    assertThat(runs).isEmpty();
    test.regainQuorum();
    advanceTo(600);

    assertThat(runs).containsExactly("b");
    assertThat(failures()).isEmpty();
  }
}
