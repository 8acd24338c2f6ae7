package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Page;
import io.replistore.api.internal.job.JobFailures;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredJobMetersTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final List<JobSummary> jobs = new ArrayList<>();
  private long nanos;

  @BeforeEach
  void bind() {
    Admin admin =
        (Admin)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> new Page<>(jobs, Optional.empty()));
    var context = new BackgroundReading.Context(Runnable::run, () -> nanos, () -> true);
    new StoredJobMeters(() -> admin, context, registry, Tags.empty()).bind();
  }

  @Test
  void gauges_followTheRecords() {
    add("late", -3_600);
    add("moved", -3_600);
    add("moved", 3_600);
    assertThat(overdue("other")).isZero();
    assertThat(overdue("late")).isGreaterThanOrEqualTo(3_600);
    assertThat(overdue("moved")).isZero();

    jobs.clear();
    nanos += TimeUnit.MINUTES.toNanos(1);
    assertThat(overdue("other")).isZero();
    assertThat(registry.getMeters()).hasSize(3);
  }

  @Test
  void tooManyJobs_shareOneGauge() {
    IntStream.range(0, StoredJobMeters.JOBS_MAX).forEach(i -> add("job" + i, 3_600));
    add("late", -3_600);
    assertThat(overdue("other")).isGreaterThanOrEqualTo(3_600);
    assertThat(registry.getMeters()).hasSize(3 * (StoredJobMeters.JOBS_MAX + 1));
  }

  @ParameterizedTest
  @CsvSource({
    "MISSED, PT2H, PT1H, 1, 0, true",
    "MISSED, PT25H, PT1H, 0, 0, false",
    "FAILED, PT2H, PT3H, 0, 1, true",
    "FAILED, PT2H, PT1H, 0, 0, true",
    "FAILED, PT25H, PT26H, 0, 0, true",
    "INTERRUPTED, PT2H, PT3H, 0, 1, true",
    "INTERRUPTED, PT2H, PT1H, 0, 0, false"
  })
  void failure_countsUntilItIsRepaired(
      JobSummary.Outcome outcome,
      Duration age,
      Duration successAge,
      double missed,
      double failed,
      boolean isShown) {
    Instant now = Instant.now();
    var run =
        new JobSummary.Run(now.minus(age), 0, "a", Optional.empty(), Optional.empty(), outcome);
    jobs.add(
        new JobSummary(
            "id",
            "job",
            "scope",
            false,
            Optional.empty(),
            Optional.of(run),
            Optional.of(now.minus(successAge)),
            Optional.empty(),
            List.of()));

    assertThat(overdue("other")).isZero();
    assertThat(unrepaired("missed")).isEqualTo(missed);
    assertThat(unrepaired("failed")).isEqualTo(failed);
    assertThat(JobFailures.toShow(jobs.get(0), now).isPresent()).isEqualTo(isShown);

    jobs.clear();
    add("job", 60);
    nanos += TimeUnit.MINUTES.toNanos(1);
    assertThat(unrepaired("missed") + unrepaired("failed")).isZero();
  }

  private double unrepaired(String outcome) {
    return registry
        .get("replistore.job.unrepaired")
        .tags("name", "job", "outcome", outcome)
        .gauge()
        .value();
  }

  private void add(String name, long dueInSeconds) {
    Optional<Instant> next = Optional.of(Instant.now().plusSeconds(dueInSeconds));
    jobs.add(
        new JobSummary(
            "id" + jobs.size(),
            name,
            "scope",
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            next,
            List.of()));
  }

  private double overdue(String job) {
    return registry.get("replistore.job.overdue").tag("name", job).gauge().value();
  }
}
