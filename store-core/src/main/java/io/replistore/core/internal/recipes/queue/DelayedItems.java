package io.replistore.core.internal.recipes.queue;

import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The items of a {@link QueueIndex} that were released with a delay that has not ended. Beyond its
 * capacity it evicts those with the latest end, and remembers only when and from which position
 * they must be listed again. Not thread-safe.
 */
final class DelayedItems {
  private final TreeSet<Item> byEnd =
      new TreeSet<>(Comparator.comparingLong(DelayedItems::end).thenComparing(Item::id));
  private final int capacity;
  private final BinaryOperator<Item> earlier;

  /** The first evicted item in the order of the queue. */
  private @Nullable Item firstEvicted;

  /** The earliest end among the evicted items. */
  private long evictedEndMillis = Long.MAX_VALUE;

  DelayedItems(int capacity, Comparator<Item> inOrder) {
    this.capacity = capacity;
    this.earlier = BinaryOperator.minBy(inOrder);
  }

  private static long end(Item item) {
    return item.deliveries().notBeforeMillis();
  }

  /** Adds an item, and returns the one that was evicted for it, if any. */
  @Nullable Item add(Item item) {
    byEnd.add(item);
    if (byEnd.size() <= capacity) {
      return null;
    }
    Item evicted = byEnd.last();
    byEnd.remove(evicted);
    firstEvicted = firstEvicted == null ? evicted : earlier.apply(firstEvicted, evicted);
    evictedEndMillis = Math.min(evictedEndMillis, end(evicted));
    return evicted;
  }

  void remove(Item item) {
    byEnd.remove(item);
  }

  /** When the next delay ends; {@link Long#MAX_VALUE} if there is none. */
  long nextEndMillis() {
    return byEnd.isEmpty() ? evictedEndMillis : Math.min(evictedEndMillis, end(byEnd.first()));
  }

  /** Removes and returns an item whose delay has ended, if any. */
  @Nullable Item pollEnded(long nowMillis) {
    return byEnd.isEmpty() || end(byEnd.first()) > nowMillis ? null : byEnd.pollFirst();
  }

  /** The position from which to list again, once the delay of an evicted item has ended. */
  @Nullable Item pollEvicted(long nowMillis) {
    if (evictedEndMillis > nowMillis) {
      return null;
    }
    Item position = firstEvicted;
    firstEvicted = null;
    evictedEndMillis = Long.MAX_VALUE;
    return position;
  }
}
