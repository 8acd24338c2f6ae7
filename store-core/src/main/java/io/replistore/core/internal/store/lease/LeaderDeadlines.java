package io.replistore.core.internal.store.lease;

import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.lease.CheckpointQueue.Checkpoint;
import io.replistore.core.internal.store.lease.ExpiryQueue.Expiry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines of the tracked leases, and the ticks for the scheduled ones, during one period of
 * this member's leadership. This class decides what to propose and which renewals to complete, but
 * only returns these actions, so that the caller can run them without a lock. Not thread-safe;
 * guarded by {@link Lessor}.
 */
final class LeaderDeadlines {
  /**
   * A scheduled lease that is due this soon stays tracked too. So a crashed holder's session
   * expires on time, even behind a backlog of keys with a TTL.
   */
  private static final long SOON_MILLIS = 60_000;

  private final LessorOptions options;
  private final LeaseProposals proposals;
  private final long tickNanos;
  private final long extensionNanos;
  private final Map<LeaseId, LeaseEntry> leases = new HashMap<>();

  /** The intervals of the renewals that were announced. */
  private final Map<LeaseId, Long> expectedNanos = new HashMap<>();

  private final TimerWheel wheel;
  private final ExpiryQueue expiries;
  private final CheckpointQueue checkpoints;
  private final RenewalQueue renewals;
  private final TickPlanner ticks;

  // The newest time that was observed, which must not go back if two threads read the clock in one
  // order and get here in the other.
  private long nowNanos;

  LeaderDeadlines(
      LessorOptions options,
      LeaseProposals proposals,
      TickPlanner ticks,
      Duration extension,
      long nowNanos) {
    this.extensionNanos = Nanos.of(extension);
    this.options = options;
    this.proposals = proposals;
    this.ticks = ticks;
    this.nowNanos = nowNanos;
    tickNanos = Nanos.of(options.tick());
    wheel = new TimerWheel(nowNanos / tickNanos);
    expiries = new ExpiryQueue(options);
    checkpoints = new CheckpointQueue(options.checkpointEntriesMax());
    renewals = new RenewalQueue(options.checkpointEntriesMax());
  }

  /** The destination of the returned proposals. */
  LeaseProposals proposals() {
    return proposals;
  }

  void observe(long nanos) {
    nowNanos = Math.max(nowNanos, nanos);
  }

  /** Starts tracking an existing lease, with its remaining TTL plus the extension. */
  void inherit(LeaseState state) {
    // A checkpoint soon moves it to the clock, so that even a short leadership counts against the
    // TTL. That also migrates the leases of formats 1 to 4.
    add(entry(state), 0);
  }

  TickPlanner ticks() {
    return ticks;
  }

  /** See {@link Lessor#onScheduled}. */
  void scheduled(long startNanos, long ttlMillis, int count) {
    ticks.onScheduled(startNanos, ttlMillis, count, waitingNanos());
  }

  /** See {@link Lessor#onUnscheduled}. */
  void unscheduled(GrantedLease lease, long ttlMillis) {
    boolean isNew = !leases.containsKey(lease.id());
    if (isNew) {
      grant(lease, ttlMillis);
    }
    LeaseEntry entry = Objects.requireNonNull(leases.get(lease.id()));
    entry.isOnClock = false;
    // Unless this leadership proposed the renewal, an older checkpoint may follow in the log.
    entry.shortened |= isNew && !renewals.isInFlight(lease.id());
  }

  /** See {@link Lessor#renewScheduled}. */
  CompletableFuture<Void> renewScheduled(LeaseId id) {
    return renewals.add(id, nowNanos);
  }

  private LeaseEntry entry(LeaseState state) {
    boolean shortened = state.remainingMillis() > 0;
    long lengthMillis = shortened ? state.remainingMillis() : state.ttlMillis();
    long endNanos = Nanos.plus(nowNanos, Nanos.ofMillis(lengthMillis));
    LeaseEntry entry =
        new LeaseEntry(state.lease(), state.ttlMillis(), Nanos.plus(endNanos, extensionNanos));
    entry.shortened = shortened;
    entry.inherited = true;
    return entry;
  }

  /**
   * A lease was granted. Returns the renewals that wait for an earlier lease with the same id,
   * which no longer exists.
   */
  List<CompletableFuture<Long>> grant(GrantedLease lease, long ttlMillis) {
    List<CompletableFuture<Long>> waiting = end(lease.id());
    LeaseEntry entry =
        new LeaseEntry(lease, ttlMillis, Nanos.plus(nowNanos, Nanos.ofMillis(ttlMillis)));
    add(entry, halfNanos(entry));
    return waiting;
  }

  private void add(LeaseEntry entry, long checkpointDelayNanos) {
    leases.put(entry.id, entry);
    entry.quietSinceNanos = nowNanos;
    planCheckpoint(entry, checkpointDelayNanos);
    schedule(entry);
  }

  /** Half the TTL. A lease that is kept alive properly is renewed before then. */
  private static long halfNanos(LeaseEntry entry) {
    return Nanos.ofMillis(entry.ttlMillis) / 2;
  }

  /** The end of a lease was applied. Returns the renewals that wait for that lease. */
  List<CompletableFuture<Long>> end(LeaseId id) {
    LeaseEntry entry = leases.remove(id);
    if (entry == null) {
      return List.of();
    }
    entry.ended = true;
    wheel.cancel(entry);
    return entry.takeWaiting();
  }

  void checkpointed(LeaseId id, long remainingMillis) {
    LeaseEntry entry = leases.get(id);
    if (entry != null && remainingMillis > 0) {
      entry.shortened = true;
      entry.isOnClock = true;
    }
  }

  /** See {@link Lessor#renew}. */
  CompletableFuture<Long> renew(LeaseId id) {
    LeaseEntry entry = leases.get(id);
    if (entry == null) {
      return CompletableFuture.failedFuture(new LeaseNotFoundException(id));
    }
    if (entry.isOver(nowNanos)) {
      return entry.await(options.waitingRenewalsMax());
    }
    refresh(entry);
    if (!entry.shortened) {
      return CompletableFuture.completedFuture(entry.ttlMillis);
    }
    checkpoints.addReset(entry);
    return entry.await(options.waitingRenewalsMax());
  }

  void expectRenewals(LeaseId id, long intervalNanos) {
    expectedNanos.put(id, intervalNanos);
  }

  void expectNoRenewals(LeaseId id) {
    expectedNanos.remove(id);
  }

  /** See {@link Lessor.ExpectedRenewals#isSteady}. */
  boolean isSteady(LeaseId id) {
    LeaseEntry entry = leases.get(id);
    Long interval = expectedNanos.get(id);
    return entry != null
        && interval != null
        && !entry.shortened
        && !entry.isOver(nowNanos)
        && interval < entry.wakeNanos() - entry.quietSinceNanos;
  }

  /** See {@link Lessor.ExpectedRenewals#renewAt}. */
  void renewAt(LeaseId id, long nanos) {
    if (isSteady(id)) {
      refresh(Objects.requireNonNull(leases.get(id)), nanos);
    }
  }

  /** Until when no lease expires or needs a checkpoint, if the expected renewals arrive. */
  long idleUntilNanos() {
    for (LeaseId id : leases.keySet()) {
      if (!isSteady(id)) {
        return 0;
      }
    }
    return ticks.firstExpiryNanos();
  }

  /** See {@link Lessor#remainingMillis}. */
  OptionalLong remainingMillis(LeaseId id) {
    LeaseEntry entry = leases.get(id);
    return entry == null ? OptionalLong.empty() : OptionalLong.of(entry.remainingMillis(nowNanos));
  }

  /** When to call {@link #wake} next; {@link TimerWheel#NEVER} if nothing is scheduled. */
  long wakeNanos() {
    long tick = wheel.nextTick();
    long wheelNanos = tick > TimerWheel.NEVER / tickNanos ? TimerWheel.NEVER : tick * tickNanos;
    return Math.min(wheelNanos, proposalsDueNanos());
  }

  /** When the next expiry or tick is proposed, apart from those of the tracked leases. */
  long proposalsDueNanos() {
    return Math.min(expiries.wakeNanos(), ticks.wakeNanos());
  }

  /** Handles everything that is due. Returns the actions that complete waiting renewals. */
  List<Runnable> wake() {
    List<Runnable> responses = new ArrayList<>();
    long tick = nowNanos / tickNanos;
    for (TimerWheel.Node node = wheel.poll(tick); node != null; node = wheel.poll(tick)) {
      if (node instanceof LeaseEntry entry) {
        wake(entry);
      } else if (node instanceof LeaseProposal proposal) {
        responses.addAll(
            settle(
                proposal,
                new IndeterminateException(
                    "the lease proposal timed out; its outcome is unknown")));
      }
    }
    return responses;
  }

  private void wake(LeaseEntry entry) {
    if (entry.isOver(nowNanos)) {
      expiries.add(entry);
      return;
    }
    if (entry.checkpointNanos <= nowNanos) {
      checkpoints.addDue(entry);
      // In case this checkpoint fails, another follows after twice the time.
      planCheckpoint(entry, nowNanos - entry.quietSinceNanos);
    }
    schedule(entry);
  }

  /** The next proposal; null if there is none or too many are in flight. */
  @Nullable LeaseProposal nextProposal() {
    LeaseProposal next = checkpoints.next(nowNanos);
    if (next == null) {
      next = renewals.next(leases.size() < options.trackedMax(), this::dueNanos);
    }
    if (next == null) {
      next = expiries.next(nowNanos);
    }
    if (next == null) {
      next = ticks.next(nowNanos, waitingNanos());
    }
    if (next != null) {
      scheduleAfter(next, options.proposalTimeout());
    }
    return next;
  }

  private long dueNanos() {
    return ticks.dueNanos(nowNanos, waitingNanos());
  }

  private long waitingNanos() {
    return Math.min(renewals.waitingNanos(), checkpoints.waitingNanos());
  }

  /** Records the outcome of a proposal. Returns the actions that complete waiting renewals. */
  List<Runnable> settle(LeaseProposal proposal, @Nullable Throwable failure) {
    if (proposal.settled) {
      return List.of();
    }
    proposal.settled = true;
    wheel.cancel(proposal);
    if (proposal instanceof Checkpoint checkpoint) {
      checkpoints.settle();
      if (failure == null) {
        checkpoint.scheduled.forEach(this::release);
      }
      return settleResets(checkpoint.resets, failure);
    }
    if (proposal instanceof Expiry expiry) {
      expiries.settle();
      proposeAgain(expiry.entries);
    } else if (proposal.command() instanceof Command.LeaseRenew) {
      return renewals.settle(failure);
    } else {
      ticks.settle(nowNanos, failure == null);
    }
    return List.of();
  }

  /** Leaves a lease to the replicated clock, unless a renewal has followed the checkpoint. */
  private void release(LeaseEntry entry) {
    if (entry.ended || entry.resetPending || !entry.isOnClock) {
      return;
    }
    entry.checkpointNanos = TimerWheel.NEVER;
    entry.checkpointDue = false;
    if (entry.remainingMillis(nowNanos) > SOON_MILLIS) {
      end(entry.id);
    }
  }

  /** Schedules a retry for leases that still exist although their expiry was proposed. */
  private void proposeAgain(List<LeaseEntry> entries) {
    for (LeaseEntry entry : entries) {
      if (!entry.ended) {
        scheduleAfter(entry, options.retryDelay());
      }
    }
  }

  private List<Runnable> settleResets(List<LeaseEntry> entries, @Nullable Throwable failure) {
    List<Runnable> responses = new ArrayList<>();
    for (LeaseEntry entry : entries) {
      entry.resetPending = false;
      if (failure != null) {
        entry.takeWaiting().forEach(r -> responses.add(() -> r.completeExceptionally(failure)));
        continue;
      }
      entry.shortened = false;
      if (!entry.ended && !entry.isOver(nowNanos)) {
        // The full TTL starts with the response, not with the request.
        refresh(entry);
        entry.takeWaiting().forEach(r -> responses.add(() -> r.complete(entry.ttlMillis)));
      }
    }
    return responses;
  }

  /** Returns all waiting renewals, because this member is no longer the leader. */
  List<CompletableFuture<?>> abandon() {
    List<CompletableFuture<?>> waiting = new ArrayList<>(renewals.unfinished());
    leases.values().forEach(entry -> waiting.addAll(entry.takeWaiting()));
    return waiting;
  }

  private void refresh(LeaseEntry entry) {
    refresh(entry, nowNanos);
  }

  /** A renewal never undoes a later one, which {@link #renewAt} may have recorded in advance. */
  private void refresh(LeaseEntry entry, long nanos) {
    entry.quietSinceNanos = Math.max(entry.quietSinceNanos, nanos);
    entry.refresh(entry.quietSinceNanos);
    planCheckpoint(entry, entry.quietSinceNanos, halfNanos(entry));
    schedule(entry);
  }

  private void planCheckpoint(LeaseEntry entry, long delayNanos) {
    planCheckpoint(entry, nowNanos, delayNanos);
  }

  private void planCheckpoint(LeaseEntry entry, long fromNanos, long delayNanos) {
    long bounded =
        Math.max(
            Nanos.of(options.checkpointIntervalMin()),
            Math.min(delayNanos, Nanos.of(options.checkpointIntervalMax())));
    long next = Nanos.plus(fromNanos, bounded);
    entry.checkpointNanos = next < entry.deadlineNanos ? next : TimerWheel.NEVER;
  }

  /**
   * Makes sure that the wheel wakes the lease in time. If that is too early, the lease is scheduled
   * again then.
   */
  private void schedule(LeaseEntry entry) {
    long tick = tickAtOrAfter(entry.wakeNanos());
    if (!entry.isScheduledBy(tick)) {
      wheel.schedule(entry, tick);
    }
  }

  private void scheduleAfter(TimerWheel.Node node, Duration delay) {
    wheel.schedule(node, tickAtOrAfter(Nanos.plus(nowNanos, Nanos.of(delay))));
  }

  private long tickAtOrAfter(long nanos) {
    if (nanos == Long.MAX_VALUE) {
      return TimerWheel.NEVER;
    }
    return nanos / tickNanos + (nanos % tickNanos == 0 ? 0 : 1);
  }
}
