package io.replistore.core.internal.store.mvcc.cache;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.core.internal.store.codec.IndexEntry;
import io.replistore.core.internal.store.mvcc.read.Direction;
import io.replistore.core.internal.store.mvcc.read.EntryCursor;
import io.replistore.core.internal.store.mvcc.read.KeyReader.Found;
import io.replistore.core.internal.store.mvcc.read.LatestCursor;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Iterates over the newest versions in a snapshot, and reports the keys passed so far as spans. */
final class CacheFillingCursor implements EntryCursor {
  /** Filling ends after this many keys that the caller has only counted. */
  private static final int COUNTED_MAX = 512;

  private final LatestCursor stored;
  private final Direction direction;
  private final Predicate<CachedRange> sink;

  /** The part of the range that is not reported yet; empty once filling has ended. */
  private KeyRange rest;

  /** The keys in that part so far, including the current key. */
  private final List<Found> passed = new ArrayList<>();

  private @Nullable Found current;
  private int counted;

  /** Creates a cursor. {@code sink} takes a span, and returns whether more spans are wanted. */
  CacheFillingCursor(
      StorageSnapshot snapshot, KeyRange range, Direction direction, Predicate<CachedRange> sink) {
    this.direction = direction;
    this.sink = sink;
    this.rest = range;
    this.stored = new LatestCursor(snapshot, range, direction);
    try {
      arrive();
    } catch (RuntimeException | Error e) {
      stored.close(); // The caller cannot close the stored cursor.
      throw e;
    }
  }

  private void arrive() {
    current = null;
    if (rest.isEmpty()) {
      return;
    }
    if (!stored.isValid()) {
      report(rest);
      return;
    }
    current = new Found(stored.key(), stored.entry());
    passed.add(current);
    counted++;
    if (passed.size() == RangeCache.SPAN_KEYS_MAX) {
      reportPassed();
    }
  }

  private void reportPassed() {
    Bytes last = passed.getLast().key();
    report(
        direction == Direction.ASCENDING
            ? Bounds.between(rest.start(), Bounds.after(last))
            : Bounds.between(last, rest.endExclusive()));
  }

  private void report(KeyRange covered) {
    List<Found> keys = new ArrayList<>(passed);
    passed.clear();
    if (direction == Direction.DESCENDING) {
      Collections.reverse(keys);
    }
    boolean continues = sink.test(new CachedRange(covered, keys)) && counted < COUNTED_MAX;
    rest = continues ? Bounds.rest(rest, covered, direction) : KeyRange.none();
  }

  @Override
  public boolean isValid() {
    return stored.isValid();
  }

  @Override
  public void next() {
    stored.next();
    arrive();
  }

  @Override
  public Bytes key() {
    return current == null ? stored.key() : current.key();
  }

  @Override
  public IndexEntry entry() {
    counted = 0;
    return current == null ? stored.entry() : current.entry();
  }

  @Override
  public void close() {
    stored.close();
    if (!passed.isEmpty()) {
      reportPassed();
    }
  }
}
