package io.replistore.core.internal.store.watch;

import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal.Events;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The synced watchers of one range. These watchers share the work for a commit: events are matched
 * once for the group, and there is one signal for each filter. Guarded by the hub's lock.
 */
final class WatcherGroup {
  private final Set<HubWatcher> watchers = new LinkedHashSet<>();

  /** The current commit's events in this range; empty between commits. */
  private final List<CommitEvent> matched = new ArrayList<>();

  Set<HubWatcher> watchers() {
    return watchers;
  }

  /** Adds an event to the group. Returns true for the group's first event of a commit. */
  boolean match(CommitEvent event) {
    matched.add(event);
    event.isMatched = true;
    return matched.size() == 1;
  }

  /** Offers each watcher its share of the matched events, then clears them. */
  void offer(FanOut.Commit commit, List<HubWatcher> fellBehind) {
    Signals signals = new Signals(commit.revision());
    for (HubWatcher watcher : watchers) {
      Events events = signals.of(watcher.filter());
      if (!events.events().isEmpty() && !watcher.offer(events, commit)) {
        fellBehind.add(watcher);
      }
    }
    matched.clear();
  }

  /** The signal for each filter, created lazily. */
  private final class Signals {
    private final Events[] signals = new Events[EventFilter.COUNT];
    private final Revision revision;

    Signals(Revision revision) {
      this.revision = revision;
    }

    Events of(EventFilter filter) {
      int index = filter.index();
      Events signal = signals[index];
      if (signal == null) {
        signal = new Events(make(filter), revision);
        signals[index] = signal;
      }
      return signal;
    }

    /** An unmodifiable list, which watchers can share. */
    private List<Event> make(EventFilter filter) {
      Event[] events = new Event[matched.size()];
      int count = 0;
      for (CommitEvent event : matched) {
        if (filter.accepts(event.event)) {
          events[count++] = event.inFormFor(filter);
        }
      }
      return List.of(count == events.length ? events : Arrays.copyOf(events, count));
    }
  }

  /**
   * An event for several watchers, with and without the previous entry. All watchers share the same
   * two objects. Guarded by the hub's lock.
   */
  static final class CommitEvent {
    private final Event event;
    private @Nullable Event withoutPrevious;
    private boolean isMatched;

    CommitEvent(Event event) {
      this.event = event;
    }

    /** Whether any group matched the event. */
    boolean isMatched() {
      return isMatched;
    }

    Event inFormFor(EventFilter filter) {
      if (filter.previous()) {
        return event;
      }
      Event stripped = withoutPrevious;
      if (stripped == null) {
        stripped = EventFilter.withoutPrevious(event);
        withoutPrevious = stripped;
      }
      return stripped;
    }
  }
}
