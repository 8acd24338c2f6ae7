package io.replistore.core.internal.recipes.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.AsyncStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.common.util.Upkeep;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeEvents;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.RecipeKeys.Tickets;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A lease that renews itself, until it is ended or lost.
 *
 * <pre>
 *   sent         sent, and acknowledged      deadline      expiry
 *    |-- interval --|-------- validity --------|-- margin --|
 * </pre>
 *
 * <p>After the deadline, nothing frees the keys until the safety margin has passed, because the
 * application may still be stopping its work.
 *
 * <p>A member that cannot apply writes can still reach the leader, but cannot use what its sessions
 * hold. Its renewals therefore count as sent when the stall began, so the session is lost, and its
 * lease revoked, once the stall has outlasted the validity.
 *
 * <p>No lock is held while anything else is called.
 */
public final class SessionLease {
  private static final Log log = Slf4jLog.of(SessionLease.class);

  /** After a failed renewal, the next one follows within the validity divided by this. */
  private static final int RETRIES_PER_TTL = 12;

  /** The maximum number of acquisitions and claims per lease. */
  public static final int DEPENDENTS_MAX = 10_000;

  private final AsyncStore store;
  private final Ticker ticker;
  private final Executor own;
  private final Supplier<Duration> stall;
  private final LocalRenewals local;
  private final LeaseId id;
  private final Duration ttl;
  private final Duration margin;

  /** How long a renewal keeps the session alive: the TTL minus the margin. */
  private final Duration validity;

  private final Duration interval;

  private final long grantSentNanos;
  private final Revocations revocations;
  private final Consumer<SessionLease> onEnd;
  private final LossSignal loss;
  private final RecipeEvents events;
  private final Set<Dependent> dependents = ConcurrentHashMap.newKeySet();
  private final Tickets tickets = new Tickets();
  private final Map<RecipeStore, Revision> gates = new ConcurrentHashMap<>();

  private final Upkeep regularRenewal = new RegularRenewal();
  private final Upkeep deadlineCheck = new DeadlineCheck();
  private final Subscription announcement;

  private final Object lock = new Object();

  /** Written with the lock held. */
  private volatile long deadlineNanos;

  @GuardedBy("lock")
  private Ticker.@Nullable Timer renewal;

  /** Counts the timers for renewals, of which only the latest stays. */
  private final AtomicLong renewalTimers = new AtomicLong();

  @GuardedBy("lock")
  private Ticker.@Nullable Timer expiry;

  public interface Dependent {
    /** The lease has ended because of {@code reason}; called at most once. */
    void onLeaseEnd(LossReason reason);

    /** Whether it has anything to do in {@link #onLeaseRenewed}. Any thread; must not block. */
    default boolean awaitsRenewal() {
      return false;
    }

    /** A renewal that it awaits was acknowledged, so the store is reachable. */
    default void onLeaseRenewed() {}
  }

  /**
   * A lease that was granted.
   *
   * @param sentNanos when the request for it was sent
   * @param revocations revokes the lease if the session is lost
   * @param margin how long before the lease can expire it counts as lost
   * @param onEnd called once, when it has ended
   */
  SessionLease(
      AsyncStore store,
      RecipeContext context,
      Lease granted,
      long sentNanos,
      Revocations revocations,
      Duration margin,
      Consumer<SessionLease> onEnd) {
    this.store = store;
    this.ticker = context.ticker();
    this.own = context.own();
    this.stall = context.stall();
    this.local = context.renewals();
    this.id = granted.id();
    this.ttl = granted.ttl();
    this.margin = margin;
    this.validity = ttl.minus(margin);
    // A margin of up to a fifth shortens the interval, and not the outage that a session survives.
    this.interval = Collections.max(List.of(ttl.dividedBy(3).minus(margin), validity.dividedBy(6)));
    this.grantSentNanos = sentNanos;
    this.revocations = revocations;
    this.onEnd = onEnd;
    this.events = context.events();
    this.loss = new LossSignal(context);
    this.deadlineNanos = Nanos.plus(sentNanos, Nanos.of(validity));
    this.announcement = local.announce(id, interval);
  }

  /** Begins to renew. Called once. */
  void start() {
    // Counted from the request like the deadline, or a slow grant would never be renewed in time.
    renewIn(interval.minusNanos(ticker.nanos() - grantSentNanos));
    watchDeadline();
  }

  LeaseId id() {
    return id;
  }

  public Duration ttl() {
    return ttl;
  }

  public LossSignal loss() {
    return loss;
  }

  /** The revisions of its gates, for the scopes in which they were written. */
  Map<RecipeStore, Revision> gates() {
    return gates;
  }

  public Tickets tickets() {
    return tickets;
  }

  /**
   * Whether the lease certainly still exists, judged by the clock. If not, it is marked as ended
   * immediately, so that this never returns true again. The consequences are handled on another
   * thread, so that the caller does not have to wait for the store.
   */
  public boolean isAlive() {
    if (loss.reason() != null) {
      return false;
    }
    if (!isOver()) {
      return true;
    }
    if (lose(LossReason.UNCONFIRMED)) {
      Tasks.executeOrRun(own, () -> afterEnd(LossReason.UNCONFIRMED));
    }
    return loss.reason() == null; // A renewal may have moved the deadline in the meantime.
  }

  /**
   * Whether it was lost with a safety margin, so that only the end of the lease may delete the keys
   * of holders. This is true before the dependents are notified.
   */
  public boolean retainsKeys() {
    return !margin.isZero() && loss.reason() == LossReason.UNCONFIRMED;
  }

  private boolean isOver() {
    return ticker.nanos() >= deadlineNanos;
  }

  private void renewIn(Duration delay) {
    renewIn(delay, this::renew);
  }

  /** The timer can fire, and set its successor, before this thread continues. */
  private void renewIn(Duration delay, Runnable task) {
    long number = renewalTimers.incrementAndGet();
    Ticker.Timer next = ticker.schedule(delay, task);
    Ticker.Timer obsolete = next;
    synchronized (lock) {
      if (loss.reason() == null && number == renewalTimers.get()) {
        obsolete = renewal;
        renewal = next;
      }
    }
    cancel(obsolete);
  }

  /** Sends a renewal now, and schedules the next one, whether this one succeeds or not. */
  public void renew() {
    if (!isAlive()) {
      return;
    }
    Duration stalled = stall.get();
    if (stalled.compareTo(validity.minus(interval)) >= 0) {
      // The revocation may fail, and then the lease should not outlast the session by much.
      renewIn(validity.dividedBy(RETRIES_PER_TTL));
      return;
    }
    long sentNanos = ticker.nanos() - stalled.toNanos();
    Duration retry = validity.dividedBy(RETRIES_PER_TTL);
    // A renewal during a stall extends nothing, so the next one should follow the stall's end soon.
    boolean isStalled = stalled.compareTo(retry) >= 0;
    renewIn(isStalled ? retry : interval.minus(stalled), regularRenewal);
    var _ =
        store
            .leases()
            .keepAlive(id)
            .whenComplete((lease, failure) -> onResponse(sentNanos, failure));
  }

  private void onResponse(long sentNanos, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Futures.cause(failure);
    if (cause == null) {
      onRenewed(sentNanos);
    } else if (cause instanceof LeaseNotFoundException) {
      end(LossReason.EXPIRED);
    } else if (RequestFailures.isRetryable(cause) || cause instanceof NotPermittedException) {
      // A client's role may be corrected before the deadline.
      renewIn(Backoff.jittered(validity.dividedBy(RETRIES_PER_TTL)));
    } else {
      end(LossReason.STORE_CLOSED);
    }
  }

  private void onRenewed(long sentNanos) {
    synchronized (lock) {
      if (loss.reason() != null || isOver()) {
        return; // isAlive may already have returned false. The timer notifies the rest.
      }
      deadlineNanos = Math.max(deadlineNanos, Nanos.plus(sentNanos, Nanos.of(validity)));
    }
    for (Dependent dependent : dependents) {
      if (dependent.awaitsRenewal()) {
        dependent.onLeaseRenewed();
      }
    }
  }

  /** A renewal that cannot fail, and that nothing waits for, only moves the deadline. */
  private long idleUntilNanos() {
    if (!local.isRoutine(id) || loss.reason() != null || isOver()) {
      return Upkeep.BUSY;
    }
    for (Dependent dependent : dependents) {
      if (dependent.awaitsRenewal()) {
        return Upkeep.BUSY;
      }
    }
    return Long.MAX_VALUE;
  }

  private final class RegularRenewal implements Upkeep {
    @Override
    public void run() {
      renew();
    }

    @Override
    public long intervalNanos() {
      return Nanos.of(interval);
    }

    @Override
    public long idleUntilNanos() {
      return SessionLease.this.idleUntilNanos();
    }

    @Override
    public void onOmitted(long lastNanos) {
      local.renewAt(id, lastNanos);
      synchronized (lock) {
        deadlineNanos = Math.max(deadlineNanos, Nanos.plus(lastNanos, Nanos.of(validity)));
      }
    }
  }

  private final class DeadlineCheck implements Upkeep {
    @Override
    public void run() {
      watchDeadline();
    }

    @Override
    public long intervalNanos() {
      return 0;
    }

    @Override
    public long idleUntilNanos() {
      return SessionLease.this.idleUntilNanos();
    }
  }

  /** Ends the lease at its deadline; checks again later if the deadline has moved. */
  private void watchDeadline() {
    if (!isAlive()) {
      return;
    }
    Duration left = Duration.ofNanos(Math.max(0, deadlineNanos - ticker.nanos()));
    Ticker.Timer next = ticker.schedule(left, deadlineCheck);
    boolean isLate;
    synchronized (lock) {
      isLate = loss.reason() != null;
      expiry = next;
    }
    if (isLate) {
      next.cancel();
    }
  }

  /** Throws if there are too many dependents. Not called for those that only clean up. */
  public void checkSpace() {
    if (dependents.size() >= DEPENDENTS_MAX) {
      throw new OverloadedException("the limit on holds and waits per session", DEPENDENTS_MAX);
    }
  }

  /** Adds a dependent. If the lease has already ended, the dependent is notified immediately. */
  public void add(Dependent dependent) {
    dependents.add(dependent);
    LossReason reason = loss.reason();
    if (reason != null && dependents.remove(dependent)) {
      dependent.onLeaseEnd(reason);
    }
  }

  public void remove(Dependent dependent) {
    dependents.remove(dependent);
  }

  /** Ends it, if it has not ended, because of {@code why}; true if this call did it. */
  public boolean end(LossReason why) {
    boolean isFirst = lose(why);
    if (isFirst) {
      afterEnd(why);
    }
    return isFirst;
  }

  private boolean lose(LossReason why) {
    synchronized (lock) {
      boolean renewedMeanwhile = why == LossReason.UNCONFIRMED && !isOver();
      return !renewedMeanwhile && loss.lose(why);
    }
  }

  /** Handles the consequences of the end. Called once. */
  private void afterEnd(LossReason why) {
    announcement.close();
    cancelTimers();
    onEnd.accept(this);
    events.reportLoss(
        RecipeEvent.SESSION_LOST,
        why,
        () ->
            log.warn(
                "lost a session lease={} reason={} ttl={}", id, why, MessageText.duration(ttl)));
    for (Dependent dependent : List.copyOf(dependents)) {
      if (dependents.remove(dependent)) {
        dependent.onLeaseEnd(why);
      }
    }
    if (why == LossReason.UNCONFIRMED) {
      revocations.addAfter(margin, revocation()); // The lease may still exist.
    }
    loss.report();
  }

  private void cancelTimers() {
    Ticker.Timer lastRenewal;
    Ticker.Timer lastExpiry;
    synchronized (lock) {
      lastRenewal = renewal;
      lastExpiry = expiry;
    }
    cancel(lastRenewal);
    cancel(lastExpiry);
  }

  private static void cancel(Ticker.@Nullable Timer timer) {
    if (timer != null) {
      timer.cancel();
    }
  }

  Revocation revocation() {
    return new Revocation(store, id);
  }
}
