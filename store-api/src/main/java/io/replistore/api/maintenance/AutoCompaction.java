package io.replistore.api.maintenance;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import java.time.Duration;
import java.util.Objects;

/**
 * Which part of its history a store retains when it compacts automatically. The default is {@link
 * #nearQuota()}. {@link #off()}, {@link #keepRevisions} and {@link #keepFor} may retain more
 * history than they specify, but never less: a store whose history fills the quota rejects writes.
 *
 * <p>A compaction applies to the whole cluster, so give all members the same rule. An automatic
 * compaction has the same effects as one by the application: a watcher that still needs compacted
 * history ends with {@link io.replistore.api.watch.WatchSignal.Compacted}. A failed compaction is
 * retried. The application can also compact at any time.
 *
 * <pre>{@code
 * InMemoryStore.create(o -> o.autoCompaction(AutoCompaction.keepFor(Duration.ofHours(1))));
 * }</pre>
 */
public sealed interface AutoCompaction {
  /** The maximum retention time. */
  Duration DURATION_MAX = Duration.ofDays(365);

  /**
   * Retains all history until the store gets close to its quota, and then compacts the oldest
   * history instead of rejecting writes. This is the default.
   *
   * <p>The history may use the part of the quota that current data leaves free. When it reaches 80
   * % of that part, it is compacted to 50 %, and this is logged. A write that is rejected before
   * the compaction completes is retried within its timeout. Once current data alone exceeds 90 % of
   * the quota, writes may be rejected; the store does not compact if that would not admit them.
   *
   * <p>The oldest history is also compacted before it fills a member's volume, or the heap of an
   * in-memory store.
   */
  static AutoCompaction nearQuota() {
    return new NearQuota(off());
  }

  /** Never compacts automatically: the history grows until the application compacts it. */
  static AutoCompaction off() {
    return new Off();
  }

  /**
   * Keeps the newest {@code revisions} revisions. Older ones are compacted every 5 minutes, so more
   * revisions are kept in between.
   *
   * @throws InvalidArgumentException if {@code revisions} is not positive
   */
  static AutoCompaction keepRevisions(long revisions) {
    return new KeepRevisions(revisions);
  }

  /**
   * Keeps every revision that was the newest one at some moment within the last {@code duration}.
   * The store compacts once in each {@code duration}, and at least every hour, so up to 1.1 times
   * this interval is kept in addition.
   *
   * <p>Ages are measured with the monotonic clock, so a wall clock that jumps has no effect.
   * Members persist them and pass them on to new members, which may add 1/32 of {@code duration}.
   * Time during which no member runs does not count. Revisions that an older release wrote count as
   * new when this release first opens them.
   *
   * @throws InvalidDurationException if {@code duration} is not positive, or longer than {@link
   *     #DURATION_MAX}
   */
  static AutoCompaction keepFor(Duration duration) {
    return new KeepFor(duration);
  }

  /**
   * Compacts by a rule, and beyond it when the store gets close to its quota; see {@link
   * #nearQuota}. For example, {@code new NearQuota(keepFor(hour))} retains an hour if that fits.
   *
   * @param scheduled the rule that applies while there is enough space
   */
  record NearQuota(AutoCompaction scheduled) implements AutoCompaction {
    /** Unwraps {@code scheduled} if it is a {@code NearQuota} itself. */
    public NearQuota {
      Objects.requireNonNull(scheduled, "scheduled");
      scheduled = scheduled instanceof NearQuota nested ? nested.scheduled() : scheduled;
    }
  }

  /** Nothing is compacted automatically. */
  record Off() implements AutoCompaction {}

  /**
   * Keeps a number of revisions; see {@link #keepRevisions}.
   *
   * @param revisions the number of revisions to keep; positive
   */
  record KeepRevisions(long revisions) implements AutoCompaction {
    /**
     * Validates the number of revisions.
     *
     * @throws InvalidArgumentException if {@code revisions} is not positive
     */
    public KeepRevisions {
      if (revisions < 1) {
        throw new InvalidArgumentException(
            "keepRevisions", Long.toString(revisions), "must be at least 1");
      }
    }
  }

  /**
   * Keeps the history for a duration; see {@link #keepFor}.
   *
   * @param duration the retention time; positive
   */
  record KeepFor(Duration duration) implements AutoCompaction {
    /**
     * Validates the duration.
     *
     * @throws InvalidDurationException if {@code duration} is not positive, or longer than {@link
     *     #DURATION_MAX}
     */
    public KeepFor {
      if (duration.isNegative() || duration.isZero() || duration.compareTo(DURATION_MAX) > 0) {
        throw new InvalidDurationException("keepFor", duration, DURATION_MAX);
      }
    }
  }
}
