package io.replistore.core.engine.compaction;

import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.codec.StoreMeta;
import io.replistore.core.command.Command;
import io.replistore.core.command.Outcome;
import io.replistore.core.engine.request.Proposer;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the history on a schedule. Every member samples its newest revision regularly, but only
 * the leader proposes compactions. A follower that becomes leader can use its own samples, because
 * a revision is at least as old as the follower's sample of it.
 */
public final class AutoCompactor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(AutoCompactor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final LocalState state;
  private final Proposer proposer;
  private final BooleanSupplier inCharge;
  private final Duration timeout;
  private final @Nullable CompactionPolicy policy;
  private final long originNanos;

  /** The last proposal. Only used by {@link #proposeOnceInCharge}. */
  private CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);

  /** When the last successful compaction was proposed; zero once the policy has been notified. */
  private final AtomicLong compactedNanos = new AtomicLong();

  private volatile Ticker.@Nullable Timer next;
  private volatile boolean closed;

  /** A compaction at {@code target}, which became due when the store was at {@code revision}. */
  private record Due(long target, long revision, long checkedNanos) {
    /** Another member may have compacted since, or a repair may have discarded revisions. */
    boolean appliesTo(StoreMeta meta) {
      return target > meta.compactRevision() && revision <= meta.revision();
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
    if (target > 0) {
      proposeOnceInCharge(new Due(target, meta.revision(), now), kept.interval());
    }
  }

  /**
   * Waits up to {@code untilNextCheck} to be in charge. No member leads at its first check, and
   * with frequent restarts, none lives until its second.
   */
  private void proposeOnceInCharge(Due due, Duration untilNextCheck) {
    if (closed || !due.appliesTo(state.store().meta())) {
      return;
    }
    if (proposed.isDone() && inCharge.getAsBoolean()) {
      proposed = compact(due.target(), due.checkedNanos());
    } else if (untilNextCheck.compareTo(POLL_INTERVAL) > 0) {
      state
          .ticker()
          .schedule(
              POLL_INTERVAL, () -> proposeOnceInCharge(due, untilNextCheck.minus(POLL_INTERVAL)));
    }
  }

  private CompletableFuture<?> compact(long target, long now) {
    return proposer
        .propose(new Command.Compact(target), timeout)
        .whenComplete(
            (outcome, failure) -> {
              if (outcome instanceof Outcome.Done) {
                compactedNanos.set(now);
                log.debug("auto-compaction completed revision={}", target);
              } else if (failure != null) {
                log.debug(
                    "auto-compaction failed; the next check retries it revision={}",
                    target,
                    failure);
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
