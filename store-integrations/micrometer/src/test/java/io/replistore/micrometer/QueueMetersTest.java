package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QueueMetersTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final ReplicatedStore store = InMemoryStore.create();
  private final Coordination recipes = store.coordination();
  private long nanos;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void queue_filledAndDrained_appearsReturnsToZeroAndDisappears() {
    bind();
    SharedQueue queue = recipes.queue("mail");
    queue.add("a");
    Claim claim = queue.consumer().poll().orElseThrow();
    readAfter(Duration.ZERO);
    assertThat(gauge("depth", "mail")).isOne();
    assertThat(gauge("claims", "mail")).isOne();

    claim.complete();
    readAfter(Duration.ofMinutes(1));
    assertThat(gauge("depth", "mail")).isZero();
    assertThat(gauge("oldest.age", "mail")).isZero();

    readAfter(QueueMeters.IDLE_MAX);
    assertThat(registry.scrape()).doesNotContain("mail");
  }

  @Test
  void tooManyQueues_namesThoseWithDeadLettersAndSumsTheRest() {
    bind();
    int queues = QueueMeters.QUEUES_MAX + 5;
    IntStream.range(0, queues).forEach(i -> recipes.queue("q" + i).add("a"));
    readAfter(Duration.ZERO);
    assertThat(gauge("depth", "other")).isEqualTo(5);

    recipes.delayQueue("last").deadLetters().add("a");
    readAfter(Duration.ofMinutes(1));
    assertThat(gauge("dead.letters", "last")).isOne();
    assertThat(gauge("depth", "other")).isEqualTo(6);

    IntStream.range(0, queues).forEach(i -> recipes.queue("q" + i).deadLetters().add("a"));
    readAfter(Duration.ofMinutes(1));
    assertThat(gauge("dead.letters", "other")).isEqualTo(6);
    assertThat(registry.getMeters()).hasSize(4 * (QueueMeters.QUEUES_MAX + 1));
  }

  @Test
  void bind_again_removesTheOldQueuesAndReadsNothing() {
    bind();
    recipes.queue("mail").add("a");
    readAfter(Duration.ZERO);
    bind();
    assertThat(registry.getMeters()).hasSize(4);
  }

  @Test
  void inMemory_reportsQueuesAndUnreadKeysUntilClosed() {
    recipes.queue("a\"\nb").add("a");
    store.kv().put("/config/limt", "1");
    try (var view = recipes.config("/config/", values -> values.integer("limit", 0));
        ReplistoreMetrics metrics = new ReplistoreMetrics(store)) {
      assertThat(view).isNotNull();
      metrics.bindTo(registry);
      await().until(() -> registry.scrape().contains("name=\"a\\\"\\nb\"} 1.0"));
      await().until(() -> registry.get("replistore.config.unread").gauge().value() == 1);
    }
    assertThat(gauge("depth", "other")).isNaN();
  }

  @Test
  void member_losesTheQuorum_reportsUnknown() {
    try (TestCluster cluster = TestCluster.open(o -> o.size(3))) {
      new ReplistoreMetrics(cluster.leader().store()).bindTo(registry);
      await().until(() -> gauge("dead.letters", "other") == 0);
      cluster.followers().forEach(TestMember::kill);
      await().until(() -> Double.isNaN(gauge("dead.letters", "other")));
    }
  }

  private void bind() {
    var context = new BackgroundReading.Context(Runnable::run, () -> nanos, () -> true);
    new QueueMeters(recipes::admin, context, registry, Tags.empty()).bind();
  }

  private void readAfter(Duration time) {
    nanos += time.toNanos();
    assertThat(gauge("depth", "other")).isNotNaN();
  }

  private double gauge(String meter, String queue) {
    return registry.get("replistore.queue." + meter).tag("name", queue).gauge().value();
  }
}
