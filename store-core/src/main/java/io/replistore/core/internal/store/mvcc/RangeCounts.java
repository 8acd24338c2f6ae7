package io.replistore.core.internal.store.mvcc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.RecordCodec;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.mvcc.cache.KeyChange;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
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
 * <p>The cost of a page is thus proportional to its size plus the changes since the previous page.
 * Thread-safe.
 */
final class RangeCounts {
  /** How many ranges are remembered. */
  private static final int RANGES_MAX = 64;

  /** Smaller counts are not cached. */
  private static final long REMEMBERED_MIN = 512;

  /** A change with a value of this size takes as long to read as two keys in the index. */
  private static final int BYTES_PER_STEP = 1 << 10;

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
  long count(ReadView view, KeyRange range, long at, LongSupplier walk) {
    Counted known = find(view, range, at);
    long count = known == null ? -1 : derive(view, known, range, at);
    if (count < 0) {
      count = walk.getAsLong();
    }
    if (count >= REMEMBERED_MIN) {
      remember(new Counted(range, at, count));
    }
    return count;
  }

  /**
   * The smallest cached range that contains {@code range} and has the same end. The changes since
   * that range was counted must not be compacted, and a count after {@code at} helps only if {@code
   * at} is recent.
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
                && each.range().start().compareTo(range.start()) <= 0
                && Objects.equals(each.range().endExclusive(), range.endExclusive());
        if (isUsable
            && (best == null || each.range().start().compareTo(best.range().start()) > 0)) {
          best = each;
        }
      }
    } finally {
      lock.unlock();
    }
    return best;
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

  /** Derives the count from {@code known}; negative if scanning is faster. */
  private static long derive(ReadView view, Counted known, KeyRange range, long at) {
    long stepsMax = known.count() / 2;
    long count = known.count();
    Bytes start = known.range().start();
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
      if (at - known.revision() > stepsMax) {
        return -1;
      }
      byte[] from = RevisionCodec.lowest(known.revision() + 1);
      byte[] to = RevisionCodec.lowest(at + 1);
      try (StorageIterator changes = view.snapshot().iterator(Table.REVISIONS, from, to)) {
        for (; changes.isValid(); changes.next()) {
          byte[] record = changes.value();
          stepsMax -= 1 + record.length / BYTES_PER_STEP;
          if (stepsMax < 0) {
            return -1;
          }
          count += difference(known.range(), changes.key(), record);
        }
      }
    }
    if (start.equals(range.start())) {
      return count;
    }
    try (EntryCursor before = view.cursorAt(KeyRange.closedOpen(start, range.start()), at)) {
      for (; before.isValid(); before.next()) {
        if (stepsMax-- == 0) {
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
