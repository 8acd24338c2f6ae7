package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.micrometer.ReplistoreMetrics;
import io.replistore.micrometer.internal.JobMeters;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** The dashboard and the alert rules use only job and partition meters that the starter has. */
class QueriedMetersTest {
  private static final Pattern SELECTOR =
      Pattern.compile("(replistore_(?:job|partitions)_\\w+)(\\{[^}]*}|)");
  private static final String SCRAPER_LABELS = ", exported_cluster, namespace";
  private static final Pattern MATCHER = Pattern.compile("(\\w+)!?=\"(\\w+)\"");
  private static final Pattern LABELS =
      Pattern.compile("(?:by \\(|\\$labels\\.|\\{\\{)(\\w+(?:, \\w+)*)");

  private final MeterRegistry registry = new SimpleMeterRegistry();

  @EnableScheduling
  static class Outbox {
    @Scheduled(fixedDelay = 60_000)
    @Scheduled(fixedDelay = 90_000)
    @OnPartitions(name = "outbox", count = 2)
    void drain(HeldPartition partition) {}
  }

  @Test
  void everyQuery_matchesTheMeters() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withBean(Outbox.class)
        .run(context -> {
          context
              .getBeansOfType(MeterBinder.class)
              .values()
              .forEach(meters -> meters.bindTo(registry));
          // ReplistoreJobOverdue joins these two by name.
          await()
              .untilAsserted(() ->
                  assertThat(names("replistore.job.overdue"))
                      .hasSize(3)
                      .containsAll(names("replistore.job.success.age")));
          queries("prometheus-alerts.yml", "- alert:").forEach(this::check);
          queries("grafana-dashboard.json", "\"expr\"").forEach(this::check);
        });
  }

  @Test
  void cancelledJob_hasNoMeterThatKeepsItsAlertsAlive() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withBean(Outbox.class)
        .run(context -> {
          context.getBean(JobMeters.class).bindTo(registry);
          assertThat(registry.find("replistore.job.success.age").meters()).hasSize(2);

          context
              .getBean(ScheduledTaskHolder.class)
              .getScheduledTasks()
              .forEach(task -> task.cancel(false));

          assertThat(registry.find("replistore.job.success.age").meters()).isEmpty();
        });
  }

  private List<String> names(String meter) {
    return registry.get(meter).gauges().stream()
        .filter(gauge -> gauge.value() >= 0)
        .map(gauge -> gauge.getId().getTag("name"))
        .toList();
  }

  private static List<String> queries(String resource, String separator) throws IOException {
    try (InputStream in = ReplistoreMetrics.class.getResourceAsStream(resource)) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\\", "");
      assertThat(text).containsPattern(SELECTOR);
      return List.of(text.split(separator, -1));
    }
  }

  private void check(String query) {
    for (Matcher selector = SELECTOR.matcher(query); selector.find(); ) {
      String name = selector.group(1);
      List<Meter.Id> ids =
          registry.getMeters().stream()
              .map(Meter::getId)
              .filter(id -> prometheusName(id).equals(name))
              .toList();
      assertThat(ids).as(name).isNotEmpty();
      LABELS
          .matcher(query.replace(SCRAPER_LABELS, ""))
          .results()
          .flatMap(list -> Stream.of(list.group(1).split(", ", -1)))
          .forEach(label -> assertThat(ids).as(label).allMatch(id -> id.getTag(label) != null));
      MATCHER
          .matcher(selector.group(2))
          .results()
          .forEach(
              tag -> assertThat(ids).map(id -> id.getTag(tag.group(1))).contains(tag.group(2)));
    }
  }

  private static String prometheusName(Meter.Id id) {
    return id.getName().replace('.', '_')
        + (id.getBaseUnit() == null ? "" : "_" + id.getBaseUnit())
        + (id.getType() == Meter.Type.COUNTER ? "_total" : "");
  }
}
