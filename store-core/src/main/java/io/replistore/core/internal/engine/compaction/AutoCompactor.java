package io.replistore.core.internal.engine.compaction;

import io.replistore.api.error.CompactedException;
import io.replistore.api.internal.Log;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the history on a schedule. Every member samples its newest revision regularly, but only
 * the leader proposes compactions. A follower that becomes leader can use its own samples, because
 * a revision is at least as old as the follower's sample of it.
 */
public final class AutoCompactor implements AutoCloseable {
  private static final Log log = Slf4jLog.of(AutoCompactor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /** For a process that may not live for a whole {@link #POLL_INTERVAL}. */
  private static final Duration FIRST_POLL_INTERVAL = Duration.ofSeconds(1);

  private final LocalState state;
  private final Proposer proposer;
  private final BooleanSupplier inCharge;
  private final Duration timeout;
  private final @Nullable CompactionPolicy policy;
  private final long originNanos;
  private final Duty duty;

  /** The compact revision at the last poll. */
  private long seenCompactRevision;

  /** The last proposal. Only used by {@link #poll}. */
  private CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);

  /** When the last successful compaction was proposed; zero once the policy has been notified. */
  private final AtomicLong compactedNanos = new AtomicLong();

  private volatile Ticker.@Nullable Timer next;
  private volatile boolean closed;

  /** A compaction at {@code target}, which became due when the store was at {@code revision}. */
  private record Due(long target, long revision, long checkedNanos) {
    /** Another member may have compacted since, or a repair may have discarded revisions. */
    boolean appliesTo(StoreMeta meta) {
      return target > 0 && target > meta.compactRevision() && revision <= meta.revision();
    }
  }

  private AutoCompactor(
      AutoCompaction rule,
      LocalState state,
      Proposer proposer,
      BooleanSupplier inCharge,
      Duration timeout) {
    this.state = state;
    this.proposer = proposer;
    this.inCharge = inCharge;
    this.timeout = timeout;
    this.policy =
        rule instanceof AutoCompaction.Off ? null : CompactionPolicy.of(rule, state.ages());
    this.originNanos = state.ticker().nanos();
    this.duty = state.duties().get(DutyKind.AUTO_COMPACTION);
    this.seenCompactRevision = state.store().meta().compactRevision();
  }

  /**
   * Starts compacting according to {@code rule}; does nothing if that is off.
   *
   * @param inCharge whether this member proposes compactions
   */
  public static AutoCompactor start(
      AutoCompaction rule,
      LocalState state,
      Proposer proposer,
      BooleanSupplier inCharge,
      Duration timeout) {
    AutoCompactor compactor = new AutoCompactor(rule, state, proposer, inCharge, timeout);
    if (compactor.policy != null) {
      compactor.check(compactor.policy);
    }
    return compactor;
  }

  /**
   * Checks whether a compaction is due, and schedules the next check. Runs on the ticker's thread,
   * except for the first time.
   */
  private void check(CompactionPolicy kept) {
    // Schedule first, because the rest may fail transiently, for example on OutOfMemoryError.
    if (!closed) {
      next = state.ticker().schedule(kept.interval(), () -> check(kept));
    }
    cancelIfClosed();
    long compacted = compactedNanos.getAndSet(0);
    if (compacted > 0) {
      kept.onCompacted(compacted);
    }
    // Read the revision first and then the time, so that a revision may seem younger than it is,
    // but never older.
    StoreMeta meta = state.store().meta();
    long now = state.ticker().nanos() - originNanos;
    long target = Math.min(kept.check(now, meta.revision()), meta.revision());
    poll(new Due(target, meta.revision(), now), kept.interval(), /* mayPropose= */ true);
  }

  /**
   * Follows {@code due} until the next check, and proposes it once when this member is in charge.
   * No member leads at its first check, and with frequent restarts, none lives until its second.
   */
  private void poll(Due due, Duration untilNextCheck, boolean mayPropose) {
    if (closed) {
      return;
    }
    StoreMeta meta = state.store().meta();
    if (meta.compactRevision() > seenCompactRevision) {
      duty.onSuccess(); // Possibly that of another leader.
    }
    seenCompactRevision = meta.compactRevision();
    if (!due.appliesTo(meta)) {
      duty.onIdle();
      return;
    }
    boolean isInCharge = inCharge.getAsBoolean();
    if (isInCharge) {
      duty.onDue();
    } else {
      duty.onPaused(); // The leader may be configured to retain more.
    }
    boolean proposes = mayPropose && isInCharge && proposed.isDone();
    if (proposes) {
      proposed = compact(due.target(), due.checkedNanos());
    }
    boolean isYoung = state.ticker().nanos() - originNanos < POLL_INTERVAL.toNanos();
    Duration pause = isYoung ? FIRST_POLL_INTERVAL : POLL_INTERVAL;
    if (untilNextCheck.compareTo(pause) > 0) {
      state
          .ticker()
          .schedule(pause, () -> poll(due, untilNextCheck.minus(pause), mayPropose && !proposes));
    }
  }

  private CompletableFuture<?> compact(long target, long now) {
    return proposer
        .propose(new Proposal(new Command.Compact(target), timeout))
        .whenComplete((outcome, failure) -> {
          if (outcome instanceof Outcome.Done) {
            compactedNanos.set(now);
            duty.onSuccess();
            log.debug("auto-compaction completed revision={}", target);
          } else if (failure != null) {
            duty.onFailure(failure);
          } else if (outcome instanceof Outcome.Rejected rejected
              && !(rejected.reason() instanceof CompactedException)) {
            duty.onFailure(rejected.reason());
          }
        });
  }

  /** Stops the schedule. A compaction that was already proposed may still be applied. */
  @Override
  public void close() {
    closed = true;
    cancelIfClosed();
  }

  private void cancelIfClosed() {
    Ticker.Timer timer = next;
    if (closed && timer != null) {
      timer.cancel();
    }
  }
}
