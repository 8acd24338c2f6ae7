package io.replistore.examples;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import org.jspecify.annotations.Nullable;

/** Application code under test: a counter that all instances share. */
public final class HitCounter {
  private final ReplicatedStore store;
  private final String key;

  /** A counter in {@code key}. */
  public HitCounter(ReplicatedStore store, String key) {
    this.store = store;
    this.key = key;
  }

  /** Increments the counter and returns the new value. */
  public long increment() {
    while (true) {
      KeyValue found = store.kv().get(key).keyValue();
      long next = valueOf(found) + 1;
      Revision seen = found == null ? Revision.ZERO : found.modRevision();
      // If another client wrote first, retry with the value that it wrote.
      boolean isDone =
          store
              .txn()
              .when(Compare.modRevision(key).isEqualTo(seen))
              .then(Op.put(key, Long.toString(next)))
              .commit()
              .succeeded();
      if (isDone) {
        return next;
      }
    }
  }

  /** The current value. */
  public long value() {
    return valueOf(store.kv().get(key).keyValue());
  }

  private static long valueOf(@Nullable KeyValue entry) {
    return entry == null ? 0 : Long.parseLong(entry.valueUtf8());
  }
}
