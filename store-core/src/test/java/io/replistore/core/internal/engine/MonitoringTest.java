package io.replistore.core.internal.engine;

import static io.replistore.api.cluster.TimingListener.Operation.DELETE;
import static io.replistore.api.cluster.TimingListener.Operation.GET;
import static io.replistore.api.cluster.TimingListener.Operation.LEASE_GRANT;
import static io.replistore.api.cluster.TimingListener.Operation.LEASE_KEEP_ALIVE;
import static io.replistore.api.cluster.TimingListener.Operation.LEASE_REVOKE;
import static io.replistore.api.cluster.TimingListener.Operation.LEASE_TIME_TO_LIVE;
import static io.replistore.api.cluster.TimingListener.Operation.PUT;
import static io.replistore.api.cluster.TimingListener.Operation.RANGE;
import static io.replistore.api.cluster.TimingListener.Operation.TXN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class MonitoringTest {
  private final List<TimingListener.Operation> seen = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();

  private final TimingListener listener =
      new TimingListener() {
        @Override
        public void onRequest(Operation operation, Throwable failure, long nanos) {
          seen.add(operation);
          if (failure != null) {
            failures.add(failure);
          }
        }
      };

  @Test
  void onRequest_eachCall_isReportedOnce() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      Subscription listening = store.monitoring().addTimingListener(listener);
      store.kv().put("a", "1");
      store.async().kv().put("a", "2").join();
      store.kv().get("a");
      store.async().kv().get("a").join();
      store.kv().range(KeyRange.all());
      store.kv().delete("a");
      store.txn().then(Op.get("a")).commit();
      store.namespace("b/").txn().then(Op.put("a", "1")).commit();
      Lease lease = store.leases().grant(Duration.ofSeconds(1));
      store.leases().keepAlive(lease.id());
      store.leases().timeToLive(lease.id());
      store.leases().revoke(lease.id());
      listening.close();
      store.kv().get("a");

      assertThat(seen)
          .containsExactly(
              PUT,
              PUT,
              GET,
              GET,
              RANGE,
              DELETE,
              TXN,
              TXN,
              LEASE_GRANT,
              LEASE_KEEP_ALIVE,
              LEASE_TIME_TO_LIVE,
              LEASE_REVOKE);
      assertThat(failures).isEmpty();
    }
  }

  @Test
  void onRequest_rejectedWrite_reportsWhy() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store.monitoring().addTimingListener(listener);

      assertThatThrownBy(() -> store.kv().put("a", "1", o -> o.lease(LeaseId.of(7))))
          .isInstanceOf(StoreException.class);

      assertThat(failures).singleElement().isInstanceOf(LeaseNotFoundException.class);
    }
  }

  @Test
  void onRequest_failedFuture_reportsTheUnwrappedCause() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store.monitoring().addTimingListener(listener);

      assertThat(store.async().kv().get(Bytes.utf8("a"), o -> o.atRevision(Revision.of(99))))
          .isCompletedExceptionally();

      assertThat(failures).singleElement().isInstanceOf(StoreException.class);
    }
  }

  @Test
  void onRequest_listenerThatThrows_doesNotAffectRequests() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      store
          .monitoring()
          .addTimingListener(
              new TimingListener() {
                @Override
                public void onRequest(Operation operation, Throwable failure, long nanos) {
                  throw new IllegalStateException("on purpose");
                }
              });
      store.monitoring().addTimingListener(listener);

      store.kv().put("a", "1");

      assertThat(store.kv().get("a").utf8()).isEqualTo("1");
      assertThat(seen).containsExactly(PUT, GET);
    }
  }

  /** A listener built against other library versions throws errors, not exceptions. */
  @Test
  void listenerThatThrowsErrors_doesNotAffectRequests() {
    LatencyRecorder timings = new LatencyRecorder(new ManualTicker());
    timings.add(
        new TimingListener() {
          @Override
          public TimingListener onRequestBegun(Operation operation) {
            throw new NoSuchMethodError("on purpose");
          }

          @Override
          public void onRequest(Operation operation, Throwable failure, long nanos) {
            throw new NoSuchMethodError("on purpose");
          }

          @Override
          public void onLogStep(LogStep step, long nanos) {
            throw new NoSuchMethodError("on purpose");
          }
        });

    assertThat(timings.<String>measure(GET, () -> "answer")).isEqualTo("answer");
    assertThatCode(() -> timings.onLogStep(TimingListener.LogStep.APPLY, 1))
        .doesNotThrowAnyException();
  }

  @Test
  void onRequestBegun_listenerOfARequest_receivesOnlyItsCompletion() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      List<TimingListener> begun = new ArrayList<>();
      List<TimingListener> ended = new ArrayList<>();
      store
          .monitoring()
          .addTimingListener(
              new TimingListener() {
                @Override
                public TimingListener onRequestBegun(Operation operation) {
                  TimingListener one =
                      new TimingListener() {
                        @Override
                        public void onRequest(Operation operation, Throwable failure, long nanos) {
                          ended.add(this);
                        }
                      };
                  begun.add(one);
                  return one;
                }
              });

      store.kv().put("a", "1");
      store.kv().get("a");

      assertThat(begun).hasSize(2);
      assertThat(ended).isEqualTo(begun);
    }
  }

  @Test
  void putsAndDeletes_areCountedWhereTheyAreApplied() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      LeaseId lease = store.leases().grant(Duration.ofHours(1)).id();
      store.kv().put("a", "1");
      store.kv().put("b", "1");
      store.kv().put("c", "1", o -> o.lease(lease));
      assertThat(store.monitoring().puts()).isEqualTo(3);
      assertThat(store.monitoring().deletes()).isZero();

      store.kv().delete(KeyRange.prefix("a"));
      store.kv().delete("nothing");
      store.kv().delete(KeyRange.closedOpen("a", "c"), o -> o.withPrevious());
      assertThat(store.monitoring().deletes()).isEqualTo(3);

      store.leases().revoke(lease);
      assertThat(store.monitoring().deletes()).isEqualTo(4);
      assertThat(store.monitoring().puts()).isEqualTo(3);
    }
  }

  @Test
  void watchersBehind_blockedListener_isCounted() {
    CountDownLatch blocked = new CountDownLatch(1);
    try (ReplicatedStore store =
        InMemoryStore.create(
            o -> o.limits(o.limits().toBuilder().watcherBacklogEventsMax(1).build()))) {
      Monitoring monitoring = store.monitoring();
      store.watch().prefix("", signal -> awaitQuietly(blocked));
      store.leases().grant(Duration.ofHours(1));
      for (int i = 0; i < 10; i++) {
        store.kv().put("a", "1");
      }

      assertThat(monitoring.leases()).isEqualTo(1);
      assertThat(monitoring.watchersBehind()).isEqualTo(1);
      assertThat(monitoring.watcherLagMax()).isBetween(5L, 10L);
      blocked.countDown();
      await().until(() -> monitoring.watchersBehind() == 0);
      assertThat(monitoring.watcherLagMax()).isZero();
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
