package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.store.codec.HistoryCodec;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads past changes from the storage for watchers that are catching up. Thread-safe. */
public final class EventReader {
  /** A page ends after this many records, even if only a few of them are in the range. */
  private static final int RECORDS_MAX = 10_000;

  /**
   * After scanning this many records, check whether the range has fewer versions than this limit.
   * So few versions can be found in the index without reading the changes to all other keys.
   */
  private static final int VERSIONS_MAX = 1_000;

  /**
   * A page ends after this many bytes of events. Skipping this many bytes of unrelated changes also
   * triggers the check described at {@link #VERSIONS_MAX}.
   */
  private static final long BYTES_MAX = 1 << 20;

  /** A page ends after this many bytes of changes that are not in the range. */
  private static final long PASSED_BYTES_MAX = 16 * BYTES_MAX;

  /**
   * The events of one revision are held on the heap up to this size. The events of a larger
   * revision are read lazily.
   */
  static final long REVISION_BYTES_MAX = 8 << 20;

  /** A seek is cheaper than stepping over more old versions than this, or over their tombstones. */
  private static final int STEPS_PER_SEEK = 4;

  private final MvccStore store;

  public EventReader(MvccStore store) {
    this.store = store;
  }

  /**
   * A part of the history.
   *
   * @param events the changes in this page, in order
   * @param next the revision where the next page begins
   */
  public record Page(List<Event> events, long next) {}

  /**
   * Reads the changes in {@code selection} from revision {@code from} on, up to the end of the
   * revision in which {@code eventsMax}, or 1 MiB, is reached. A revision that is too large for the
   * heap is a page by itself, and its events are a {@link io.replistore.api.StoredList}.
   *
   * @throws CompactedException if {@code from} is below the compact revision
   */
  public Page read(EventSelection selection, long from, int eventsMax) {
    return store.read(view -> {
      checkReadable(view, from);
      return selection.range().isSingle()
          ? readVersions(
              view,
              selection,
              versions(view, selection.range().start(), from, eventsMax),
              eventsMax)
          : readRange(view, selection, from, eventsMax);
    });
  }

  private Page readRange(ReadView view, EventSelection selection, long from, int eventsMax) {
    List<Event> events = new ArrayList<>();
    try (StorageIterator records =
        view.snapshot().iterator(Table.REVISIONS, RevisionCodec.lowest(from), null)) {
      long last = from - 1;
      long bytes = 0;
      int before = 0; // how many events are of earlier revisions, and their size
      long bytesBefore = 0;
      long passed = 0; // bytes of skipped records
      boolean mayHaveFew = true;
      for (int checked = 0; records.isValid(); records.next(), checked++) {
        long main = RevisionCodec.main(records.key());
        if (main != last) {
          if (events.size() >= eventsMax
              || checked >= RECORDS_MAX
              || bytes >= BYTES_MAX
              || passed >= PASSED_BYTES_MAX) {
            return new Page(events, main);
          }
          last = main;
          before = events.size();
          bytesBefore = bytes;
        }
        if (mayHaveFew && (checked >= VERSIONS_MAX || passed >= BYTES_MAX)) {
          Versions few = fewVersions(view, selection.range(), from);
          if (few != null) {
            return readVersions(view, selection, few, eventsMax);
          }
          mayHaveFew = false;
        }
        byte[] record = records.value();
        if (selection.includes(record)) {
          Event event = selection.event(view, record, main);
          bytes += EventSelection.bytes(event);
          if (bytes - bytesBefore > REVISION_BYTES_MAX && events.size() > before) {
            return before > 0
                ? new Page(events.subList(0, before), main)
                : new Page(StoredRevision.of(store, view, selection, main), main + 1);
          }
          events.add(event);
        } else {
          passed += record.length;
        }
      }
    }
    return new Page(events, Math.max(from, view.revision() + 1));
  }

  /** Reads a page from versions that were already found in the index. */
  private static Page readVersions(
      ReadView view, EventSelection selection, Versions versions, int eventsMax) {
    List<Event> events = new ArrayList<>();
    long last = 0;
    long bytes = 0;
    for (IndexEntry version : versions.oldestFirst()) {
      if (version.mod() > last && (events.size() >= eventsMax || bytes >= BYTES_MAX)) {
        return new Page(events, version.mod());
      }
      last = version.mod();
      byte[] record = record(view, version);
      if (selection.includes(record)) {
        Event event = selection.event(view, record, version.mod());
        bytes += EventSelection.bytes(event);
        events.add(event);
      }
    }
    return new Page(events, versions.next());
  }

  /** The versions of some keys, from a start revision up to but excluding {@code next}. */
  private record Versions(List<IndexEntry> oldestFirst, long next) {}

  /**
   * All versions in {@code range} from revision {@code from} on; null if the range has too many.
   */
  private static @Nullable Versions fewVersions(ReadView view, KeyRange range, long from) {
    List<IndexEntry> versions = new ArrayList<>();
    byte[] start = HistoryCodec.start(range.start());
    byte[] end = HistoryCodec.end(range.endExclusive());
    long bytes = 0;
    try (StorageIterator all = view.snapshot().iterator(Table.INDEX, start, end)) {
      for (int checked = 0; all.isValid(); checked++) {
        byte[] key = all.key();
        IndexEntry version = HistoryCodec.decode(all.value(), HistoryCodec.mod(key));
        bytes += key.length + version.valueLength();
        if (checked == VERSIONS_MAX || bytes > BYTES_MAX) {
          return null;
        }
        if (version.mod() >= from) {
          versions.add(version);
        }
        if (version.mod() <= from && version.version() > STEPS_PER_SEEK) {
          all.seek(HistoryCodec.after(HistoryCodec.decodeKey(key)));
        } else {
          all.next();
        }
      }
    }
    versions.sort(Comparator.comparingLong(IndexEntry::mod).thenComparingInt(IndexEntry::sub));
    return new Versions(versions, Math.max(from, view.revision() + 1));
  }

  /**
   * Finds at most {@code max} versions of {@code key}. The index is sorted newest first, but the
   * oldest are needed, so this method scans a window of revisions that doubles in size until enough
   * versions are found or a window has too many. The first window cannot have too many, because a
   * revision changes a key at most once.
   */
  private static Versions versions(ReadView view, Bytes key, long from, int max) {
    List<IndexEntry> versions = new ArrayList<>();
    long next = from;
    // The bound keeps the iterator out of the tombstones of compacted versions.
    byte[] older = HistoryCodec.key(key, Math.max(from - 1, 0));
    try (StorageIterator newestFirst =
        view.snapshot().iterator(Table.INDEX, HistoryCodec.key(key, view.revision()), older)) {
      for (long span = max; next <= view.revision() && versions.size() < max; span *= 2) {
        long end = Math.min(next + span, view.revision() + 1);
        newestFirst.seek(HistoryCodec.key(key, end - 1));
        List<IndexEntry> found = downTo(next, newestFirst, max - versions.size());
        if (found.size() > max - versions.size()) {
          break;
        }
        Collections.reverse(found);
        versions.addAll(found);
        next = end;
      }
    }
    return new Versions(versions, next);
  }

  /** The versions down to revision {@code from}; one more than {@code max} if there are more. */
  private static List<IndexEntry> downTo(long from, StorageIterator newestFirst, int max) {
    List<IndexEntry> found = new ArrayList<>();
    for (; newestFirst.isValid() && found.size() <= max; newestFirst.next()) {
      long main = HistoryCodec.mod(newestFirst.key());
      if (main < from) {
        break;
      }
      found.add(HistoryCodec.decode(newestFirst.value(), main));
    }
    return found;
  }

  private static byte[] record(ReadView view, IndexEntry version) {
    byte[] key = RevisionCodec.encode(version.mod(), version.sub());
    byte[] record = view.snapshot().get(Table.REVISIONS, key);
    if (record == null) {
      throw new CorruptionException("the change of revision " + version.mod() + " is missing");
    }
    return record;
  }

  /** Checks that the changes from revision {@code from} on are not compacted. */
  static void checkReadable(ReadView view, long from) {
    if (from < view.compactRevision()) {
      throw new CompactedException(Revision.of(from), Revision.of(view.compactRevision()));
    }
  }
}
