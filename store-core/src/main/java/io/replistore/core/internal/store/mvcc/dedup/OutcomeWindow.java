package io.replistore.core.internal.store.mvcc.dedup;

import io.replistore.core.internal.store.codec.RememberedOutcome;
import io.replistore.core.internal.store.codec.RememberedOutcome.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of the newest outcomes in a ring buffer. The table uses only primitive arrays,
 * because this many small, long-lived objects would burden the garbage collector.
 */
final class OutcomeWindow {
  /** The number of outcomes per page. Pages are allocated on demand. */
  private static final int PAGE_OUTCOMES = 1024;

  /** The number of longs per outcome; see {@link #write}. */
  private static final int FIELDS = 8;

  private static final int INDEX_FIELD = 2;

  private final int sizeMax;
  private final long[][] pages;

  /**
   * For each hash, the number of the newest outcome with that hash. Outcomes are numbered from one;
   * zero is none.
   */
  private long[] newest = new long[1];

  /** For each slot of the ring, the number of the next older outcome with the same hash. */
  private long[] older = {};

  private long last;
  private int size;

  OutcomeWindow(int sizeMax) {
    this.sizeMax = sizeMax;
    this.pages = new long[(sizeMax + PAGE_OUTCOMES - 1) / PAGE_OUTCOMES][];
  }

  @Nullable RememberedOutcome get(RememberedOutcome.Id id) {
    // Numbers decrease along a chain. So after the first outcome that was removed, all others were
    // removed too.
    for (long at = newest[hash(id)]; at > last - size; at = older[place(at)]) {
      long[] page = pages[place(at) / PAGE_OUTCOMES];
      int offset = offset(place(at));
      if (page[offset] == id.session() && page[offset + 1] == id.sequence()) {
        return read(page, offset);
      }
    }
    return null;
  }

  /**
   * Adds an outcome, and removes the oldest outcome if there are too many.
   *
   * @return the log index of the outcome that was removed; 0 if none was
   */
  long add(RememberedOutcome outcome) {
    if (size == older.length && size < sizeMax) {
      growIndex();
    }
    last++;
    int place = place(last);
    long[] page = pages[place / PAGE_OUTCOMES];
    if (page == null) {
      page = new long[Math.min(PAGE_OUTCOMES, sizeMax) * FIELDS];
      pages[place / PAGE_OUTCOMES] = page;
    }
    int offset = offset(place);
    long removedIndex = size == sizeMax ? page[offset + INDEX_FIELD] : 0;
    write(page, offset, outcome);
    link(last, outcome.id());
    size = Math.min(size + 1, sizeMax);
    return removedIndex;
  }

  /** Only called before the ring is full, so the outcomes are those numbered 1 to {@code last}. */
  private void growIndex() {
    int slots = (int) Math.min(sizeMax, Math.max(PAGE_OUTCOMES, 4L * size));
    newest = new long[slots];
    older = new long[slots];
    for (long at = 1; at <= last; at++) {
      link(at, read(pages[place(at) / PAGE_OUTCOMES], offset(place(at))).id());
    }
  }

  private void link(long number, RememberedOutcome.Id id) {
    int hash = hash(id);
    older[place(number)] = newest[hash];
    newest[hash] = number;
  }

  private static void write(long[] page, int offset, RememberedOutcome outcome) {
    page[offset] = outcome.id().session();
    page[offset + 1] = outcome.id().sequence();
    page[offset + INDEX_FIELD] = outcome.index();
    page[offset + 3] = outcome.term();
    page[offset + 4] = outcome.revision();
    page[offset + 5] = outcome.kind().code();
    page[offset + 6] = outcome.first();
    page[offset + 7] = outcome.second();
  }

  private static RememberedOutcome read(long[] page, int offset) {
    return new RememberedOutcome(
        new RememberedOutcome.Id(page[offset], page[offset + 1]),
        page[offset + INDEX_FIELD],
        page[offset + 3],
        page[offset + 4],
        Kind.of((byte) page[offset + 5]),
        page[offset + 6],
        page[offset + 7]);
  }

  private int place(long number) {
    return (int) ((number - 1) % sizeMax);
  }

  private static int offset(int place) {
    return place % PAGE_OUTCOMES * FIELDS;
  }

  private int hash(RememberedOutcome.Id id) {
    return Math.floorMod(id.hashCode(), newest.length);
  }
}
