package io.replistore.core.internal.recipes.lock;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.watch.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** This process's waiters for one key range, and the known state of its keys. Not thread-safe. */
final class Waiters {
  private final TreeMap<Revision, Waiter> waiting = new TreeMap<>();

  /** The waiters that want to be notified promptly if they have to wait. */
  private final List<Waiter> expedited = new ArrayList<>();

  /** The share of each key by its create revision, and the create revision of each key. */
  private final TreeMap<Revision, Long> keys = new TreeMap<>();

  private final Map<Bytes, Revision> created = new HashMap<>();
  private final Predecessors predecessors;

  /** All changes up to it are known; zero before the keys were read. */
  private Revision revision = Revision.ZERO;

  /** A waiter in a queue. Its methods must not block. */
  interface Waiter {
    Bytes key();

    /** When its own key was created. No two are the same. */
    Revision token();

    Predecessors predecessors();

    /** Its turn has come. This is the last call. */
    void onTurn();

    /** The queue is being watched, so it will be notified of its turn. Perhaps called late. */
    default void onWatched() {}

    /** It has to wait. Only called if it is impatient, and perhaps late. */
    void onBehind();

    /**
     * It is unknown whether it still has to wait. This is the last call.
     *
     * @param cause why the keys could not be read or watched; null if their history was compacted
     */
    void onUnknown(@Nullable StoreException cause);
  }

  /** Creates an empty set for the keys that {@code predecessors} reads, which all waiters share. */
  Waiters(Predecessors predecessors) {
    this.predecessors = predecessors;
  }

  void add(Waiter waiter, boolean isImpatient) {
    waiting.put(waiter.token(), waiter);
    if (isImpatient) {
      expedited.add(waiter);
    }
  }

  /** Marks {@code waiter} as impatient if it is still waiting. */
  void expedite(Waiter waiter) {
    if (waiting.containsKey(waiter.token())) {
      expedited.add(waiter);
    }
  }

  /** True if it was the last one. */
  boolean remove(Waiter waiter) {
    return waiting.remove(waiter.token(), waiter) && waiting.isEmpty();
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  List<Waiter> all() {
    return List.copyOf(waiting.values());
  }

  /** The keys were {@code read} at {@code now}. */
  void reset(List<KeyValue> read, Revision now) {
    read.forEach(this::put);
    revision = now;
  }

  /** Applies {@code events}, which are all changes up to {@code now}. */
  void apply(List<Event> events, Revision now) {
    for (Event event : events) {
      if (event.type() == Event.Type.PUT) {
        put(event.keyValue());
      } else {
        delete(event.key());
      }
    }
    revision = now;
  }

  private void put(KeyValue key) {
    created.put(key.key(), key.createRevision());
    keys.put(key.createRevision(), predecessors.share(key.value()));
  }

  private void delete(Bytes key) {
    Revision old = created.remove(key);
    if (old != null) {
      keys.remove(old);
    }
  }

  /**
   * Removes the waiters whose turn it is, and returns the notifications to run without the lock.
   */
  List<Runnable> notifications() {
    List<Runnable> notifications = new ArrayList<>();
    takeFirst(notifications);
    takeExpedited(notifications);
    return notifications;
  }

  /** A waiter's predecessors are a subset of the next waiter's, so each is summed only once. */
  private void takeFirst(List<Runnable> notifications) {
    long taken = 0;
    Iterator<Map.Entry<Revision, Long>> rest = keys.entrySet().iterator();
    Map.Entry<Revision, Long> next = rest.hasNext() ? rest.next() : null;
    while (!waiting.isEmpty()) {
      Waiter first = waiting.firstEntry().getValue();
      long space = first.predecessors().space();
      while (next != null && next.getKey().isBefore(first.token()) && taken <= space) {
        taken += next.getValue();
        next = rest.hasNext() ? rest.next() : null;
      }
      // A reader's own key is not watched. It only waits if a writer existed at its token, so the
      // deletion of that writer's key moves the revision past the token.
      if (taken > space || first.token().isAfter(revision)) {
        return;
      }
      waiting.remove(first.token());
      notifications.add(first::onTurn);
    }
  }

  private void takeExpedited(List<Runnable> notifications) {
    for (Iterator<Waiter> all = expedited.iterator(); all.hasNext(); ) {
      Waiter one = all.next();
      if (!waiting.containsKey(one.token())) {
        all.remove();
      } else if (!one.token().isAfter(revision)) {
        all.remove();
        notifications.add(one::onBehind);
      }
    }
  }
}
