package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

class LessorScaleTest {
  private static final int LEASES = 100_000;

  @Test
  void hundredThousandLeases_renewedAndThenExpired_inBoundedBatches() {
    LessorHarness h = LessorHarness.promoted();
    for (int i = 1; i <= LEASES; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    for (int round = 0; round < 4; round++) {
      h.advanceSeconds(3);
      for (int i = 1; i <= LEASES; i++) {
        h.lessor.renew(LeaseId.of(i));
      }
    }
    assertThat(h.expires).isEmpty();
    assertThat(h.ticker.total()).isLessThan(50);

    h.hold = true;
    h.advanceSeconds(10);
    assertThat(h.expires).hasSize(4);
    LeaseId served = h.grant(LEASES + 1L, Duration.ofSeconds(10));
    assertThat(h.lessor.renew(served)).isCompleted();
    h.applyAll();
    assertThat(h.table).containsOnlyKeys(served);
    assertThat(h.expires).hasSize(LEASES / 500);
  }

  @Test
  void hundredThousandLeases_appliedAtOnce_stackDoesNotGrow() {
    LessorHarness h = LessorHarness.promoted();
    for (int i = 1; i <= LEASES; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    h.advanceSeconds(10);
    assertThat(h.table).isEmpty();
    assertThat(h.ticker.scheduled()).isZero();
  }

  @Test
  void hundredThousandLeases_afterLeaderChange_expireAtTheRateLimit() {
    LessorHarness h = new LessorHarness();
    for (int i = 1; i <= LEASES; i++) {
      h.grant(i, Duration.ofSeconds(10));
    }
    h.promote(Duration.ZERO);
    h.advance(Duration.ofMillis(19_999));
    assertThat(h.endedAt).hasSize(LEASES / 2);
    h.advanceSeconds(10);
    assertThat(h.table).isEmpty();
  }

  /** Every deadline acknowledged to a thread is honored. */
  @Test
  void manyThreads_noLeaseExpiresBeforeItsAcknowledgedDeadline() throws InterruptedException {
    Shared shared = new Shared();
    CountDownLatch done = new CountDownLatch(3);
    for (int t = 0; t < 3; t++) {
      int first = t * 10_000;
      Thread thread =
          new Thread(() -> {
            try {
              shared.grantAndRenew(first);
            } catch (RuntimeException | Error e) {
              shared.failures.add(e);
            } finally {
              done.countDown();
            }
          });
      thread.start();
    }
    while (done.getCount() > 0) {
      shared.ticker.advance(Duration.ofMillis(7));
    }
    shared.ticker.advance(Duration.ofSeconds(60));
    assertThat(shared.failures).isEmpty();
    assertThat(shared.promises).isEmpty();
  }

  private static final class Shared implements LeaseProposals {
    private static final long TTL_MILLIS = 1_000;

    final ManualTicker ticker = new ManualTicker();
    final Lessor lessor = new Lessor(ticker, this, LessorOptions.DEFAULT);
    final Map<LeaseId, Long> promises = new ConcurrentHashMap<>();
    final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    Shared() {
      lessor.promote(none -> {}, Duration.ZERO, LessorHarness.CLOCK);
    }

    void grantAndRenew(int first) {
      List<LeaseId> mine = new ArrayList<>();
      for (int i = 1; i <= 5_000; i++) {
        LeaseId id = LeaseId.of(first + i);
        promises.put(id, promise());
        lessor.onGranted(LessorHarness.granted(id), TTL_MILLIS);
        mine.add(id);
        LeaseId renewed = mine.get(ThreadLocalRandom.current().nextInt(mine.size()));
        long promise = promise();
        CompletableFuture<Long> renewal = lessor.renew(renewed);
        if (renewal.isDone() && !renewal.isCompletedExceptionally()) {
          promises.computeIfPresent(renewed, (key, old) -> Math.max(old, promise));
        }
      }
    }

    private long promise() {
      return ticker.nanos() + TTL_MILLIS * 1_000_000;
    }

    @Override
    public CompletableFuture<?> propose(Command command) {
      List<GrantedLease> leases =
          command instanceof Command.LeaseExpire expire ? expire.leases() : List.of();
      for (GrantedLease lease : leases) {
        LeaseId id = lease.id();
        Long promise = promises.remove(id);
        if (promise == null || ticker.nanos() < promise) {
          failures.add(new AssertionError("lease " + id + " of " + promise));
        }
        lessor.onEnded(id);
      }
      return CompletableFuture.completedFuture(null);
    }
  }
}
