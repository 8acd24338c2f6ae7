package io.replistore.core.internal.recipes.queue;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.core.internal.recipes.queue.ClaimState.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tracks the claims held in this process and detects when they end. Not thread-safe. The returned
 * actions must be run with no lock held.
 */
final class HeldClaims {
  private final QueueKeys keys;
  private final QueueIndex index;
  private final Map<String, Held> held = new HashMap<>();

  /**
   * A claim.
   *
   * @param since the revision that created it
   * @param onGone takes what the deletion of its key has shown
   */
  record Held(String id, Revision since, Thread taker, Consumer<Change> onGone) {}

  HeldClaims(QueueKeys keys, QueueIndex index) {
    this.keys = keys;
    this.index = index;
  }

  /** Adds a claim. Returns the action to run if it is already gone and may have a successor. */
  List<Runnable> add(Held claim) {
    if (isMissing(claim)) {
      return List.of(missing(claim));
    }
    held.put(claim.id(), claim);
    return List.of();
  }

  void remove(Held claim) {
    held.remove(claim.id(), claim);
  }

  boolean has(String id) {
    return held.containsKey(id);
  }

  /** Whether {@code thread} has taken one of the claims. */
  boolean hasOneOf(Thread thread) {
    return held.values().stream().anyMatch(claim -> claim.taker().equals(thread));
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  /**
   * Checks all claims against a fresh listing.
   *
   * @param isRepaired whether the claims are from before a repair, so that none is too recent for
   *     the listing, whatever its revision
   */
  List<Runnable> afterReading(boolean isRepaired) {
    return held.values().stream()
        .filter(claim -> isRepaired ? !isListed(claim) : isMissing(claim))
        .map(this::missing)
        .toList();
  }

  /**
   * A completion also removes the item. If the item is gone, another consumer may have completed
   * it.
   */
  private Runnable missing(Held claim) {
    Change end = index.hasItem(claim.id()) ? Change.LOST : Change.GONE;
    return () -> claim.onGone().accept(end);
  }

  private boolean isMissing(Held claim) {
    // A very recent claim may not have reached the index yet.
    return !isListed(claim) && claim.since().isBefore(index.revision());
  }

  private boolean isListed(Held claim) {
    KeyValue there = index.claim(claim.id());
    return there != null && there.createRevision().equals(claim.since());
  }

  /** Detects ended claims. A completion removes the item in the same revision. */
  List<Runnable> after(List<Event> events) {
    List<Runnable> gone = new ArrayList<>();
    for (Event event : events) {
      Held claim = isEndOfClaim(event) ? held.get(keys.id(event.key())) : null;
      if (claim != null && claim.since().isBefore(event.revision())) {
        Change end =
            isCompleted(claim, event.revision(), events) ? Change.SEEN_COMPLETED : Change.LOST;
        gone.add(() -> claim.onGone().accept(end));
      }
    }
    return gone;
  }

  private boolean isEndOfClaim(Event event) {
    return event.type() == Event.Type.DELETE && keys.part(event.key()) == QueueKeys.Part.CLAIM;
  }

  private boolean isCompleted(Held claim, Revision revision, List<Event> events) {
    return events.stream()
        .filter(event -> event.type() == Event.Type.DELETE && event.revision().equals(revision))
        .anyMatch(event -> event.key().equals(keys.item(claim.id())));
  }
}
