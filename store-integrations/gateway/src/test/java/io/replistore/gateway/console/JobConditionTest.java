package io.replistore.gateway.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.admin.JobSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobConditionTest {
  @ParameterizedTest
  @CsvSource({
    "SUCCEEDED, PT59S, HEALTHY",
    "SUCCEEDED, PT61S, OVERDUE",
    "RUNNING, PT14M, HEALTHY",
    "RUNNING, PT16M, OVERDUE"
  })
  void runningJob_mayDelayItsNextRunForLonger(
      JobSummary.Outcome outcome, Duration late, JobCondition expected) {
    Instant next = Instant.parse("2026-01-01T12:00:00Z");
    var last =
        new JobSummary.Run(
            next.minusSeconds(60), 0, "a", Optional.empty(), Optional.empty(), outcome);
    var job =
        new JobSummary(
            "id",
            "job",
            "scope",
            false,
            Optional.of(last),
            Optional.empty(),
            Optional.empty(),
            Optional.of(next),
            List.of());

    assertThat(JobCondition.of(job, next.plus(late))).isEqualTo(expected);
  }
}
