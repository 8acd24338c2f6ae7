package io.replistore.core.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.core.recipes.request.RevisionStamps;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This process's view of a queue: its items, and which are claimed. It holds only the first
 * claimable items, up to a capacity. When these are {@link #isUsedUp used up}, the queue must be
 * listed again. Not thread-safe.
 */
final class QueueIndex {
  private final ItemOrder order;
  private final QueueKeys keys;
  private final int freeMax;
  private final Comparator<Item> inOrder;

  private Map<String, Item> items = new HashMap<>();
  private Map<String, KeyValue> claims = new HashMap<>();
  private ConsumerLine line = new ConsumerLine();

  /** The items that can be claimed, in their order. */
  private TreeSet<Item> free;

  /** The unclaimed items that wait for the end of a delay, as of {@link #nowMillis}. */
  private DelayedItems delayed;

  private long nowMillis = Long.MIN_VALUE;

  /** The position from which items are unknown; null if all are known. */
  private @Nullable Item firstOmitted;

  /** The last in order of all items that this process has ever reserved. */
  private @Nullable Item lastTaken;

  /** The items reserved by a consumer of this process that is about to claim them. */
  private final Set<String> reserved = new HashSet<>();

  /** Items that stay hidden until the index reaches a revision that a consumer has already seen. */
  private final Map<String, Revision> settled = new HashMap<>();

  /** The entries of {@link #settled} by revision, possibly with stale ones. */
  private final PriorityQueue<Settled> nextSettled =
      new PriorityQueue<>(Comparator.comparing(Settled::known));

  private Revision revision = Revision.ZERO;

  /**
   * An item.
   *
   * @param added its create revision
   * @param modified the revision that wrote {@code deliveries}
   * @param dueMillis its wall-clock due time
   * @param openSinceNanos when this process saw that it was unclaimed
   */
  record Item(
      String mark,
      Revision added,
      Revision modified,
      Deliveries deliveries,
      long dueMillis,
      long openSinceNanos) {
    Item openSince(long nanos) {
      return new Item(mark, added, modified, deliveries, dueMillis, nanos);
    }
  }

  private record Settled(String mark, Revision known) {}

  /**
   * Starts empty, until the queue is listed.
   *
   * @param freeMax its capacity for claimable items; must exceed the number of threads that claim
   *     concurrently. It also holds a quarter as many delayed items
   */
  QueueIndex(ItemOrder order, QueueKeys keys, int freeMax) {
    this.order = order;
    this.keys = keys;
    this.freeMax = freeMax;
    this.inOrder =
        Comparator.<Item, String>comparing(item -> order.prefix(item.mark()))
            .thenComparing(Item::added)
            .thenComparing(Item::mark);
    this.free = new TreeSet<>(inOrder);
    this.delayed = new DelayedItems(freeMax / 4, inOrder);
  }

  Revision revision() {
    return revision;
  }

  /** The waiting consumers of all processes. */
  ConsumerLine line() {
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
    firstOmitted = read.firstOmitted;
    reserved.forEach(this::update);
    settled.keySet().forEach(this::update);
    revision = now; // may go back, because changes were applied during the listing
    moveTo(now);
  }

  /** Stops hiding items until a revision, because a repair has discarded that revision. */
  void forgetSettled() {
    settled.clear();
    nextSettled.clear();
  }

  /** Whether all known items are taken, but there may be more. */
  boolean isUsedUp() {
    return free.isEmpty() && firstOmitted != null;
  }

  /**
   * The later of {@code other} and the last claimable item; null if fewer than {@code count} are
   * claimable and there is space for more.
   */
  @Nullable Item lastOnceThereAre(int count, @Nullable Item other) {
    return free.size() < Math.min(count, freeMax) ? null : later(free.last(), other);
  }

  /**
   * Ends a listing before {@code entry}, if neither it nor any higher key can be an item that is
   * wanted: one that fits the capacity and does not come after {@code lastWanted}.
   */
  boolean endBefore(KeyValue entry, @Nullable Item lastWanted) {
    if (lastWanted == null || keys.part(entry.key()) != QueueKeys.Part.ITEM) {
      return false;
    }
    String mark = keys.mark(entry.key());
    if (!order.fits(mark)) {
      return false;
    }
    String prefix = order.prefix(mark);
    Revision after = RevisionStamps.createdAfter(entry, mark.substring(prefix.length()));
    Item earliestUnread =
        new Item(prefix, after.next(), after.next(), Deliveries.NONE, ItemOrder.ALWAYS_DUE, 0);
    if (firstOmitted != null && inOrder.compare(earliestUnread, firstOmitted) > 0) {
      return true;
    }
    if (inOrder.compare(earliestUnread, lastWanted) <= 0) {
      return false;
    }
    omitFrom(earliestUnread);
    return true;
  }

  private void omitFrom(Item position) {
    if (firstOmitted == null || inOrder.compare(position, firstOmitted) < 0) {
      firstOmitted = position;
      List.copyOf(free.tailSet(position)).forEach(item -> forget(item.mark()));
    }
  }

  /** Makes the items whose delay has ended claimable. The index may then be used up. */
  void endDelays(long millis, long nanos) {
    nowMillis = millis;
    Item unknown = delayed.pollEvicted(millis);
    if (unknown != null) {
      omitFrom(unknown);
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
    for (Settled next = nextSettled.peek();
        next != null && !next.known().isAfter(revision);
        next = nextSettled.peek()) {
      nextSettled.remove();
      if (settled.remove(next.mark(), next.known())) {
        update(next.mark());
      }
    }
  }

  /** Records that a watched key exists or has changed. */
  void put(KeyValue entry, long nanos) {
    String mark = keys.mark(entry.key());
    switch (keys.part(entry.key())) {
      case CLAIM -> {
        claims.put(mark, entry);
        update(mark);
      }
      case ITEM -> {
        if (order.fits(mark)) {
          open(
              new Item(
                  mark,
                  entry.createRevision(),
                  entry.modRevision(),
                  Deliveries.of(entry.value()),
                  order.dueMillis(mark),
                  nanos));
        }
      }
      case LINE -> line.add(mark, entry.createRevision());
    }
  }

  private void delete(Bytes key, long nanos) {
    String mark = keys.mark(key);
    switch (keys.part(key)) {
      case CLAIM -> {
        claims.remove(mark);
        Item item = items.get(mark);
        if (item != null) {
          open(item.openSince(nanos));
        }
      }
      case ITEM -> forget(mark);
      case LINE -> line.remove(mark);
    }
  }

  private void open(Item item) {
    forget(item.mark());
    items.put(item.mark(), item);
    update(item.mark());
  }

  private void forget(String mark) {
    Item item = items.remove(mark);
    if (item != null) {
      free.remove(item);
      delayed.remove(item);
    }
  }

  /** Recomputes whether an item can be claimed. */
  private void update(String mark) {
    Item item = items.get(mark);
    if (item == null) {
      return;
    }
    if (claims.containsKey(mark) || reserved.contains(mark) || settled.containsKey(mark)) {
      free.remove(item);
      delayed.remove(item);
    } else if (item.deliveries().notBeforeMillis() > nowMillis) {
      free.remove(item); // it is there if the wall clock was set back
      Item evicted = delayed.add(item);
      if (evicted != null) {
        items.remove(evicted.mark());
      }
    } else {
      addFree(item);
    }
  }

  private void addFree(Item item) {
    if (firstOmitted != null && inOrder.compare(item, firstOmitted) >= 0) {
      items.remove(item.mark());
      return;
    }
    free.add(item);
    if (free.size() > freeMax) {
      firstOmitted = free.last();
      forget(firstOmitted.mark());
    }
  }

  boolean hasItem(String mark) {
    return items.containsKey(mark);
  }

  @Nullable KeyValue claim(String mark) {
    return claims.get(mark);
  }

  /** Reserves an item, hiding it from this process's other consumers until it is given back. */
  void take(String mark) {
    Item item = items.get(mark);
    if (item != null) {
      lastTaken = later(item, lastTaken);
    }
    reserved.add(mark);
    update(mark);
  }

  Optional<Item> lastTaken() {
    return Optional.ofNullable(lastTaken);
  }

  private Item later(Item item, @Nullable Item other) {
    return other == null || inOrder.compare(item, other) > 0 ? item : other;
  }

  boolean isReserved(String mark) {
    return reserved.contains(mark);
  }

  boolean hasReserved() {
    return !reserved.isEmpty();
  }

  /** Ends a reservation. The consumer has seen the item's state up to {@code known}. */
  void release(String mark, Revision known) {
    reserved.remove(mark);
    if (known.isAfter(revision)) {
      settled.put(mark, known);
      nextSettled.add(new Settled(mark, known));
    }
    update(mark);
  }

  /** The items that can be claimed, in their order; those that are not due yet are the last. */
  Iterable<Item> free() {
    return free;
  }

  /** The claimable items after {@code item} that have its priority. */
  Stream<Item> following(Item item) {
    String priority = order == ItemOrder.PRIORITY ? order.prefix(item.mark()) : "";
    return free.tailSet(item, false).stream().takeWhile(next -> next.mark().startsWith(priority));
  }

  /** The first one that can be claimed now. */
  Optional<Item> first(long nowMillis) {
    return free.stream().findFirst().filter(item -> item.dueMillis() <= nowMillis);
  }

  /**
   * The line of waiting consumers of all processes, by the marks of their places. It only decides
   * which consumer tries to claim an item first, so a stale place at worst delays others by 100 ms.
   * Not thread-safe.
   */
  static final class ConsumerLine {
    private final Map<String, Revision> created = new HashMap<>();
    private final TreeMap<Revision, String> places = new TreeMap<>();

    /** The places that an in-flight claim will delete. */
    private final Set<String> leaving = new HashSet<>();

    void add(String place, Revision since) {
      created.put(place, since);
      if (!leaving.contains(place)) {
        places.put(since, place);
      }
    }

    void remove(String place) {
      leaving.remove(place);
      Revision since = created.remove(place);
      if (since != null) {
        places.remove(since, place);
      }
    }

    /** The owner of {@code place} was assigned an item, and deletes the place with its claim. */
    void leave(String place) {
      Revision since = created.get(place);
      if (since != null) {
        leaving.add(place);
        places.remove(since, place);
      }
    }

    /** The item was not claimed. */
    void stay(String place) {
      Revision since = created.get(place);
      if (leaving.remove(place) && since != null) {
        places.put(since, place);
      }
    }

    /** The places, longest-waiting first. */
    Iterable<String> places() {
      return places.values();
    }
  }
}
