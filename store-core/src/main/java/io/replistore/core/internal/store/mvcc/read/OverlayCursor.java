package io.replistore.core.internal.store.mvcc.read;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.codec.IndexEntry;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Iterates over stored keys, some of which are replaced by uncommitted or earlier versions. */
public final class OverlayCursor implements EntryCursor {
  private final EntryCursor stored;
  private final Iterator<Map.Entry<Bytes, Optional<IndexEntry>>> changes;
  private final Predicate<Bytes> isDeleted;
  private final Direction direction;
  private Map.@Nullable Entry<Bytes, Optional<IndexEntry>> change;

  /**
   * Creates a cursor, which closes {@code stored} at the end. In {@code changes}, an empty entry
   * means that the key was deleted.
   *
   * @param isDeleted whether a stored key that is not in {@code changes} was deleted
   */
  public OverlayCursor(
      EntryCursor stored,
      Iterator<Map.Entry<Bytes, Optional<IndexEntry>>> changes,
      Predicate<Bytes> isDeleted,
      Direction direction) {
    this.direction = direction;
    this.stored = stored;
    this.changes = changes;
    this.isDeleted = isDeleted;
    try {
      passDeleted();
      this.change = nextChange();
      settle();
    } catch (RuntimeException | Error e) {
      stored.close(); // The caller cannot close the stored cursor.
      throw e;
    }
  }

  private Map.@Nullable Entry<Bytes, Optional<IndexEntry>> nextChange() {
    return changes.hasNext() ? changes.next() : null;
  }

  private void nextStored() {
    stored.next();
    passDeleted();
  }

  private void passDeleted() {
    while (stored.isValid() && isDeleted.test(stored.key())) {
      stored.next();
    }
  }

  /** Skips deleted keys, and stored versions that were replaced by a change. */
  private void settle() {
    while (change != null) {
      int order = stored.isValid() ? direction.compare(change.getKey(), stored.key()) : -1;
      if (order > 0) {
        return;
      }
      if (order == 0) {
        nextStored();
      }
      if (change.getValue().isPresent()) {
        return;
      }
      change = nextChange();
    }
  }

  private boolean onChange() {
    return change != null
        && (!stored.isValid() || direction.compare(change.getKey(), stored.key()) < 0);
  }

  @Override
  public boolean isValid() {
    return change != null || stored.isValid();
  }

  @Override
  public void next() {
    if (onChange()) {
      change = nextChange();
    } else {
      nextStored();
    }
    settle();
  }

  @Override
  public Bytes key() {
    return change != null && onChange() ? change.getKey() : stored.key();
  }

  @Override
  public IndexEntry entry() {
    return change != null && onChange() ? change.getValue().orElseThrow() : stored.entry();
  }

  @Override
  public void close() {
    stored.close();
  }
}
