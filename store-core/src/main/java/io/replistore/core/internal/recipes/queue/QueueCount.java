package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.List;
import java.util.Optional;

/**
 * The size of a queue at one revision, and the state of its key {@link QueueKeys#added} then.
 *
 * <p>Each bounded add puts that key, so its version counts the adds since. A producer therefore
 * only requires that they have not used up the free slots, and producers do not conflict.
 *
 * @param version zero if the key did not exist
 * @param created the key's create revision
 */
record QueueCount(long items, long version, Revision created) {
  /** Counts the items, linearizably. */
  static QueueCount read(RecipeStore store, QueueKeys keys) {
    TxnResult seen =
        store
            .txn()
            .then(Op.range(keys.items(), RangeOptions::countOnly), Op.get(keys.added()))
            .commit();
    KeyValue added = seen.range(1).first();
    long items = seen.range(0).count();
    return added == null
        ? new QueueCount(items, 0, Revision.ZERO)
        : new QueueCount(items, added.version(), added.createRevision());
  }

  /**
   * An upper bound for the count at the time of {@code added}; empty if that does not leave half of
   * the free slots.
   */
  Optional<QueueCount> advancedTo(KeyValue added, long sizeMax) {
    long adds = added.version() - version;
    return added.createRevision().equals(created) && adds >= 0 && adds <= (sizeMax - items) / 2
        ? Optional.of(new QueueCount(items + adds, added.version(), created))
        : Optional.empty();
  }

  /** Whether {@link #lastingGuard} can be true. */
  boolean isLasting(long sizeMax) {
    return version > 0 && items < sizeMax;
  }

  /**
   * Conditions under which the queue has fewer than {@code sizeMax} items, however old this count
   * is. They are false once the key was deleted, as by an add without a limit.
   */
  List<Compare> lastingGuard(Bytes added, long sizeMax) {
    return List.of(
        Compare.createRevision(added).isEqualTo(created),
        Compare.version(added).isGreaterThan(version - 1), // a restore can take it back
        Compare.version(added).isLessThan(version + Math.min(sizeMax - items, Integer.MAX_VALUE)));
  }

  /**
   * The same for the call that asked for this count, to which any later add without a limit is
   * concurrent. They outlast an empty queue if they can, because the version then counts from zero.
   */
  List<Compare> freshGuard(Bytes added, long sizeMax) {
    long free = sizeMax - items;
    long usable = Math.min(free, sizeMax - version);
    return usable > free / 2
        ? List.of(Compare.version(added).isLessThan(version + usable))
        : lastingGuard(added, sizeMax);
  }
}
