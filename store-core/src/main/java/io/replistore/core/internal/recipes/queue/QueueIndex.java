package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.recipes.runtime.RevisionStamps;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This process's view of a queue: its items, and which are claimed. It holds only the first
 * claimable items, up to a capacity. When these are {@link #isUsedUp used up}, the queue must be
 * listed again. Not thread-safe.
 */
final class QueueIndex {
  private final ItemOrder order;
  private final QueueKeys keys;
  private final Comparator<Item> inOrder;

  private Map<String, Item> items = new HashMap<>();
  private Map<String, KeyValue> claims = new HashMap<>();
  private Line line = new Line();

  /** The items that can be claimed, in their order. */
  private FreeItems free;

  /** The unclaimed items that wait for the end of a delay, as of {@link #nowMillis}. */
  private DelayedItems delayed;

  private long nowMillis = Long.MIN_VALUE;

  /** The last in order of all items that this process has ever reserved. */
  private @Nullable Item lastTaken;

  /** The items reserved by a consumer of this process that is about to claim them. */
  private final Set<String> reserved = new HashSet<>();

  /** Items that stay hidden until the index reaches a revision that a consumer has already seen. */
  private final Map<String, Revision> settled = new HashMap<>();

  private Revision revision = Revision.ZERO;

  /**
   * Starts empty, until the queue is listed.
   *
   * @param freeMax its capacity for claimable items; must exceed the number of threads that claim
   *     concurrently. It also holds a quarter as many delayed items
   */
  QueueIndex(ItemOrder order, QueueKeys keys, int freeMax) {
    this(order, keys, freeMax, false);
  }

  /** As above; see {@link FreeItems} for {@code looksPastRetries}. */
  QueueIndex(ItemOrder order, QueueKeys keys, int freeMax, boolean looksPastRetries) {
    this.order = order;
    this.keys = keys;
    this.inOrder =
        Comparator.<Item, String>comparing(item -> order.prefix(item.id()))
            .thenComparing(Item::added)
            .thenComparing(Item::id);
    this.free = new FreeItems(inOrder, freeMax, looksPastRetries);
    this.delayed = new DelayedItems(freeMax / 4, inOrder);
  }

  Revision revision() {
    return revision;
  }

  Line line() {
    return line;
  }

  /**
   * Replaces the content with the entries that were {@link #put} into {@code read}, which is the
   * queue as of {@code now}. {@code read} must not be used afterwards.
   */
  void reset(QueueIndex read, Revision now) {
    items = read.items;
    claims = read.claims;
    line = read.line;
    free = read.free;
    delayed = read.delayed;
    nowMillis = read.nowMillis;
    reserved.forEach(this::update);
    settled.keySet().forEach(this::update);
    revision = now; // may go back, because changes were applied during the listing
    moveTo(now);
  }

  /** Stops hiding items until a revision, because a repair has discarded that revision. */
  void forgetSettled() {
    settled.clear();
  }

  /** Whether all known items are taken, but there may be more. */
  boolean isUsedUp() {
    return free.isUsedUp();
  }

  /** Whether another listing would add items that may be due. */
  boolean canGrow(long millis) {
    return free.canGrow() && first(millis).isPresent();
  }

  boolean mayHideNewItems() {
    return free.mayHideNewItems();
  }

  /**
   * The later of {@code other} and the last claimable item; null if fewer than {@code count} are
   * claimable and there is space for more.
   */
  @Nullable Item lastOnceThereAre(int count, @Nullable Item other) {
    Item last = free.lastOnceThereAre(count);
    return last == null ? null : later(last, other);
  }

  /**
   * Ends a listing before {@code entry}, if neither it nor any higher key can be an item that is
   * wanted: one that fits the capacity and does not come after {@code lastWanted}.
   */
  boolean endBefore(KeyValue entry, @Nullable Item lastWanted) {
    if (lastWanted == null || keys.part(entry.key()) != QueueKeys.Part.ITEM) {
      return false;
    }
    String id = keys.id(entry.key());
    if (!order.fits(id)) {
      return false;
    }
    String prefix = order.prefix(id);
    Revision after = RevisionStamps.createdAfter(entry, id.substring(prefix.length()));
    Item earliestUnread =
        new Item(prefix, after.next(), after.next(), Deliveries.NONE, ItemOrder.ALWAYS_DUE, 0);
    if (free.isBeyond(earliestUnread)) {
      return true;
    }
    if (inOrder.compare(earliestUnread, lastWanted) <= 0) {
      return false;
    }
    free.omitFrom(earliestUnread, this::drop);
    return true;
  }

  private void drop(Item item) {
    items.remove(item.id());
  }

  /** Makes the items whose delay has ended claimable. The index may then be used up. */
  void endDelays(long millis, long nanos) {
    nowMillis = millis;
    Item unknown = delayed.pollEvicted(millis);
    if (unknown != null) {
      free.omitRetriesFrom(unknown, this::drop);
    }
    for (Item item = delayed.pollEnded(millis); item != null; item = delayed.pollEnded(millis)) {
      open(item.openSince(nanos));
    }
  }

  /** When to call {@link #endDelays} next; {@link Long#MAX_VALUE} if no item is delayed. */
  long nextDelayEndMillis() {
    return delayed.nextEndMillis();
  }

  void apply(Event event, long nanos) {
    if (event.type() == Event.Type.PUT) {
      put(event.keyValue(), nanos);
    } else {
      delete(event.key(), nanos);
    }
  }

  /** All changes up to {@code now} are known. */
  void moveTo(Revision now) {
    if (now.isAfter(revision)) {
      revision = now;
    }
    for (String id : List.copyOf(settled.keySet())) {
      if (settled.computeIfPresent(id, (same, known) -> known.isAfter(revision) ? known : null)
          == null) {
        update(id);
      }
    }
  }

  /** Records that a watched key exists or has changed. */
  void put(KeyValue entry, long nanos) {
    String id = keys.id(entry.key());
    switch (keys.part(entry.key())) {
      case CLAIM -> {
        claims.put(id, entry);
        update(id);
      }
      case ITEM -> {
        if (order.fits(id)) {
          open(
              new Item(
                  id,
                  entry.createRevision(),
                  entry.modRevision(),
                  Deliveries.of(entry.value()),
                  order.dueMillis(id),
                  nanos));
        }
      }
      case LINE -> line.add(id, entry);
    }
  }

  private void delete(Bytes key, long nanos) {
    String id = keys.id(key);
    switch (keys.part(key)) {
      case CLAIM -> {
        claims.remove(id);
        Item item = items.get(id);
        if (item != null) {
          open(item.openSince(nanos));
        }
      }
      case ITEM -> forget(id);
      case LINE -> line.remove(id);
    }
  }

  private void open(Item item) {
    forget(item.id());
    items.put(item.id(), item);
    update(item.id());
  }

  private void forget(String id) {
    Item item = items.remove(id);
    if (item != null) {
      free.remove(item);
      delayed.remove(item);
    }
  }

  /** Recomputes whether an item can be claimed. */
  private void update(String id) {
    Item item = items.get(id);
    if (item == null) {
      return;
    }
    if (claims.containsKey(id) || reserved.contains(id) || settled.containsKey(id)) {
      free.remove(item);
      delayed.remove(item);
    } else if (item.deliveries().notBeforeMillis() > nowMillis) {
      free.remove(item); // it is there if the wall clock was set back
      Item evicted = delayed.add(item);
      if (evicted != null) {
        items.remove(evicted.id());
      }
    } else {
      free.add(item, this::drop);
    }
  }

  /**
   * Whether another worker or a consumer takes items. While they are busy, consumers and the
   * workers of 0.5.0 have a claim instead of a place.
   */
  boolean hasPeers(String ownPlacePrefix) {
    return line.hasOtherThan(ownPlacePrefix)
        || claims.values().stream().anyMatch(c -> !c.valueUtf8().startsWith(QueueKeys.BY_WORKER));
  }

  boolean hasItem(String id) {
    return items.containsKey(id);
  }

  @Nullable KeyValue claim(String id) {
    return claims.get(id);
  }

  /** Reserves an item, hiding it from this process's other consumers until it is given back. */
  void take(String id) {
    Item item = items.get(id);
    if (item != null) {
      lastTaken = later(item, lastTaken);
    }
    reserved.add(id);
    update(id);
  }

  @Nullable Item lastTaken() {
    return lastTaken;
  }

  private Item later(Item item, @Nullable Item other) {
    return other == null || inOrder.compare(item, other) > 0 ? item : other;
  }

  boolean isReserved(String id) {
    return reserved.contains(id);
  }

  boolean hasReserved() {
    return !reserved.isEmpty();
  }

  /** Ends a reservation. The consumer has seen the item's state up to {@code known}. */
  void release(String id, Revision known) {
    reserved.remove(id);
    if (known.isAfter(revision)) {
      settled.put(id, known);
    }
    update(id);
  }

  /** The items that can be claimed, in their order; those that are not due yet are the last. */
  Iterable<Item> free() {
    return free.head();
  }

  /** The {@linkplain Item#isNew new} ones. They can include items behind unknown retries. */
  Iterable<Item> newItems() {
    return free.newItems();
  }

  boolean haveSamePriority(Item one, Item other) {
    return order != ItemOrder.PRIORITY || order.prefix(one.id()).equals(order.prefix(other.id()));
  }

  /** The first one that can be claimed now. */
  Optional<Item> first(long nowMillis) {
    return free.head().stream().findFirst().filter(item -> item.dueMillis() <= nowMillis);
  }
}
