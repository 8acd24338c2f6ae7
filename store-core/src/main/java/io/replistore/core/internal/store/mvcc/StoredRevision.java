package io.replistore.core.internal.store.mvcc;

import io.replistore.api.StoredList;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The events of a revision that is too large for the heap. Caches the most recently used piece, and
 * the position of every 256th event for fast access to the rest.
 */
final class StoredRevision extends StoredList<Event> {
  private static final int MARKED_EVERY = 256;
  private static final int PIECE_EVENTS_MAX = 256;

  /** A piece ends after this many bytes. One event may be larger. */
  private static final long PIECE_BYTES_MAX = 1 << 20;

  private final MvccStore store;
  private final EventSelection selection;
  private final long main;
  private final int size;

  /** The sub revisions of the marked events. */
  private final int[] marks;

  private volatile Piece piece = new Piece(0, List.of());

  private record Piece(int start, List<Event> events) {
    boolean includes(int index) {
      return index >= start && index - start < events.size();
    }
  }

  private StoredRevision(
      MvccStore store, EventSelection selection, long main, int size, int[] marks) {
    this.store = store;
    this.selection = selection;
    this.main = main;
    this.size = size;
    this.marks = marks;
  }

  /** The events of revision {@code main} in {@code selection}. Scans the revision once. */
  static StoredRevision of(MvccStore store, ReadView view, EventSelection selection, long main) {
    int size = 0;
    IntStream.Builder marks = IntStream.builder();
    try (StorageIterator records = records(view, main, 0)) {
      for (; records.isValid(); records.next()) {
        if (selection.includes(records.value())) {
          if (size % MARKED_EVERY == 0) {
            marks.add(RevisionCodec.sub(records.key()));
          }
          size++;
        }
      }
    }
    return new StoredRevision(store, selection, main, size, marks.build().toArray());
  }

  private static StorageIterator records(ReadView view, long main, int sub) {
    return view.snapshot()
        .iterator(Table.REVISIONS, RevisionCodec.encode(main, sub), RevisionCodec.lowest(main + 1));
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Event get(int index) {
    Objects.checkIndex(index, size);
    Piece held = piece;
    if (!held.includes(index)) {
      held = new Piece(index, store.read(view -> read(view, index)));
      piece = held;
    }
    return held.events().get(index - held.start());
  }

  private List<Event> read(ReadView view, int index) {
    EventReader.checkReadable(view, main);
    List<Event> events = new ArrayList<>();
    long bytes = 0;
    int at = index - index % MARKED_EVERY;
    try (StorageIterator records = records(view, main, marks[index / MARKED_EVERY])) {
      for (; records.isValid() && events.size() < PIECE_EVENTS_MAX; records.next()) {
        byte[] record = records.value();
        if (!selection.includes(record) || at++ < index) {
          continue;
        }
        Event event = selection.event(view, record, main);
        bytes += EventSelection.bytes(event);
        if (bytes > PIECE_BYTES_MAX && !events.isEmpty()) {
          break;
        }
        events.add(event);
      }
    }
    return events;
  }
}
