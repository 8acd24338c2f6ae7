package io.replistore.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Problem;
import io.replistore.api.internal.ProblemRules;
import io.replistore.api.internal.SensitiveFields;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverviewTest {
  @ParameterizedTest
  @CsvSource({"PT0S, 20, true", "PT1H, 45, false"})
  void locks_areReadUntilTheTimeIsUp(Duration time, int listed, boolean isTruncated) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      for (int i = 0; i < 45; i++) {
        assertThat(store.coordination().lock("lock" + i).tryLock()).isPresent();
      }
      Map<String, Object> state = new HashMap<>();

      new Overview(store, state, time).addAll(List.of());

      assertThat((Map<?, ?>) state.get("locks")).hasSize(listed);
      assertThat(state.containsKey("truncated")).isEqualTo(isTruncated);
      assertThat(state).containsEntry("attention", List.of()); // has its own time limit
    }
  }

  @ParameterizedTest
  @CsvSource({"PT2M, 0", "PT1H, 1"})
  void runningJob_needsAttentionOnceItHangs(Duration late, int problems) {
    Instant next = Instant.now().minus(late);
    var run =
        new JobSummary.Run(
            next.minusSeconds(60),
            0,
            "a",
            Optional.empty(),
            Optional.empty(),
            JobSummary.Outcome.RUNNING);
    List<Problem> found = new ArrayList<>();
    new ProblemRules("", found::add)
        .job(
            new JobSummary(
                "id",
                "job",
                "scope",
                false,
                Optional.of(run),
                Optional.empty(),
                Optional.empty(),
                Optional.of(next),
                List.of()),
            Instant.now());

    assertThat(Attention.of(found)).hasSize(problems);
  }

  @Test
  void healthDetails_followShowValues_andAreNeverInTheOverview() {
    String text = "the disk is slow" + SensitiveFields.DETAILS + "/data";
    Problem slow =
        new Problem(Problem.Kind.UNCHECKED, Problem.Severity.WARNING, "", "SLOW_DISK", "", text);

    assertThat(Attention.json(slow, true)).containsEntry("description", text);
    assertThat(List.of(Attention.json(slow, false), Attention.of(List.of(slow)).get(0)))
        .allSatisfy(
            json -> assertThat(json.toString()).contains("is slow").doesNotContain("/data"));
  }

  @Test
  void attention_hasTheLimitOfNamespaces_butNotThatOfTheSearch() {
    List<Problem> found = new ArrayList<>();
    ProblemRules rules = new ProblemRules("", found::add);
    rules.unchecked(Problem.Severity.INFO, "keys", "limit");
    rules.unchecked(Problem.Severity.INFO, "namespaces", "limit");

    assertThat(Attention.of(found).toString()).contains("namespaces").doesNotContain("keys");
  }
}
