package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The soak derives the right measurements from samples and logs. */
class MeasurementsTest {
  private final Verdict verdict = new Verdict();

  @Test
  void warnings_areCountedByKind() {
    String log =
        """
        1970-01-01T00:00:01.000Z  WARN 7 --- [orders] [   worker-1] i.r.Claim   : lost item 12 reason=a : b
        1970-01-01T00:00:02.000Z  WARN 7 --- [orders] [   worker-2] i.r.Claim   : lost item 3fa reason=c
        java.lang.IllegalStateException: WARN
        1970-01-01T00:00:03.000Z  INFO 7 --- [orders] [       main] i.r.Store   : started
        """;

    Warnings.report(
        LogLine.parse("a", log.lines().toList()), Instant.ofEpochSecond(1)::equals, verdict);

    assertThat(verdict.toString())
        .contains(
            "errors: 1",
            "2x, 1 outside faults: WARN Claim: lost item # (see a at 1970-01-01T00:00:02Z)");
  }

  @Test
  void space_countsAsReclaimed_onlyAfterACompactionForIt() {
    Volume volume = new Volume(192);
    var used = new TreeMap<>(Map.of(Instant.EPOCH, 80.0, Instant.ofEpochSecond(10), 50.0));
    String message = "compacted the oldest history because disk space was short";
    LogLine compaction = new LogLine("a", Instant.ofEpochSecond(5), "INFO", "Compactor", message);

    volume.judge(List.of(compaction), used, 54_000, verdict);
    volume.judge(List.of(), used, 4_500, verdict);
    assertThat(verdict.toString()).contains("up to 30 MiB", "not judged", "PASSED");
    volume.judge(List.of(), used, 54_000, verdict);
    assertThat(verdict.brokenRules()).containsExactly("no space was reclaimed");
  }

  @Test
  void counter_isSummedAcrossRestarts() {
    assertThat(Cost.increase(List.of(10.0, 50.0, 50.0, 5.0, 20.0))).isEqualTo(70);
  }

  @Test
  void nativeMemory_isSplitIntoUsedAndRetained() {
    String info = "Swapped out: 0K\nC-Heap outstanding allocations: 17408K, retained: 2048K\n";

    assertThat(CHeap.in(info)).contains(new CHeap(17, 2));
    assertThat(CHeap.in("Swapped out: 0K")).isEmpty();
  }

  @Test
  void heap_isWhatTheLastForcedCollectionLeft() {
    String log =
        """
        [5.1s][info][gc] GC(3) Pause Full (Diagnostic Command) 80M->25M(247M) 70.123ms
        [9.1s][info][gc] GC(4) Pause Full (Diagnostic Command) 170M->31M(247M) 95.456ms
        [9.9s][info][gc] GC(5) Pause Young (Allocation Failure) 99M->40M(247M) 4.000ms
        """;

    assertThat(FullCollection.lastIn(log)).contains(new FullCollection(31, 95));
    assertThat(FullCollection.lastIn("")).isEmpty();
  }
}
