package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes of a range in the index, so that a scan of the revisions can jump from one to
 * the next.
 *
 * <p>The scan costs a step for each change of the store, and the search a step for each key of the
 * range. Neither number is known in advance, so the two race: the records that the scan skips pay
 * for the steps of the search. The total is within a constant factor of the cheaper way, and a scan
 * that skips little never starts the search. Not thread-safe.
 */
final class ChangeSearch {
  /** A jump costs about as much as skipping this many records, so denser events gain nothing. */
  private static final int SKIPS_PER_EVENT = 8;

  /** Skipping this many bytes counts as skipping one more record. */
  private static final int BYTES_PER_SKIP = 1 << 10;

  /** This many skips pay for a step in the index, which bounds the waste if the scan wins. */
  private static final int SKIPS_PER_STEP = 4;

  /** The first skips earn an additional step each, because most watched ranges are small. */
  private static final int BONUS_MAX = 2_048;

  /** The steps that make it worthwhile to open an iterator. */
  private static final int STEPS_MIN = 128;

  /** A seek is cheaper than stepping over more old versions than this, or over their tombstones. */
  private static final int STEPS_PER_SEEK = 4;

  /** The objects of a search and of its reader. */
  private static final int OVERHEAD_BYTES = 400;

  private final EventSelection selection;
  private final int foundMax;
  private final long base;

  /** The search covers the revisions from {@code first} to {@code last}. */
  private long first;

  private long last;
  private long skips;
  private long steps;

  /** Where the search continues in the index; null once it is complete. */
  private byte @Nullable [] resumeAt;

  /** Each {@link #position} that was found; sorted once the search is complete. */
  private long[] found = {};

  private int size;

  /**
   * A search for the changes from revision {@code from} up to that of {@code view}.
   *
   * @param foundMax how many changes it may hold
   */
  ChangeSearch(ReadView view, EventSelection selection, long from, int foundMax) {
    this.foundMax = foundMax;
    this.selection = selection;
    this.base = from;
    this.first = from;
    this.last = Math.min(view.revision(), from + Integer.MAX_VALUE);
    this.resumeAt = HistoryCodec.start(selection.range().start());
  }

  /** Whether this search can serve a scan that is at {@code revision}. */
  boolean covers(long revision) {
    return first <= revision && revision <= last;
  }

  /** The approximate size on the heap, with the range, which outlives a closed watcher here. */
  long bytes() {
    Bytes end = selection.range().endExclusive();
    long bounds = (long) selection.range().start().length() + (end == null ? 0 : end.length());
    return OVERHEAD_BYTES
        + bounds
        + (resumeAt == null ? 0 : resumeAt.length)
        + (long) Long.BYTES * found.length;
  }

  /** Notes that the scan has found an event. */
  void onEvent() {
    skips -= SKIPS_PER_EVENT;
  }

  /** Notes that the scan has skipped a record of {@code revision}, and searches in return. */
  void onSkipped(ReadView view, long revision, int bytes) {
    skips += 1 + bytes / BYTES_PER_SKIP;
    long earned = skips / SKIPS_PER_STEP + Math.min(skips, BONUS_MAX);
    if (resumeAt != null && earned - steps >= STEPS_MIN) {
      first = revision;
      search(view, resumeAt, earned);
    }
  }

  boolean isComplete() {
    return resumeAt == null;
  }

  /** The key of the next change after the record at {@code key} that may be an event. */
  byte[] after(byte[] key) {
    long passed = position(RevisionCodec.main(key), RevisionCodec.sub(key));
    int index = Arrays.binarySearch(found, 0, size, passed);
    int next = index < 0 ? -index - 1 : index + 1;
    return next == size
        ? RevisionCodec.lowest(last + 1)
        : RevisionCodec.encode(revision(found[next]), (int) found[next]);
  }

  /** A later view will do, because only a compaction changes the versions up to {@link #last}. */
  private void search(ReadView view, byte[] start, long stepsMax) {
    byte[] end = HistoryCodec.end(selection.range().endExclusive());
    try (StorageIterator versions = view.snapshot().iterator(Table.INDEX, start, end)) {
      byte[] previous = start;
      for (int ofKey = 0; steps < stepsMax && versions.isValid(); steps++) {
        byte[] key = versions.key();
        byte[] value = versions.value();
        IndexEntry version = HistoryCodec.decode(value, HistoryCodec.mod(key));
        if (HistoryCodec.isTombstone(value) ? selection.deletes() : selection.puts()) {
          add(version);
        }
        // A key that is created again and again has many versions with a low number.
        ofKey = HistoryCodec.isSameKey(key, previous) ? ofKey + 1 : 1;
        previous = key;
        if (version.mod() <= first && Math.max(version.version(), ofKey) > STEPS_PER_SEEK) {
          versions.seek(HistoryCodec.after(HistoryCodec.decodeKey(key)));
        } else {
          versions.next();
        }
      }
      resumeAt = versions.isValid() ? versions.key() : null;
    }
    if (isComplete()) {
      Arrays.sort(found, 0, size);
    }
  }

  private void add(IndexEntry version) {
    if (size == foundMax) {
      dropNewerHalf();
    }
    if (version.mod() >= first && version.mod() <= last) {
      if (size == found.length) {
        found = Arrays.copyOf(found, Math.max(16, 2 * size));
      }
      found[size++] = position(version.mod(), version.sub());
    }
  }

  /** Bounds the memory of a watcher. Another search will find the dropped revisions. */
  private void dropNewerHalf() {
    Arrays.sort(found, 0, size);
    last = revision(found[size / 2]) - 1;
    while (size > 0 && revision(found[size - 1]) > last) {
      size--;
    }
  }

  /** A number that sorts like the record's key. */
  private long position(long revision, int sub) {
    return ((revision - base) << Integer.SIZE) | sub;
  }

  private long revision(long position) {
    return base + (position >>> Integer.SIZE);
  }
}
