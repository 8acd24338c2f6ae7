package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.lease.Lease;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Queues and batches are bounded, and the error names the limit that was reached. */
class BoundsTest {
  private static final Duration TTL = Duration.ofSeconds(10);

  private final ManualTicker ticker = new ManualTicker();

  private ReplicatedStore open(UnaryOperator<StoreLimits.Builder> limits) {
    return InMemoryStore.create(
        o -> o.ticker(ticker).limits(limits.apply(o.limits().toBuilder()).build()));
  }

  private static CompletableFuture<?> readAt(ReplicatedStore store, long revision) {
    return store
        .async()
        .kv()
        .range(KeyRange.all(), o -> o.notOlderThan(Revision.of(revision)).timeout(TTL));
  }

  @Test
  void waitingReads_oneTooMany_isRejected() {
    try (ReplicatedStore store = open(o -> o.waitingReadsMax(2))) {
      CompletableFuture<?> first = readAt(store, 2);
      CompletableFuture<?> second = readAt(store, 3);
      assertThat(store.metrics().waitingReads()).isEqualTo(2);

      assertThatThrownBy(readAt(store, 3)::join)
          .cause()
          .isInstanceOfSatisfying(
              OverloadedException.class,
              e -> {
                assertThat(e.limit()).isEqualTo("waitingReadsMax");
                assertThat(e.maximum()).isEqualTo(2);
              });
      // A read that need not wait still succeeds, and a completed read frees a slot.
      assertThat(readAt(store, 1)).isCompleted();
      store.kv().put("a", "1");
      assertThat(first).isCompleted();
      CompletableFuture<?> third = readAt(store, 3);
      assertThat(third).isNotDone();
      store.kv().put("a", "2");
      assertThat(second).isCompleted();
      assertThat(third).isCompleted();
    }
  }

  @Test
  void watchers_oneTooMany_isRejected() {
    try (ReplicatedStore store = open(o -> o.watchersMax(1))) {
      Watcher first = store.watch().prefix("a", signal -> {});

      assertThatThrownBy(() -> store.watch().prefix("a", signal -> {}))
          .isInstanceOfSatisfying(
              OverloadedException.class, e -> assertThat(e.limit()).isEqualTo("watchersMax"));

      first.close();
      assertThat(store.watch().prefix("a", signal -> {}).isEnded()).isFalse();
    }
  }

  @Test
  void leases_expiringTogether_expireInBatches() {
    try (ReplicatedStore store = open(o -> o.leasesPerExpiryMax(2))) {
      for (int i = 0; i < 5; i++) {
        store.leases().grant(TTL);
      }
      // The remaining TTL is checkpointed at half the TTL; count from there.
      ticker.advance(TTL.dividedBy(2).plusMillis(100));
      long before = store.status().appliedIndex();

      ticker.advance(TTL);

      assertThat(store.leases().list().leases()).isEmpty();
      assertThat(store.status().appliedIndex()).isEqualTo(before + 3);
    }
  }

  @Test
  void timeToLive_ofALeaseWithTooManyKeys_isRejected() {
    try (ReplicatedStore store = open(o -> o.responseBytesMax(1000))) {
      Lease lease = store.leases().grant(TTL);
      for (int i = 0; i < 7; i++) {
        store.kv().put("k" + i, "", o -> o.lease(lease.id()));
      }
      assertThat(store.leases().timeToLive(lease.id()).keys()).hasSize(7);
      store.kv().put("k7", "", o -> o.lease(lease.id()));

      assertThatThrownBy(() -> store.leases().timeToLive(lease.id()))
          .isInstanceOf(ResponseTooLargeException.class);
      store.leases().revoke(lease.id());
    }
  }

  @Test
  @SuppressWarnings("NullAway")
  void limits_null_isRejected() {
    assertThatThrownBy(() -> InMemoryStore.create(o -> o.limits(null)))
        .isInstanceOf(NullPointerException.class);
  }
}
