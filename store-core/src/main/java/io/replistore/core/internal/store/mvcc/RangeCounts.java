package io.replistore.core.internal.store.mvcc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.mvcc.cache.KeyChange;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.KeyCounter;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Caches the key counts of large ranges. Every response reports the number of keys in its range,
 * including the keys beyond the limit, so without this cache a paginated read would recount the
 * rest of the range for every page.
 *
 * <pre>
 * page 1: ["a", "z") at revision 7 has 80,000 keys: they are counted
 * page 2: ["c", "z") at revision 9 has those,
 *         and what revisions 8 and 9 have created in ["a", "z"), less what they have deleted,
 *         and without the keys in ["a", "c"), which are those of page 1
 * </pre>
 *
 * <p>Descending pages share their start instead of their end. The cost of a page is thus
 * proportional to its size plus the changes since the previous page. Thread-safe.
 */
final class RangeCounts {
  /** How many ranges are remembered. */
  private static final int RANGES_MAX = 64;

  /** Smaller counts are not cached. */
  private static final long REMEMBERED_MIN = 512;

  /** A change with a value of this size takes as long to read as two keys in the index. */
  private static final int BYTES_PER_STEP = 1 << 10;

  /** Passing this many keys is faster than reading changes that are no longer recent. */
  private static final int KEYS_PER_REPLAY = 4_096;

  /** The scan of the range itself takes one step for this many of a derivation. */
  private static final int STEPS_PER_SCANNED_KEY = 8;

  private final ReentrantLock lock = new ReentrantLock();

  /** The newest first. */
  @GuardedBy("lock")
  private final Deque<Counted> ranges = new ArrayDeque<>();

  private record Counted(KeyRange range, long revision, long count) {}

  /**
   * The number of keys in {@code range} at {@code at}.
   *
   * @param walk counts by scanning, if there is no faster way
   */
  long count(ReadView view, KeyRange range, long at, KeyCounter walk) {
    Counted known = find(view, range, at);
    long count = known == null ? -1 : derive(view, known, range, at, new Budget(known, walk));
    if (count < 0) {
      count = walk.finish();
    }
    if (count >= REMEMBERED_MIN) {
      remember(new Counted(range, at, count));
    }
    return count;
  }

  /**
   * The closest cached range that contains {@code range} and shares a bound with it. The changes
   * since that range was counted must not be compacted, and a count after {@code at} helps only if
   * {@code at} is recent.
   */
  private @Nullable Counted find(ReadView view, KeyRange range, long at) {
    long newest = view.ranges().isRecent(at) ? Long.MAX_VALUE : at;
    Counted best = null;
    lock.lock();
    try {
      for (Counted each : ranges) {
        boolean isUsable =
            each.revision() >= view.compactRevision()
                && each.revision() <= newest
                && isCutFrom(range, each.range());
        if (isUsable && (best == null || isCloser(view, each, best))) {
          best = each;
        }
      }
    } finally {
      lock.unlock();
    }
    return best;
  }

  /** Whether {@code part} is the beginning, the end or all of {@code whole}. */
  private static boolean isCutFrom(KeyRange part, KeyRange whole) {
    Bytes end = part.endExclusive();
    return Objects.equals(end, whole.endExclusive())
        ? whole.contains(part.start())
        : end != null && part.start().equals(whole.start()) && whole.contains(end);
  }

  /** A narrower range is closer, unless it saves few keys and has missed many changes. */
  private static boolean isCloser(ReadView view, Counted one, Counted other) {
    boolean isNarrower =
        isCutFrom(one.range(), other.range()) && !one.range().equals(other.range());
    boolean isOutdated =
        one.revision() < other.revision() && !view.ranges().isRecent(one.revision());
    return isNarrower && !(isOutdated && other.count() - one.count() < KEYS_PER_REPLAY);
  }

  /** What remains of {@code whole} without a smaller {@code part} that was cut from it. */
  private static KeyRange remainder(KeyRange whole, KeyRange part) {
    if (!part.start().equals(whole.start())) {
      return whole.before(part.start());
    }
    Bytes start = Objects.requireNonNull(part.endExclusive());
    Bytes end = whole.endExclusive();
    return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
  }

  private void remember(Counted counted) {
    lock.lock();
    try {
      ranges.removeIf(each -> each.range().equals(counted.range()));
      ranges.addFirst(counted);
      if (ranges.size() > RANGES_MAX) {
        ranges.removeLast();
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Limits the steps of a derivation. The range may be a tiny part of the known one, so its scan
   * advances meanwhile, and ends the derivation if it finishes first.
   */
  private static final class Budget {
    private final KeyCounter walk;
    private final long stepsMax;
    private long steps;

    Budget(Counted known, KeyCounter walk) {
      this.walk = walk;
      this.stepsMax = known.count() / 2;
    }

    /** Returns false if the derivation should end. */
    boolean spend(int more) {
      long keys = (steps + more) / STEPS_PER_SCANNED_KEY - steps / STEPS_PER_SCANNED_KEY;
      steps += more;
      return steps <= stepsMax && (keys == 0 || walk.advance(keys) < 0);
    }
  }

  /** Derives the count from {@code known}; negative if scanning is faster. */
  private static long derive(ReadView view, Counted known, KeyRange range, long at, Budget budget) {
    long count = known.count();
    List<KeyChange> recent =
        known.revision() == at
            ? List.of()
            : view.ranges().changesAfter(Math.min(known.revision(), at), known.range());
    if (recent != null) {
      count += addedAfter(known.revision(), recent) - addedAfter(at, recent);
    } else if (known.revision() > at) {
      return -1;
    } else {
      // A revision has at least one change.
      if (at - known.revision() > budget.stepsMax) {
        return -1;
      }
      byte[] from = RevisionCodec.lowest(known.revision() + 1);
      byte[] to = RevisionCodec.lowest(at + 1);
      try (StorageIterator changes = view.snapshot().iterator(Table.REVISIONS, from, to)) {
        for (; changes.isValid(); changes.next()) {
          byte[] record = changes.value();
          if (!budget.spend(1 + record.length / BYTES_PER_STEP)) {
            return -1;
          }
          count += difference(known.range(), changes.key(), record);
        }
      }
    }
    if (known.range().equals(range)) {
      return count;
    }
    try (EntryCursor passed = view.cursorAt(remainder(known.range(), range), at)) {
      for (; passed.isValid(); passed.next()) {
        if (!budget.spend(1)) {
          return -1;
        }
        count--;
      }
    }
    return count;
  }

  private static long addedAfter(long revision, List<KeyChange> changes) {
    return changes.stream()
        .filter(change -> change.revision() > revision)
        .mapToLong(KeyChange::addedKeys)
        .sum();
  }

  /** How many more keys there are in {@code range} after the change in {@code record}. */
  private static int difference(KeyRange range, byte[] revision, byte[] record) {
    if (!range.contains(RecordCodec.key(record))) {
      return 0;
    }
    if (RecordCodec.isTombstone(record)) {
      return -1;
    }
    return RecordCodec.createRevision(record) == RevisionCodec.main(revision) ? 1 : 0;
  }
}
