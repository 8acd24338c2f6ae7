package io.replistore.core.internal.store.watch;

import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.Event.Previous;
import io.replistore.api.watch.WatchSignal.Events;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes the events of a commit to the synced watchers that match them. The cost depends on the
 * number of events and matching watchers, but not on the number of all watchers. Guarded by the
 * hub's lock.
 */
final class FanOut {
  private final WatcherIndex index;
  private final RecentEvents recent;

  /** The groups that match the current commit; empty between commits. */
  private final List<WatcherGroup> touched = new ArrayList<>();

  /** Accounts in {@code recent} for the events delivered to the watchers in {@code index}. */
  FanOut(WatcherIndex index, RecentEvents recent) {
    this.index = index;
    this.recent = recent;
  }

  /**
   * The metadata of a commit that watchers need besides its events.
   *
   * @param revision the commit's last revision
   * @param lacksPrevious whether any event is missing its previous entry, because no watcher wanted
   *     previous entries when the events were collected, or because the entry was not in memory
   */
  record Commit(Revision revision, boolean lacksPrevious) {}

  /** Whether some event lacks the previous entry. */
  static boolean lacksPrevious(List<Event> events) {
    for (Event event : events) {
      if (event.previous() == Previous.NOT_REQUESTED) {
        return true;
      }
    }
    return false;
  }

  /**
   * The events from revision {@code next} on, for a watcher that has already read earlier events.
   */
  static Events from(long next, Events matching) {
    List<Event> events = matching.events();
    if (events.getFirst().revision().value() >= next) {
      return matching;
    }
    return new Events(
        events.stream().filter(event -> event.revision().value() >= next).toList(),
        matching.revision());
  }

  /**
   * Offers each watcher its events; returns the watchers that could not take the events and fell
   * behind.
   */
  List<HubWatcher> deliver(List<Event> events, long revision, boolean lacksPrevious) {
    Commit commit = new Commit(Revision.of(revision), lacksPrevious);
    for (Event event : events) {
      WatcherGroup.CommitEvent shared = new WatcherGroup.CommitEvent(event);
      index.forEachMatch(event.key(), group -> match(group, shared));
      if (shared.isMatched()) {
        recent.add(event);
      }
    }
    List<HubWatcher> fellBehind = new ArrayList<>();
    for (WatcherGroup group : touched) {
      recent.addShares(group.watchers().size());
      group.offer(commit, fellBehind);
    }
    touched.clear();
    return fellBehind;
  }

  /**
   * Offers {@code event} only to the single-key watchers of its key. Returns the watchers that
   * could not take the event and fell behind.
   */
  List<HubWatcher> deliverToWatchersOfKey(Event event) {
    WatcherGroup group = index.ofKey(event.key());
    if (group == null) {
      return List.of();
    }
    recent.add(event);
    recent.addShares(group.watchers().size());
    List<HubWatcher> fellBehind = new ArrayList<>();
    group.match(new WatcherGroup.CommitEvent(event));
    group.offer(new Commit(event.revision(), lacksPrevious(List.of(event))), fellBehind);
    return List.copyOf(fellBehind);
  }

  private void match(WatcherGroup group, WatcherGroup.CommitEvent event) {
    if (group.match(event)) {
      touched.add(group);
    }
  }
}
