package io.replistore.core.internal.store.mvcc;

import io.replistore.api.Bytes;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads past changes from the storage for one watcher that is catching up. Not thread-safe. */
public final class EventReader {
  /** A page ends after this many records, even if only a few of them are in the range. */
  private static final int RECORDS_MAX = 10_000;

  /** A page ends after this many bytes of events. */
  private static final long BYTES_MAX = 1 << 20;

  /** A page ends after this many bytes of changes that are not in the range. */
  private static final long PASSED_BYTES_MAX = 16 * BYTES_MAX;

  /**
   * The events of one revision are held on the heap up to this size. The events of a larger
   * revision are read lazily.
   */
  static final long REVISION_BYTES_MAX = 8 << 20;

  /** The changes that a search holds, in 8 bytes each. */
  private static final int FOUND_MAX = 1 << 16;

  private final MvccStore store;
  private final EventSelection selection;
  private final int foundMax;

  /** Only set during a read; {@link PausedSearches} has it between two pages. */
  private @Nullable ChangeSearch search;

  public EventReader(MvccStore store, EventSelection selection) {
    this(store, selection, FOUND_MAX);
  }

  EventReader(MvccStore store, EventSelection selection, int foundMax) {
    this.foundMax = foundMax;
    this.store = store;
    this.selection = selection;
  }

  /**
   * A part of the history.
   *
   * @param events the changes in this page, in order
   * @param next the revision where the next page begins
   */
  public record Page(List<Event> events, long next) {}

  /**
   * Reads the selected changes from revision {@code from} on, up to the end of the revision in
   * which {@code eventsMax}, or 1 MiB, is reached. A revision that is too large for the heap is a
   * page by itself, and its events are a {@link io.replistore.api.StoredList}.
   *
   * @throws CompactedException if {@code from} is below the compact revision
   */
  public Page read(long from, int eventsMax) {
    return store.read(view -> {
      checkReadable(view, from);
      if (selection.range().isSingle()) {
        return readVersions(
            view, versions(view, selection.range().start(), from, eventsMax), eventsMax);
      }
      search = view.searches().take(this);
      try {
        Page page = readRange(view, from, eventsMax);
        if (search != null && page.next() <= view.revision()) {
          view.searches().put(this, search);
        }
        return page;
      } finally {
        search = null;
      }
    });
  }

  private Page readRange(ReadView view, long from, int eventsMax) {
    List<Event> events = new ArrayList<>();
    try (StorageIterator records =
        view.snapshot().iterator(Table.REVISIONS, RevisionCodec.lowest(from), null)) {
      long last = from - 1;
      long bytes = 0;
      int before = 0; // how many events are of earlier revisions, and their size
      long bytesBefore = 0;
      long passed = 0; // bytes of skipped records
      for (int checked = 0; records.isValid(); checked++) {
        byte[] key = records.key();
        long main = RevisionCodec.main(key);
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
        if (search == null || !search.covers(main)) {
          search = new ChangeSearch(view, selection, main, foundMax);
        }
        byte[] record = records.value();
        boolean isEvent = selection.includes(record);
        if (isEvent) {
          Event event = selection.event(view, record, main);
          bytes += EventSelection.bytes(event);
          if (bytes - bytesBefore > REVISION_BYTES_MAX && events.size() > before) {
            return before > 0
                ? new Page(events.subList(0, before), main)
                : new Page(StoredRevision.of(store, view, selection, main), main + 1);
          }
          events.add(event);
          search.onEvent();
        } else {
          passed += record.length;
          search.onSkipped(view, main, record.length);
        }
        byte[] target = search.covers(main) && search.isComplete() ? search.after(key) : null;
        // Events often follow each other, and a step is cheaper than a seek.
        if (target == null || (isEvent && RevisionCodec.main(target) <= main + 1)) {
          records.next();
        } else {
          records.seek(target);
        }
      }
    }
    return new Page(events, Math.max(from, view.revision() + 1));
  }

  /** Reads a page from versions that were already found in the index. */
  private Page readVersions(ReadView view, Versions versions, int eventsMax) {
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

  /** The versions of a key, from a start revision up to but excluding {@code next}. */
  private record Versions(List<IndexEntry> oldestFirst, long next) {}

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
