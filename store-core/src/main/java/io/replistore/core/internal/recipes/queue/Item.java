package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Revision;
import io.replistore.core.internal.common.util.Nanos;

/**
 * An item as this process knows it, without its value.
 *
 * @param added its create revision
 * @param modified the revision that wrote {@code deliveries}
 * @param dueMillis its wall-clock due time
 * @param openSinceNanos when this process saw that it was unclaimed
 */
record Item(
    String id,
    Revision added,
    Revision modified,
    Deliveries deliveries,
    long dueMillis,
    long openSinceNanos) {
  Item openSince(long nanos) {
    return new Item(id, added, modified, deliveries, dueMillis, nanos);
  }

  /** Whether it has its whole budget: it was never delivered, or was always forgiven. */
  boolean isNew() {
    return deliveries.charged() == 0;
  }

  /** How long it has been both due and unclaimed. */
  long waitedNanos(long nowMillis, long nowNanos) {
    long sinceDue =
        dueMillis == ItemOrder.ALWAYS_DUE ? Long.MAX_VALUE : Nanos.ofMillis(nowMillis - dueMillis);
    return Math.min(sinceDue, nowNanos - openSinceNanos);
  }
}
