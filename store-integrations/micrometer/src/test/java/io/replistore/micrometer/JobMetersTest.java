package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The meters of plain jobs. */
class JobMetersTest {
  private static final Schedule HOURLY = Schedule.every(Duration.ofHours(1));

  private final ReplicatedStore store = InMemoryStore.create();
  private final MeterRegistry registry = new SimpleMeterRegistry();

  @AfterEach
  void close() {
    store.close();
  }

  private static ScheduledJob schedule(ReplicatedStore scope, String name) {
    return scope.coordination().schedule(name, HOURLY, run -> {});
  }

  private List<String> scheduled() {
    return registry.find("replistore.job.success.age").meters().stream()
        .map(meter -> meter.getId().getTag("name"))
        .toList();
  }

  private double ran(String name) {
    return registry
        .get("replistore.job.runs")
        .tags("name", name, "outcome", "ran")
        .functionCounter()
        .count();
  }

  private double partitions(String name) {
    return registry.get("replistore.partitions." + name).tag("group", "job:drain").gauge().value();
  }

  @Test
  void jobs_beforeAndAfterBinding_haveTheMetersThatTheAlertsJoin() {
    schedule(store, "eu:settle");
    new ReplistoreMetrics(store, Tags.of("cluster", "orders")).bindTo(registry);
    store.coordination().schedule("drain", HOURLY, run -> {}, o -> o.partitions(3));

    await().until(() -> ran("eu_settle") == 1 && ran("drain") == 3);
    await().until(() -> partitions("owned") == 3 && partitions("unowned") == 0);
    assertThat(partitions("rejected")).isZero();
    assertThat(registry.get("replistore.partitions.owned").meters()).hasSize(1);
    Meter age = registry.get("replistore.job.success.age").tag("name", "eu_settle").meter();
    assertThat(age.measure().iterator().next().getValue()).isBetween(0.0, 3_600.0);
    await()
        .until(() -> {
          registry
              .get("replistore.job.overdue")
              .meters()
              .forEach(m -> m.measure().forEach(Measurement::getValue));
          return registry.find("replistore.job.overdue").tags(age.getId().getTags()).meter()
              != null;
        });
  }

  @Test
  void closedJob_hasNoMeters() {
    new ReplistoreMetrics(store).bindTo(registry);
    store.coordination().schedule("drain", HOURLY, run -> {}, o -> o.partitions(3)).close();

    await().until(() -> registry.find("replistore.partitions.unowned").meters().isEmpty());
    await().until(() -> scheduled().isEmpty());
    assertThat(registry.find("replistore.job.runs").meters()).isEmpty();
  }

  @Test
  void jobsOfOneName_shareMeters_untilTheLastIsClosed() {
    new ReplistoreMetrics(store).bindTo(registry);
    ScheduledJob first = schedule(store, "settle");
    await().until(() -> ran("settle") == 1);
    ScheduledJob second = store.coordination().openSession().schedule("settle", HOURLY, run -> {});

    first.close();
    assertThat(ran("settle")).isEqualTo(1);
    second.close();
    await().until(() -> scheduled().isEmpty());
  }

  @Test
  void namespace_hasOnlyItsOwnJobs() {
    new ReplistoreMetrics(store.namespace("a/").readOnly()).bindTo(registry);
    schedule(store, "root");
    schedule(store.namespace("a/"), "ours");
    schedule(store.namespace("b/"), "theirs");

    assertThat(scheduled()).containsExactly("ours");
  }

  @Test
  void closing_keepsTheMetersOfAStoreThatReplacedThem() {
    ReplistoreMetrics old = new ReplistoreMetrics(store);
    old.bindTo(registry);
    schedule(store, "settle");
    schedule(store, "removed");
    try (ReplicatedStore reopened = InMemoryStore.create()) {
      new ReplistoreMetrics(reopened).bindTo(registry);
      schedule(reopened, "settle");

      old.close();
      assertThat(scheduled()).containsExactly("settle");
    }
    await().until(() -> scheduled().isEmpty());
  }
}
