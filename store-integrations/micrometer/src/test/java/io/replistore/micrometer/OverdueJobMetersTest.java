package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.Page;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OverdueJobMetersTest {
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
    new OverdueJobMeters(() -> admin, context, registry, Tags.empty()).bind();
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
    assertThat(registry.getMeters()).hasSize(1);
  }

  @Test
  void tooManyJobs_shareOneGauge() {
    IntStream.range(0, OverdueJobMeters.JOBS_MAX).forEach(i -> add("job" + i, 3_600));
    add("late", -3_600);
    assertThat(overdue("other")).isGreaterThanOrEqualTo(3_600);
    assertThat(registry.getMeters()).hasSize(OverdueJobMeters.JOBS_MAX + 1);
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
            next));
  }

  private double overdue(String job) {
    return registry.get("replistore.job.overdue").tag("name", job).gauge().value();
  }
}
