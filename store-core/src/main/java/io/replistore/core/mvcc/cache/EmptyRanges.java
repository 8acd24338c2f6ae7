package io.replistore.core.mvcc.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Tracks key ranges that are empty because their keys were deleted. Without it, a scan steps over
 * every storage tombstone until the storage compacts them: one per previous holder to find that a
 * lock is free, and tens of thousands to find the head of a queue.
 *
 * <pre>
 * keys 1, 2 and 3 are deleted:      there are gaps at 1, at 2 and at 3
 * a scan from 0 finds 7 first:      there is one from 0 to 7, and the next scan starts at 7
 * 5 is created:                     there is one from 0 to 5, and one from after 5 to 7
 * </pre>
 *
 * <p>A gap is valid from a given revision; readers of older states ignore it. The apply thread
 * reports changes before it publishes them. Thread-safe.
 */
public final class EmptyRanges {
  private static final int GAPS_MAX = 1024;
  private static final int CREATED_MAX = 1024;

  /** Longer keys are not used as gap bounds, which limits memory use. */
  private static final int BOUND_BYTES_MAX = 256;

  private final ReentrantLock lock = new ReentrantLock();

  /** Disjoint gaps by start key. */
  @GuardedBy("lock")
  private final TreeMap<Bytes, Gap> gaps = new TreeMap<>();

  /** The keys deleted by the newest batch that have a gap. */
  @GuardedBy("lock")
  private final List<Bytes> newest = new ArrayList<>();

  /** Recently created keys, to correct scans reported from an older state. */
  @GuardedBy("lock")
  private final Deque<Created> created = new ArrayDeque<>();

  /** The revision of the newest created key that is not in {@link #created}. */
  @GuardedBy("lock")
  private long unlisted;

  private volatile boolean isEmpty = true;

  /**
   * An empty key range.
   *
   * @param end the exclusive end; null if unbounded
   * @param since the first revision at which the gap is valid
   */
  private record Gap(@Nullable Bytes end, long since) {
    boolean endsBehind(Bytes key) {
      return end == null || end.compareTo(key) > 0;
    }

    boolean endsAt(Bytes key) {
      return end != null && end.equals(key);
    }

    /** Merges this gap with {@code next}, which starts where this one ends. */
    Gap joinedWith(Gap next) {
      return new Gap(next.end, Math.max(since, next.since));
    }
  }

  private record Created(Bytes key, long revision) {}

  /** Whether no gaps are known. */
  public boolean isEmpty() {
    return isEmpty;
  }

  /**
   * The rest of {@code range} after skipping any gap at its start that is valid at {@code
   * revision}.
   */
  public KeyRange skip(KeyRange range, long revision) {
    Bytes start = range.start();
    Bytes end = range.endExclusive();
    lock.lock();
    try {
      // Gaps can be adjacent, because they are valid from different revisions.
      for (Gap gap = at(start, revision); gap != null; gap = at(start, revision)) {
        start = gap.end();
        if (start == null || (end != null && start.compareTo(end) >= 0)) {
          return KeyRange.none();
        }
      }
    } finally {
      lock.unlock();
    }
    return end == null ? KeyRange.atLeast(start) : KeyRange.closedOpen(start, end);
  }

  @GuardedBy("lock")
  private @Nullable Gap at(Bytes key, long revision) {
    Map.Entry<Bytes, Gap> before = gaps.floorEntry(key);
    Gap gap = before == null ? null : before.getValue();
    return gap != null && gap.endsBehind(key) && gap.since() <= revision ? gap : null;
  }

  /** Records that a scan at {@code revision} found no key in [{@code start}, {@code end}). */
  public void found(Bytes start, @Nullable Bytes end, long revision) {
    lock.lock();
    try {
      Bytes deleted = gaps.ceilingKey(start);
      boolean isQuick = deleted == null || (end != null && deleted.compareTo(end) >= 0);
      if (isQuick || revision < unlisted) {
        return;
      }
      Bytes to = end;
      for (Created each : created) {
        if (each.revision() > revision
            && each.key().compareTo(start) >= 0
            && (to == null || each.key().compareTo(to) < 0)) {
          to = each.key();
        }
      }
      if (to == null || start.compareTo(to) < 0) {
        add(start, to, revision);
        join(start);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Records a batch that is about to be published.
   *
   * @param ranges ranges whose keys were all deleted, before {@code newKeys} were created
   * @param newKeys keys that did not exist continuously since the previous batch
   * @param deleted keys that no longer exist
   */
  public void onChange(
      List<KeyRange> ranges, List<Bytes> newKeys, List<Bytes> deleted, long revision) {
    lock.lock();
    try {
      // Merged only now, because the merged gaps were unusable until that batch was published.
      newest.forEach(this::join);
      newest.clear();
      ranges.forEach(range -> add(range.start(), range.endExclusive(), revision));
      newKeys.forEach(key -> create(key, revision));
      deleted.forEach(key -> add(key, after(key), revision));
      // Only keys that still have a gap, because a batch can delete very many.
      for (Bytes gone : deleted) {
        if (gaps.containsKey(gone)) {
          newest.add(gone);
        }
      }
      isEmpty = gaps.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private void create(Bytes key, long revision) {
    if (gaps.isEmpty() || key.length() >= BOUND_BYTES_MAX) {
      created.clear();
      unlisted = revision;
    } else {
      created.add(new Created(key, revision));
      if (created.size() > CREATED_MAX) {
        unlisted = created.remove().revision();
      }
    }
    Map.Entry<Bytes, Gap> around = gaps.floorEntry(key);
    if (around == null || !around.getValue().endsBehind(key)) {
      return;
    }
    Gap gap = around.getValue();
    gaps.remove(around.getKey());
    if (key.length() < BOUND_BYTES_MAX) {
      if (!key.equals(around.getKey())) {
        gaps.put(around.getKey(), new Gap(key, gap.since()));
      }
      if (gap.endsBehind(after(key))) {
        gaps.put(after(key), gap);
      }
    }
    if (gaps.size() > GAPS_MAX) {
      evict();
    }
  }

  /** Adds a gap, absorbing all gaps that it overlaps. */
  @GuardedBy("lock")
  private void add(Bytes start, @Nullable Bytes end, long since) {
    if (start.length() > BOUND_BYTES_MAX || (end != null && end.length() > BOUND_BYTES_MAX)) {
      return;
    }
    Map.Entry<Bytes, Gap> before = gaps.floorEntry(start);
    Bytes from = before != null && before.getValue().endsBehind(start) ? before.getKey() : start;
    Bytes to = end;
    long latest = since;
    Map<Bytes, Gap> within = end == null ? gaps.tailMap(from) : gaps.subMap(from, end);
    for (Gap gap : within.values()) {
      latest = Math.max(latest, gap.since());
      if (to != null && gap.endsBehind(to)) {
        to = gap.end();
      }
    }
    within.clear();
    if (gaps.size() >= GAPS_MAX) {
      evict();
    }
    gaps.put(from, new Gap(to, latest));
  }

  /** Evicts single-key gaps first, since they help only scans that pass over them. */
  @GuardedBy("lock")
  private void evict() {
    gaps.entrySet().removeIf(gap -> gap.getValue().endsAt(after(gap.getKey())));
    if (gaps.size() > GAPS_MAX / 2) {
      gaps.clear();
    }
  }

  /** Merges the gap that starts at {@code start}, if any, with its neighbors. */
  @GuardedBy("lock")
  private void join(Bytes start) {
    Gap gap = gaps.get(start);
    if (gap == null) {
      return;
    }
    Bytes from = start;
    Map.Entry<Bytes, Gap> before = gaps.lowerEntry(start);
    if (before != null && before.getValue().endsAt(start)) {
      gaps.remove(start);
      from = before.getKey();
      gap = before.getValue().joinedWith(gap);
    }
    Gap next = gap.end() == null ? null : gaps.remove(gap.end());
    gaps.put(from, next == null ? gap : gap.joinedWith(next));
  }

  private static Bytes after(Bytes key) {
    return key.concat(Bytes.of((byte) 0));
  }

  /** Drops all gaps, because the content was replaced with that of {@code revision}. */
  public void clear(long revision) {
    lock.lock();
    try {
      gaps.clear();
      newest.clear();
      created.clear();
      unlisted = revision;
      isEmpty = true;
    } finally {
      lock.unlock();
    }
  }
}
