package io.replistore.core.internal.store.mvcc.read;

/** Counts the keys of a range by scanning it, in installments. Not thread-safe. */
@FunctionalInterface
public interface KeyCounter {
  /** Passes at most {@code keysMax} more keys, and returns the total; negative if keys remain. */
  long advance(long keysMax);

  /** Passes all remaining keys, and returns the total. */
  default long finish() {
    return advance(Long.MAX_VALUE);
  }
}
