package io.replistore.core.internal.store.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks lease deadlines while this member is the leader, and proposes their expiry. The lessor
 * tracks only the leases that are being renewed, and proposes ticks of the replicated clock for all
 * others. Expiry is never proposed before the deadline, and normally at most {@link
 * LessorOptions#tick} after the deadline, unless very many leases expire at once. The lease ends
 * when the proposal is applied.
 *
 * <p>A lease is expired once a renewal or a tick finds that the clock has reached its deadline.
 * From then on the lease cannot be renewed, whether or not its expiry has been proposed.
 *
 * <p>Thread-safe and non-blocking. Futures complete on the thread that learns the outcome, often
 * the apply thread, so dependent stages must be short or use another thread.
 *
 * <pre>{@code
 * lessor.promote(leases::forEach, electionTimeout, clock); // on the apply thread
 * lessor.renew(id).thenAccept(ttlMillis -> ...);
 * }</pre>
 */
public final class Lessor implements AutoCloseable {
  /** How far the replicated clock may advance while an entry that sets deadlines is uncommitted. */
  public static final Duration COMMIT_WAIT_MAX = Duration.ofMillis(500);

  private final LeaseProposals proposals;
  private final LessorOptions options;
  private final ReentrantLock lock = new ReentrantLock();
  private final LessorTimer timer;
  private final ProposalPump pump;
  private final ReplicatedClock replicatedClock;

  // A new one per promotion, so that late results from an earlier one are recognized.
  @GuardedBy("lock")
  private @Nullable LeaderDeadlines deadlines;

  @GuardedBy("lock")
  private boolean closed;

  /** Creates an inactive lessor. */
  @SuppressWarnings("GuardedBy") // the timer and the pump call back with the lock held
  public Lessor(Ticker ticker, LeaseProposals proposals, LessorOptions options) {
    this.proposals = proposals;
    this.options = options;
    this.timer =
        new LessorTimer(
            ticker,
            lock,
            this::wakeNanos,
            this::idleUntilNanos,
            this::proposalsDueNanos,
            this::wake);
    this.pump = new ProposalPump(lock, this::nextProposal);
    this.replicatedClock = new ReplicatedClock(timer::nanos);
  }

  /** Promotes with the proposals that were passed to the constructor. */
  public void promote(Consumer<Consumer<LeaseState>> leases, Duration extension, ClockStart clock) {
    promote(leases, extension, clock, proposals);
  }

  /**
   * Starts or restarts tracking deadlines on this member, and continues the replicated clock. Each
   * lease gets its remaining TTL from the table plus {@code extension}. Leases that expire without
   * a renewal are proposed at no more than {@link LessorOptions#inheritedPerSecondMax}. Does
   * nothing after {@link #close}.
   *
   * <p>Must be called on the apply thread between two commands, so that each grant or end is either
   * already in {@code leases} or is reported to this lessor afterwards.
   *
   * @param leases passes each tracked lease to its argument, because a list of them may not fit in
   *     the heap
   * @param extension the time during which clients may have been unable to renew
   * @param proposals used until the next promotion. Should reject proposals once this member's term
   *     is over, so that a delayed thread cannot expire a lease that the next leader has renewed
   * @throws IllegalArgumentException if {@code extension} is negative, which would expire leases
   *     early
   */
  public void promote(
      Consumer<Consumer<LeaseState>> leases,
      Duration extension,
      ClockStart clock,
      LeaseProposals proposals) {
    if (extension.isNegative()) {
      throw new IllegalArgumentException("extension must not be negative");
    }
    TickPlanner ticks = new TickPlanner(options, replicatedClock, clock.stored());
    LeaderDeadlines promoted =
        new LeaderDeadlines(options, proposals, ticks, extension, timer.nanos());
    leases.accept(promoted::inherit);
    // Not earlier, because nothing can be renewed yet. Not later, because a checkpoint needs a
    // time.
    replicatedClock.start(clock.term(), clock.stored().nanos(), clock.pauseNanos());
    ticks.update(clock.stored());
    replaceDeadlines(promoted);
  }

  /** The replicated clock, which supplies the time of each log entry. */
  public EntryClock entryClock() {
    return replicatedClock;
  }

  /**
   * An applied grant, renewal or checkpoint has scheduled {@code lease} to expire in {@code
   * millis}.
   *
   * @param entryNanos the replicated time in the command's log entry, if the entry has one
   */
  public void onDeadline(GrantedLease lease, long millis, OptionalLong entryNanos) {
    replicatedClock.onDeadline(lease, millis, entryNanos);
    if (!isInCharge()) {
      replicatedClock.keepLag();
    }
  }

  /** The replicated time; empty if the clock was not started in {@code term}. */
  public OptionalLong timeNanos(long term) {
    return replicatedClock.nanos(term);
  }

  /** The stored clock has changed. Ignored if not in charge. */
  public void onSchedule(Schedule stored) {
    change(current -> current.ticks().update(stored));
  }

  /**
   * {@code count} leases got the deadline {@code ttlMillis} after the replicated time {@code
   * startNanos}. Called when that was applied, before {@link #onSchedule}; ignored if not in
   * charge.
   */
  public void onScheduled(long startNanos, long ttlMillis, int count) {
    change(current -> current.scheduled(startNanos, ttlMillis, count));
  }

  /** A renewal has taken a lease off the replicated clock. Ignored if not in charge. */
  public void onUnscheduled(GrantedLease lease, long ttlMillis) {
    replicatedClock.onTracked(lease.id());
    change(current -> current.unscheduled(lease, ttlMillis));
  }

  private void change(Consumer<LeaderDeadlines> change) {
    long now = timer.nanos();
    lock.lock();
    try {
      if (deadlines == null) {
        return;
      }
      deadlines.observe(now);
      change.accept(deadlines);
    } finally {
      lock.unlock();
    }
    timer.set();
  }

  /** Drops all deadlines and fails the waiting renewals, because this member no longer leads. */
  public void demote() {
    replaceDeadlines(null);
  }

  private void replaceDeadlines(@Nullable LeaderDeadlines next) {
    LeaderDeadlines last;
    StoreException reason;
    lock.lock();
    try {
      last = deadlines;
      deadlines = closed ? null : next;
      reason = notInCharge();
    } finally {
      lock.unlock();
    }
    timer.set();
    if (last != null) {
      last.abandon().forEach(renewal -> renewal.completeExceptionally(reason));
    }
  }

  @GuardedBy("lock")
  private StoreException notInCharge() {
    return closed
        ? new StoreClosedException()
        : new UnavailableException(
            "this member is not the leader and does not track lease deadlines");
  }

  /** Whether this member tracks lease deadlines. */
  public boolean isInCharge() {
    lock.lock();
    try {
      return deadlines != null;
    } finally {
      lock.unlock();
    }
  }

  /** A lease was granted. Called when that was applied; ignored if not in charge. */
  public void onGranted(GrantedLease lease, long ttlMillis) {
    replicatedClock.onTracked(lease.id());
    long now = timer.nanos();
    List<CompletableFuture<Long>> waiting;
    lock.lock();
    try {
      if (deadlines == null) {
        return;
      }
      deadlines.observe(now);
      waiting = deadlines.grant(lease, ttlMillis);
    } finally {
      lock.unlock();
    }
    timer.set();
    failNotFound(waiting, lease.id());
  }

  /** A lease was revoked or has expired. Called when that was applied; ignored if not in charge. */
  public void onEnded(LeaseId id) {
    List<CompletableFuture<Long>> waiting;
    lock.lock();
    try {
      if (deadlines == null) {
        return;
      }
      waiting = deadlines.end(id);
    } finally {
      lock.unlock();
    }
    timer.set();
    failNotFound(waiting, id);
  }

  private static void failNotFound(List<CompletableFuture<Long>> waiting, LeaseId id) {
    waiting.forEach(renewal -> renewal.completeExceptionally(new LeaseNotFoundException(id)));
  }

  /** A checkpoint of a lease was applied. Ignored if not in charge. */
  public void onCheckpointed(LeaseId id, long remainingMillis) {
    lock.lock();
    try {
      if (deadlines != null) {
        deadlines.checkpointed(id, remainingMillis);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Restarts the full TTL of a lease from now. After receiving the request, the caller must confirm
   * that this member is still the leader.
   *
   * <p>If the table holds less than the full TTL, the stored TTL is reset first, so that the next
   * leader does not expire the lease early. If the lease has expired, the future waits until the
   * expiry is applied.
   *
   * @return the full TTL in milliseconds; fails with {@link LeaseNotFoundException} if the lease is
   *     not tracked or has ended, with {@link UnavailableException} if this member is not or no
   *     longer the leader, and with the proposal's failure if the reset failed
   */
  public CompletableFuture<Long> renew(LeaseId id) {
    long now = timer.nanos();
    CompletableFuture<Long> renewal;
    boolean followUp;
    lock.lock();
    try {
      if (deadlines == null) {
        return CompletableFuture.failedFuture(notInCharge());
      }
      deadlines.observe(now);
      renewal = deadlines.renew(id);
      // Almost never true, so a renewal normally takes the lock only once.
      followUp = !renewal.isDone() || timer.needsSetting();
    } finally {
      lock.unlock();
    }
    if (followUp) {
      followUp(List.of());
    }
    return renewal;
  }

  /** Only for a store without threads. */
  public ExpectedRenewals expectedRenewals() {
    return new ExpectedRenewals();
  }

  /**
   * Renews a lease that is not tracked, by a write.
   *
   * @return completes when that is applied. If the lease still exists then, the renewal has
   *     succeeded
   */
  public CompletableFuture<Void> renewScheduled(LeaseId id) {
    long now = timer.nanos();
    CompletableFuture<Void> applied;
    lock.lock();
    try {
      if (deadlines == null) {
        return CompletableFuture.failedFuture(notInCharge());
      }
      deadlines.observe(now);
      applied = deadlines.renewScheduled(id);
    } finally {
      lock.unlock();
    }
    followUp(List.of());
    return applied;
  }

  /**
   * The remaining time of a lease, rounded up, so that zero means expired; empty if the lease is
   * not tracked.
   *
   * @throws UnavailableException if this member is not in charge
   */
  public OptionalLong remainingMillis(LeaseId id) {
    long now = timer.nanos();
    lock.lock();
    try {
      if (deadlines == null) {
        throw notInCharge();
      }
      deadlines.observe(now);
      return deadlines.remainingMillis(id);
    } finally {
      lock.unlock();
    }
  }

  /** Like {@link #demote}, but permanent. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
    demote();
  }

  @GuardedBy("lock")
  private long wakeNanos() {
    return deadlines == null ? TimerWheel.NEVER : deadlines.wakeNanos();
  }

  @GuardedBy("lock")
  private long idleUntilNanos() {
    return deadlines == null ? 0 : deadlines.idleUntilNanos();
  }

  @GuardedBy("lock")
  private long proposalsDueNanos() {
    return deadlines == null ? 0 : deadlines.proposalsDueNanos();
  }

  private void wake() {
    long now = timer.nanos();
    List<Runnable> responses = List.of();
    lock.lock();
    try {
      if (deadlines != null) {
        deadlines.observe(now);
        responses = deadlines.wake();
      }
    } finally {
      lock.unlock();
    }
    followUp(responses);
  }

  /**
   * Acts on the results of a change, without the lock: completes futures, sets the timer, and sends
   * proposals.
   */
  private void followUp(List<Runnable> responses) {
    try {
      responses.forEach(Runnable::run);
      pump.run();
    } finally {
      timer.set();
    }
  }

  /** The next proposal, ready to be sent without the lock; null if there is none now. */
  @GuardedBy("lock")
  private @Nullable Runnable nextProposal() {
    LeaderDeadlines from = deadlines;
    LeaseProposal next = from == null ? null : from.nextProposal();
    if (from == null || next == null) {
      return null;
    }
    return () -> next.send(from.proposals(), failure -> settle(from, next, failure));
  }

  private void settle(LeaderDeadlines from, LeaseProposal proposal, @Nullable Throwable failure) {
    long now = timer.nanos();
    List<Runnable> responses;
    lock.lock();
    try {
      if (deadlines != from) {
        return;
      }
      from.observe(now);
      responses = from.settle(proposal, failure);
    } finally {
      lock.unlock();
    }
    followUp(responses);
  }

  /**
   * Renewals that are announced in advance, so that a {@code ManualTicker} can skip over them
   * instead of running each one.
   */
  public final class ExpectedRenewals {
    private ExpectedRenewals() {}

    /** The lease is renewed at {@code interval} from now on. Forgotten at the next promotion. */
    public void add(LeaseId id, Duration interval) {
      change(current -> current.expectRenewals(id, Nanos.of(interval)));
    }

    /** Ends the effect of {@link #add}. */
    public void remove(LeaseId id) {
      change(current -> current.expectNoRenewals(id));
    }

    /** Whether the expected renewals keep the lease alive without a proposal. */
    public boolean isSteady(LeaseId id) {
      lock.lock();
      try {
        return deadlines != null && deadlines.isSteady(id);
      } finally {
        lock.unlock();
      }
    }

    /**
     * Renews a {@linkplain #isSteady steady} lease as of {@code tickerNanos}, which may be in the
     * future. Does not call the ticker.
     */
    public void renewAt(LeaseId id, long tickerNanos) {
      lock.lock();
      try {
        if (deadlines != null) {
          deadlines.renewAt(id, timer.fromTicker(tickerNanos));
        }
      } finally {
        lock.unlock();
      }
    }
  }
}
