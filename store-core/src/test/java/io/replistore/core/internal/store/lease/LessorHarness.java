package io.replistore.core.internal.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.command.Command.Remaining;
import io.replistore.core.time.CountingTicker;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A lessor with a lease table and a ticker that counts scheduled tasks. Proposals are applied at
 * once, applied on demand, or rejected.
 */
final class LessorHarness implements LeaseProposals {
  static final LessorOptions D = LessorOptions.DEFAULT;

  final ManualTicker clock = new ManualTicker();

  /** How stale a clock reading is, as if the thread was paused after taking it. */
  Duration lag = Duration.ZERO;

  final CountingTicker ticker =
      new CountingTicker(clock) {
        /** The origin of a ticker is arbitrary. */
        @Override
        public long nanos() {
          return super.nanos() - lag.toNanos() - 123_456_789_012L;
        }
      };
  static final ClockStart CLOCK = new ClockStart(1, new Schedule(0, 0, 0), Duration.ZERO);

  static final long GRANTED_INDEX = 42;

  final Lessor lessor;

  /** A row of the table: the full and the remaining TTL. */
  final Map<LeaseId, LeaseState> table = new LinkedHashMap<>();

  final Map<LeaseId, Duration> endedAt = new LinkedHashMap<>();

  /** The deadline on the replicated clock that each lease's last checkpoint has set. */
  final Map<LeaseId, Duration> scheduledUntil = new LinkedHashMap<>();

  final List<List<LeaseId>> expires = new ArrayList<>();
  final List<List<Remaining>> checkpoints = new ArrayList<>();

  /** Whether proposals wait for {@link #applyNext} or {@link #failNext}. */
  boolean hold;

  /** If set, proposals fail with this at once. */
  RuntimeException rejection;

  /** If set, the call to propose throws this. */
  RuntimeException thrown;

  private final ArrayDeque<Held> held = new ArrayDeque<>();

  private record Held(Runnable apply, CompletableFuture<Void> outcome) {}

  LessorHarness() {
    this(D);
  }

  LessorHarness(LessorOptions options) {
    lessor = new Lessor(ticker, this, options);
  }

  /** The default options, without checkpoints. */
  static LessorOptions withoutCheckpoints() {
    return new LessorOptions(
        D.tick(),
        D.expireIdsMax(),
        D.expireInFlightMax(),
        D.retryDelay(),
        D.proposalTimeout(),
        Duration.ofSeconds(Long.MAX_VALUE),
        Duration.ofSeconds(Long.MAX_VALUE),
        D.checkpointEntriesMax(),
        D.inheritedPerSecondMax(),
        D.waitingRenewalsMax(),
        D.clockInterval(),
        D.trackedMax());
  }

  static LessorHarness promoted() {
    LessorHarness harness = new LessorHarness();
    harness.promote(Duration.ZERO);
    return harness;
  }

  /** A promoted lessor without checkpoints, for tests of the other proposals. */
  static LessorHarness promotedWithoutCheckpoints() {
    LessorHarness harness = new LessorHarness(withoutCheckpoints());
    harness.promote(Duration.ZERO);
    return harness;
  }

  void promote(Duration extension) {
    lessor.promote(List.copyOf(table.values())::forEach, extension, CLOCK);
  }

  LeaseId grant(long id, Duration ttl) {
    return grant(id, ttl.toMillis());
  }

  LeaseId grant(long id, long ttlMillis) {
    LeaseId lease = LeaseId.of(id);
    table.put(lease, new LeaseState(granted(lease), ttlMillis, 0));
    lessor.onGranted(granted(lease), ttlMillis);
    return lease;
  }

  void end(LeaseId id) {
    if (table.remove(id) != null) {
      endedAt.put(id, now());
      lessor.onEnded(id);
    }
  }

  /** A grant of {@code id}. All grants here have the same log index. */
  static GrantedLease granted(LeaseId id) {
    return new GrantedLease(id, GRANTED_INDEX);
  }

  static Remaining remaining(LeaseId id, long remainingMillis) {
    return new Remaining(granted(id), remainingMillis);
  }

  void checkpointed(Remaining entry) {
    LeaseId id = entry.lease().id();
    LeaseState state = table.get(id);
    if (state != null) {
      table.put(id, new LeaseState(entry.lease(), state.ttlMillis(), entry.remainingMillis()));
      scheduledUntil.put(id, now().plusMillis(entry.remainingMillis()));
      lessor.onCheckpointed(id, entry.remainingMillis());
    }
  }

  Duration now() {
    return Duration.ofNanos(clock.nanos());
  }

  void advance(Duration duration) {
    clock.advance(duration);
  }

  void advanceSeconds(long seconds) {
    clock.advance(Duration.ofSeconds(seconds));
  }

  @Override
  public CompletableFuture<?> propose(Command command) {
    return command instanceof Command.LeaseExpire expire
        ? expire(expire.leases())
        : checkpoint(((Command.LeaseCheckpoint) command).entries());
  }

  private CompletableFuture<?> expire(List<GrantedLease> leases) {
    List<LeaseId> ids = leases.stream().map(GrantedLease::id).toList();
    assertThat(leases).extracting(GrantedLease::grantedIndex).containsOnly(GRANTED_INDEX);
    expires.add(List.copyOf(ids));
    return submit(() -> ids.forEach(this::end));
  }

  private CompletableFuture<?> checkpoint(List<Remaining> entries) {
    checkpoints.add(List.copyOf(entries));
    return submit(() -> entries.forEach(this::checkpointed));
  }

  private CompletableFuture<Void> submit(Runnable apply) {
    if (thrown != null) {
      throw thrown;
    }
    if (rejection != null) {
      return CompletableFuture.failedFuture(rejection);
    }
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    held.add(new Held(apply, outcome));
    if (!hold) {
      applyAll();
    }
    return outcome;
  }

  int heldCount() {
    return held.size();
  }

  void applyNext() {
    Held next = held.remove();
    next.apply.run();
    next.outcome.complete(null);
  }

  void applyAll() {
    while (!held.isEmpty()) {
      applyNext();
    }
  }

  void failNext(RuntimeException failure) {
    held.remove().outcome.completeExceptionally(failure);
  }

  /** Loses the outcome of the oldest proposal; it is not applied either. */
  void loseNext() {
    held.remove();
  }
}
