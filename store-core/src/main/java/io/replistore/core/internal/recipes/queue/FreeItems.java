package io.replistore.core.internal.recipes.queue;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The first claimable items of a {@link QueueIndex}, up to a capacity. A worker that keeps failing
 * leaves most retries in the queue, where they would hide the new items behind them. For such a
 * worker, the retries give up half of the capacity. Not thread-safe.
 */
final class FreeItems {
  private final Comparator<Item> inOrder;
  private final int capacity;
  private final boolean looksPastRetries;
  private final TreeSet<Item> all;
  private final TreeSet<Item> newItems;
  private final TreeSet<Item> retries;

  /** The position from which all items are unknown; null if there is none. */
  private @Nullable Item firstOmitted;

  /** The position from which the retries are unknown; never after {@link #firstOmitted}. */
  private @Nullable Item firstOmittedRetry;

  FreeItems(Comparator<Item> inOrder, int capacity, boolean looksPastRetries) {
    this.inOrder = inOrder;
    this.capacity = capacity;
    this.looksPastRetries = looksPastRetries;
    all = new TreeSet<>(inOrder);
    newItems = new TreeSet<>(inOrder);
    retries = new TreeSet<>(inOrder);
  }

  /** Adds an item if it fits. Passes each item that does not, or no longer, to {@code dropped}. */
  void add(Item item, Consumer<Item> dropped) {
    if (isFrom(item.isNew() ? firstOmitted : firstOmittedRetry, item)) {
      dropped.accept(item);
      return;
    }
    all.add(item);
    (item.isNew() ? newItems : retries).add(item);
    if (all.size() <= capacity) {
      return;
    }
    if (looksPastRetries && retries.size() > capacity / 2) {
      omitRetriesFrom(retries.last(), dropped);
    } else {
      omitFrom(all.last(), dropped);
    }
  }

  void remove(Item item) {
    all.remove(item);
    newItems.remove(item);
    retries.remove(item);
  }

  /** Records that the items from {@code position} on are unknown. */
  void omitFrom(Item position, Consumer<Item> dropped) {
    firstOmitted = isFrom(firstOmitted, position) ? firstOmitted : position;
    drop(all, position, dropped);
  }

  /** The same if only retries are unknown. */
  void omitRetriesFrom(Item position, Consumer<Item> dropped) {
    if (looksPastRetries) {
      drop(retries, position, dropped);
    } else {
      omitFrom(position, dropped);
    }
  }

  private void drop(SortedSet<Item> from, Item position, Consumer<Item> dropped) {
    firstOmittedRetry = isFrom(firstOmittedRetry, position) ? firstOmittedRetry : position;
    for (Item item : List.copyOf(from.tailSet(position))) {
      remove(item);
      dropped.accept(item);
    }
  }

  private boolean isFrom(@Nullable Item position, Item item) {
    return position != null && inOrder.compare(item, position) >= 0;
  }

  /** Whether {@code position} is after the first unknown item, so that nothing there can fit. */
  boolean isBeyond(Item position) {
    return firstOmitted != null && inOrder.compare(position, firstOmitted) > 0;
  }

  /** The items before the first unknown one, in their order. */
  Collection<Item> head() {
    return firstOmittedRetry == null ? all : all.headSet(firstOmittedRetry);
  }

  /** The known {@linkplain Item#isNew new} items, in their order. */
  Collection<Item> newItems() {
    return newItems;
  }

  /** Whether the {@link #head} is empty, but there may be more. */
  boolean isUsedUp() {
    return firstOmittedRetry != null && head().isEmpty();
  }

  /** Whether another listing would lengthen the {@link #head}. */
  boolean canGrow() {
    return firstOmittedRetry != null && all.size() < capacity / 2;
  }

  /** Whether no new item is known, but there may be one. */
  boolean mayHideNewItems() {
    return firstOmitted != null && newItems.isEmpty();
  }

  /** The last item; null while a listing that wants {@code count} of them must continue. */
  @Nullable Item lastOnceThereAre(int count) {
    // A listing that stopped at half of the capacity could always grow, and so never be the last.
    boolean isEnough =
        all.size() >= Math.min(count, capacity)
            && (!looksPastRetries || newItems.size() >= Math.min(count, capacity / 2));
    return isEnough ? all.last() : null;
  }
}
