package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplistoreMetricsTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();

  @Test
  void bindTo_leader_measuresItsActivity() {
    try (TestCluster cluster =
        TestCluster.open(o -> o.config(c -> c.electionTimeout(Duration.ofSeconds(10))))) {
      TestMember leader = cluster.leader();
      ReplicatedStore store = leader.store();
      ReplistoreMetrics metrics = new ReplistoreMetrics(store, Tags.of("cluster", "orders"));
      metrics.bindTo(registry);

      store.kv().put("a", "1");
      assertThatThrownBy(() -> store.kv().put("a", "1", o -> o.lease(LeaseId.of(7))))
          .isInstanceOf(StoreException.class);
      store.leases().grant(Duration.ofMinutes(1));

      await().until(() -> requests("put", "success") == 1 && requests("put", "refused") == 1);
      await()
          .until(() -> registry.find("replistore.raft.log").tag("step", "commit").timer() != null);
      assertThat(registry.find("replistore.raft.leader").tag("cluster", "orders").gauge().value())
          .isEqualTo(1);
      await().until(() -> gauge("replistore.leases") == 1);
      assertThat(gauge("replistore.revision")).isEqualTo(2);
      assertThat(puts()).isEqualTo(1);
      await().until(() -> lags(leader.name()) == 2);
      assertThat(registry.get("replistore.raft.leader.changes").functionCounter().count())
          .isPositive();

      metrics.close();
      store.kv().put("a", "2");
      assertThat(requests("put", "success")).isEqualTo(1);
    }
  }

  @Test
  void backupAge_scheduledBackups_isThatOfTheNewest(@TempDir Path directory) {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1))) {
      ReplicatedStore store = cluster.leader().store();
      new ReplistoreMetrics(store).bindTo(registry);
      assertThat(gauge("replistore.backup.age")).isNaN();

      store.maintenance().scheduleBackups(new BackupFolder(directory), o -> o);

      await().until(() -> gauge("replistore.backup.age") >= 0);
      assertThat(gauge("replistore.backup.age")).isLessThan(Duration.ofDays(1).toSeconds());
      await()
          .until(() ->
              registry.get("replistore.backups").tag("result", "made").functionCounter().count()
                  == 1);
    }
  }

  @Test
  void alarm_noBackupHasEverSucceeded_isRaised(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    try (ReplicatedStore store = InMemoryStore.create()) {
      new ReplistoreMetrics(store).bindTo(registry);
      assertThat(alarm("no_backup")).isZero();

      store.maintenance().scheduleBackups(new BackupFolder(file), o -> o);

      await().until(() -> alarm("no_backup") == 1);
      assertThat(alarm("no_space")).isZero();
      assertThat(gauge("replistore.backup.age")).isNaN();
    }
  }

  @Test
  void healthy_fullStore_isZeroThoughItIsReady() {
    StoreLimits limits = StoreLimits.builder().quotaBytes(100).build();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.limits(limits))) {
      new ReplistoreMetrics(store).bindTo(registry);
      assertThat(gauge("replistore.healthy")).isEqualTo(1);

      assertThatThrownBy(() -> store.kv().put("a", "1".repeat(100)))
          .isInstanceOf(StoreException.class);

      await().until(() -> gauge("replistore.healthy") == 0);
      assertThat(gauge("replistore.ready")).isEqualTo(1);
    }
  }

  @Test
  void certificateRemaining_isThatOfTheFirstToExpire() {
    Instant now = Instant.now();
    List<CertificateStatus> certificates =
        List.of(
            new CertificateStatus("peer", false, "CN=a", now, now.plus(Duration.ofDays(9))),
            new CertificateStatus("peer", true, "CN=root", now, now.plus(Duration.ofDays(9))),
            new CertificateStatus("peer", true, "CN=sub", now, now.minus(Duration.ofDays(1))));
    try (ReplicatedStore real = InMemoryStore.create()) {
      Object monitoring =
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Monitoring.class},
              (proxy, method, arguments) ->
                  method.getName().equals("certificates")
                      ? certificates
                      : method.invoke(real.monitoring(), arguments));
      Object store =
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ReplicatedStore.class},
              (proxy, method, arguments) ->
                  method.getName().equals("monitoring")
                      ? monitoring
                      : method.invoke(real, arguments));
      new ReplistoreMetrics((ReplicatedStore) store).bindTo(registry);

      assertThat(remainingDays("peer", "own")).isBetween(8.0, 9.0);
      assertThat(remainingDays("peer", "ca")).isNegative();
      assertThat(remainingDays("gateway", "own")).isNaN();
    }
  }

  private double remainingDays(String use, String kind) {
    return registry
        .get("replistore.certificate.remaining")
        .tags("use", use, "kind", kind)
        .timeGauge()
        .value(TimeUnit.DAYS);
  }

  private double alarm(String name) {
    return registry.get("replistore.alarm").tag("alarm", name).gauge().value();
  }

  @Test
  void bindTo_closedStore_doesNotThrow() {
    try (TestCluster cluster = TestCluster.open(o -> o.size(1))) {
      new ReplistoreMetrics(cluster.leader().store()).bindTo(registry);
      cluster.leader().stop();

      assertThat(registry.getMeters())
          .isNotEmpty()
          .allSatisfy(meter -> meter.measure().forEach(m -> m.getValue()));
    }
  }

  /** Otherwise a dashboard shows the former leader beside the new one. */
  @Test
  void bindTo_closedStore_onlyCountersHaveValues() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("a", "1");
      new ReplistoreMetrics(store).bindTo(registry);
      assertThat(gauge("replistore.raft.leader")).isEqualTo(1);
    }

    await()
        .untilAsserted(() ->
            assertThat(registry.getMeters())
                .filteredOn(Gauge.class::isInstance)
                .isNotEmpty()
                .allSatisfy(meter -> assertThat(((Gauge) meter).value()).isNaN()));
    assertThat(puts()).isEqualTo(1);
  }

  private double puts() {
    return registry
        .get("replistore.changes.applied")
        .tag("operation", "put")
        .functionCounter()
        .count();
  }

  @Test
  void bindTo_storeInMemory_stillMeasuresAfterGarbageCollection() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      new ReplistoreMetrics(store).bindTo(registry);
      // This listener is called once, after the listener of the metrics.
      CountDownLatch reported = new CountDownLatch(1);
      store.cluster().addMembershipListener(members -> reported.countDown());
      await().until(() -> reported.getCount() == 0);
      WeakReference<Object> garbage = new WeakReference<>(new Object());
      await()
          .until(() -> {
            System.gc();
            return garbage.get() == null;
          });

      assertThat(gauge("replistore.revision")).isEqualTo(1);
      assertThat(registry.get("replistore.raft.entries.applied").functionCounter().count())
          .isNotNaN();
    }
  }

  @Test
  void bindTo_reopenedStore_showsTheNewOne() {
    try (ReplicatedStore first = InMemoryStore.create()) {
      new ReplistoreMetrics(first).bindTo(registry);
      assertThat(gauge("replistore.revision")).isEqualTo(1);
    }
    try (ReplicatedStore second = InMemoryStore.create()) {
      second.kv().put("a", "1");
      new ReplistoreMetrics(second).bindTo(registry);
      assertThat(gauge("replistore.revision")).isEqualTo(2);

      try (ReplicatedStore another = InMemoryStore.create()) {
        new ReplistoreMetrics(another, Tags.of("cluster", "carts")).bindTo(registry);
        assertThat(registry.find("replistore.revision").gauges())
            .extracting(Gauge::value)
            .containsExactlyInAnyOrder(1.0, 2.0);
      }
    }
  }

  private double gauge(String name) {
    return registry.get(name).gauge().value();
  }

  private int lags(String member) {
    return registry.find("replistore.raft.follower.lag").tag("member", member).gauges().size();
  }

  private long requests(String operation, String outcome) {
    Timer timer =
        registry
            .find("replistore.requests")
            .tags("operation", operation, "outcome", outcome)
            .timer();
    return timer == null ? 0 : timer.count();
  }
}
