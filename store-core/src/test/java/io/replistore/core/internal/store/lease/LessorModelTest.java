package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.NeedsManySeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random operations, compared with a map of deadlines. */
@NeedsManySeeds
class LessorModelTest {
  private static final long TICK_NANOS = LessorHarness.D.tick().toNanos();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 20_260_101})
  void appliedAtOnce_everyLeaseExpiresAtTheTickAfterItsDeadline(long seed) {
    new Run(seed, false).run(2_000);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 20_260_101})
  void delayedFailedAndLost_noLeaseExpiresBeforeItsAcknowledgedDeadline(long seed) {
    new Run(seed, true).run(1_000);
  }

  /** Add the seed of a failure here. */
  @Test
  void repeat() {
    new Run(7, true).run(500);
  }

  private static final class Run {
    private final long seed;
    private final Random random;
    private final boolean faults;
    private final LessorHarness h = new LessorHarness();
    // The expected expiry time of each lease.
    private final Map<LeaseId, Long> deadlines = new HashMap<>();
    // The deadline that was acknowledged to each lease's holder.
    private final Map<LeaseId, Long> promises = new HashMap<>();
    private int endsSeen;
    private int granted;

    Run(long seed, boolean faults) {
      this.seed = seed;
      this.random = new Random(seed);
      this.faults = faults;
    }

    void run(int steps) {
      promote();
      for (int i = 0; i < steps; i++) {
        step();
        checkEnds();
        checkReleases();
        checkRemaining();
      }
      heal();
      checkEnds();
      checkReleases();
      assertThat(h.table).as("seed %d", seed).isEmpty();
      assertThat(h.ticker.scheduled()).as("seed %d", seed).isZero();
    }

    private void step() {
      // An unbounded backlog would test only the backlog.
      h.hold = faults && h.heldCount() < 20 && random.nextInt(3) > 0;
      switch (random.nextInt(12)) {
        case 0, 1 -> grant();
        case 2, 3, 4 -> renew();
        case 5 -> revoke();
        case 6 -> changeLeader();
        case 7, 8 -> resolveHeld();
        default -> advance();
      }
    }

    private void grant() {
      long ttlMillis =
          1 + (random.nextInt(3) == 0 ? random.nextInt(2_000_000) : random.nextInt(20_000));
      LeaseId id = h.grant(++granted, ttlMillis);
      deadlines.put(id, nanos() + ttlMillis * 1_000_000);
      promises.put(id, nanos() + ttlMillis * 1_000_000);
    }

    private void renew() {
      LeaseId id = anyLease();
      LeaseState state = h.table.get(id);
      if (state == null) {
        return;
      }
      long fromNow = nanos() + state.ttlMillis() * 1_000_000;
      boolean over = nanos() >= deadlines.get(id);
      if (!over) {
        deadlines.put(id, fromNow);
      }
      CompletableFuture<Long> renewal = h.lessor.renew(id);
      renewal.thenAccept(ttl -> {
        assertThat(over).as("seed %d: %s had expired", seed, id).isFalse();
        deadlines.put(id, nanos() + ttl * 1_000_000);
        promises.merge(id, fromNow, Math::max);
      });
    }

    private void revoke() {
      LeaseId id = anyLease();
      deadlines.remove(id);
      promises.remove(id);
      h.end(id);
      endsSeen = h.endedAt.size();
    }

    /** The old leader's proposals are applied before the new leader is promoted, or never. */
    private void changeLeader() {
      if (random.nextInt(5) > 0) {
        return;
      }
      h.lessor.demote();
      while (h.heldCount() > 0) {
        resolveHeld();
      }
      advance();
      checkEnds();
      promote();
    }

    private void promote() {
      Duration extension = Duration.ofMillis(random.nextInt(3) * 500L);
      for (LeaseState state : h.table.values()) {
        long left = state.remainingMillis() > 0 ? state.remainingMillis() : state.ttlMillis();
        deadlines.put(state.lease().id(), nanos() + left * 1_000_000 + extension.toNanos());
      }
      h.promote(extension);
    }

    private void resolveHeld() {
      if (h.heldCount() == 0) {
        return;
      }
      switch (random.nextInt(4)) {
        case 0 -> h.failNext(new UnavailableException("expected by this test"));
        case 1 -> h.loseNext();
        default -> h.applyNext();
      }
    }

    private void advance() {
      h.advance(Duration.ofNanos((long) (Math.pow(random.nextDouble(), 6) * 400e9)));
    }

    private void heal() {
      h.hold = false;
      h.applyAll();
      h.advance(Duration.ofSeconds(2_100));
    }

    private void checkEnds() {
      List<Map.Entry<LeaseId, Duration>> ends = new ArrayList<>(h.endedAt.entrySet());
      for (Map.Entry<LeaseId, Duration> end : ends.subList(endsSeen, ends.size())) {
        long deadline = deadlines.remove(end.getKey());
        long at = end.getValue().toNanos();
        assertThat(at)
            .as("seed %d: acknowledged deadline of lease %s", seed, end.getKey())
            .isGreaterThanOrEqualTo(promises.remove(end.getKey()));
        assertThat(at).as("seed %d: lease %s", seed, end.getKey()).isGreaterThanOrEqualTo(deadline);
        if (!faults) {
          long tickAfter = ((deadline + TICK_NANOS - 1) / TICK_NANOS) * TICK_NANOS;
          assertThat(at).as("seed %d: lease %s", seed, end.getKey()).isEqualTo(tickAfter);
        }
      }
      endsSeen = ends.size();
    }

    /** A checkpoint leaves a long lease to the ticks, which {@link LessorClockTest} covers. */
    private void checkReleases() {
      for (LeaseId id : List.copyOf(h.table.keySet())) {
        if (h.lessor.remainingMillis(id).isEmpty()) {
          assertThat(h.scheduledUntil.get(id).toNanos())
              .as("seed %d: acknowledged deadline of lease %s", seed, id)
              .isGreaterThanOrEqualTo(promises.remove(id));
          h.table.remove(id);
          deadlines.remove(id);
        }
      }
    }

    private void checkRemaining() {
      LeaseId id = anyLease();
      Long deadline = deadlines.get(id);
      if (deadline != null && h.table.containsKey(id)) {
        long millis = (Math.max(0, deadline - nanos()) + 999_999) / 1_000_000;
        assertThat(h.lessor.remainingMillis(id)).as("seed %d", seed).hasValue(millis);
      }
    }

    private LeaseId anyLease() {
      return LeaseId.of(1 + random.nextInt(granted + 1));
    }

    private long nanos() {
      return h.clock.nanos();
    }
  }
}
