package io.replistore.core.internal.engine.compaction;

import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.common.util.Nanos;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides which part of the history to keep. It is polled at regular intervals. Not thread-safe.
 */
public interface CompactionPolicy {
  /** The result of {@link #check} when nothing is to be compacted. */
  long NOTHING = -1;

  /** How often to call {@link #check}. */
  Duration interval();

  /**
   * Decides whether to compact now. The newest revision of the store at {@code nowNanos} is {@code
   * revision} or later.
   *
   * @return the revision to compact at, or {@link #NOTHING}
   */
  long check(long nowNanos, long revision);

  /**
   * The compaction that was proposed at {@code nowNanos} has succeeded. Without this call, it is
   * proposed again next time.
   */
  void onCompacted(long nowNanos);

  /** The policy for {@code rule}, which must not be off. */
  static CompactionPolicy of(AutoCompaction rule, RevisionAges ages) {
    return switch (rule) {
      case AutoCompaction.KeepRevisions keep -> new ByRevision(keep.revisions());
      case AutoCompaction.KeepFor keep -> new Periodic(keep.duration(), ages);
      case AutoCompaction.Off _, AutoCompaction.NearQuota _ ->
          throw new IllegalArgumentException("the auto-compaction rule has no schedule");
    };
  }

  /** Retains a fixed number of revisions. */
  final class ByRevision implements CompactionPolicy {
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private final long revisions;

    ByRevision(long revisions) {
      this.revisions = revisions;
    }

    @Override
    public Duration interval() {
      return INTERVAL;
    }

    @Override
    public long check(long nowNanos, long revision) {
      return Math.max(revision - revisions, NOTHING);
    }

    @Override
    public void onCompacted(long nowNanos) {}
  }

  /**
   * Retains the revisions of a time window, by sampling the newest revision at each call of {@link
   * #check}. {@link RevisionAges} is coarser, but also covers the time before this member started.
   */
  final class Periodic implements CompactionPolicy {
    private static final Duration PERIOD_MAX = Duration.ofHours(1);
    private static final Duration INTERVAL_MIN = Duration.ofMillis(1);
    private static final int CHECKS_PER_PERIOD = 10;

    private final long durationNanos;
    private final RevisionAges ages;
    private final Duration period;

    /** The sampled revisions, oldest first. All but the first are too recent to be compacted. */
    private final Deque<Seen> seen = new ArrayDeque<>();

    private long nextNanos = Long.MIN_VALUE;

    private record Seen(long nanos, long revision) {}

    Periodic(Duration duration, RevisionAges ages) {
      this.ages = ages;
      this.durationNanos = Nanos.of(duration);
      this.period = duration.compareTo(PERIOD_MAX) < 0 ? duration : PERIOD_MAX;
    }

    @Override
    public Duration interval() {
      Duration tenth = period.dividedBy(CHECKS_PER_PERIOD);
      return tenth.compareTo(INTERVAL_MIN) < 0 ? INTERVAL_MIN : tenth;
    }

    @Override
    public long check(long nowNanos, long revision) {
      seen.addLast(new Seen(nowNanos, revision));
      Seen oldEnough = null;
      for (Seen first = seen.peekFirst();
          first != null && nowNanos - first.nanos >= durationNanos;
          first = seen.peekFirst()) {
        oldEnough = seen.removeFirst();
      }
      long target = ages.newestOlderThan(Duration.ofNanos(durationNanos));
      if (oldEnough != null) {
        seen.addFirst(oldEnough);
        target = Math.max(target, oldEnough.revision);
      }
      return target == 0 || nowNanos < nextNanos ? NOTHING : target;
    }

    @Override
    public void onCompacted(long nowNanos) {
      nextNanos = Nanos.plus(nowNanos, Nanos.of(period));
    }
  }
}
