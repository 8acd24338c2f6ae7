package io.replistore.core.internal.store.mvcc;

import java.util.concurrent.atomic.LongAdder;

/** Counts the changes since the store was opened. Thread-safe. */
public final class ChangeCounts {
  private final LongAdder puts = new LongAdder();
  private final LongAdder deletes = new LongAdder();
  private final LongAdder steps = new LongAdder();

  void onStep() {
    steps.increment();
  }

  void onPut() {
    puts.increment();
  }

  void onDelete() {
    deletes.increment();
  }

  /** Increases with each key or lease that changes, and so shows progress within one request. */
  public long steps() {
    return steps.sum();
  }

  /** How many times a key was put. */
  public long puts() {
    return puts.sum();
  }

  /** The number of key and range deletes, including deletes that matched no keys. */
  public long deletes() {
    return deletes.sum();
  }
}
