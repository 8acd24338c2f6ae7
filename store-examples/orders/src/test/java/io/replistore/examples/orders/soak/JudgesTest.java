package io.replistore.examples.orders.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The soak's judges find what they should. */
class JudgesTest {
  private static final Timeline.Span HOUR = new Timeline.Span(at(0), at(3_600));

  private final Verdict verdict = new Verdict();

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }

  @Test
  void ledger_findsLostAndRepeatedWork(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("ledger"),
            """
            1970-01-01T00:00:01Z shipped twice 1
            1970-01-01T00:00:09Z shipped twice 2
            1970-01-01T00:00:01Z shipped resent 3
            1970-01-01T00:00:02Z shipped resent 3
            1970-01-01T00:00:01Z shipped crashed 4
            1970-01-01T00:00:09Z shipped crashed 4
            1970-01-01T00:00:01Z shipped unknown 5
            1970-01-01T00:00:30Z settled 1970-01-01T00:00:30Z 6
            """);

    Ledger.read(file)
        .judge(
            Set.of("twice", "resent", "crashed", "lost"),
            new Timeline.Span(at(0), at(60)),
            at(9)::equals,
            verdict);

    assertThat(verdict.brokenRules())
        .containsExactly(
            "order: done twice",
            "order: lost",
            "order: sent again without a fault",
            "order: shipped, but never accepted",
            "tick: lost");
    assertThat(verdict.toString()).doesNotContain("crashed", "00:30Z");
  }

  @Test
  void alerts_mustFireForTheirCause_andEnd() {
    ExpectedAlerts alerts = new ExpectedAlerts();
    List.of("Right", "Silent", "Endless")
        .forEach(name -> alerts.forEvent(name, new Timeline.Span(at(0), at(10)), true));

    alerts.judge(
        Map.of(
            "Right",
            Set.of(at(20), at(900)),
            "Endless",
            Set.of(at(20), at(1_000)),
            "Other",
            Set.of(at(20))),
        verdict);

    assertThat(verdict.brokenRules())
        .containsExactly(
            "Endless fired without a cause", "Other fired without a cause", "Silent did not fire");
  }

  @Test
  void curve_mayGrowOnlyDuringItsWarmUp() {
    growingUntil(600).judge(HOUR, verdict);
    assertThat(verdict.brokenRules()).isEmpty();
    growingUntil(3_600).judge(HOUR, verdict);
    assertThat(verdict.brokenRules()).containsExactly("a resource does not level off");
  }

  private static Curve growingUntil(double end) {
    NavigableMap<Instant, Double> points = new TreeMap<>();
    IntStream.range(0, 3_600).forEach(second -> points.put(at(second), Math.min(second, end)));
    return new Curve("heap", points, Duration.ofMinutes(10), 1.3);
  }

  @ParameterizedTest
  @MethodSource("io.replistore.core.PlantedBug#all")
  void plantedBug_stillAppliesAndCompiles(PlantedBug bug, @TempDir Path classes)
      throws IOException {
    bug.compile(classes);

    assertThat(classes).isDirectoryRecursivelyContaining("glob:**.class");
  }
}
