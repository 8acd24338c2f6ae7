package io.replistore.core.internal.store.watch;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.Event.Previous;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.WatchSignal.Compacted;
import io.replistore.api.watch.WatchSignal.Events;
import io.replistore.api.watch.WatchSignal.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Checks one watcher's signals against the history: filtering, order, uniqueness, atomicity,
 * reliability, resumption, progress, previous entries, and no call after the final one.
 *
 * <p>The main rule: a signal up to revision {@code R} carries exactly the matching events between
 * the previously covered revision and {@code R}.
 */
final class WatchChecker implements WatchListener {
  private final FakeEventHistory history;
  private final KeyRange range;
  private final EventFilter filter;
  private final @Nullable Long start;
  private final AtomicBoolean running = new AtomicBoolean();

  // Read by the test while the listener runs.
  private volatile long covered = -1;
  private volatile long registeredBy = Long.MAX_VALUE;
  private volatile int eventCount;
  private volatile @Nullable WatchSignal end;
  private volatile @Nullable AssertionError failure;

  WatchChecker(FakeEventHistory history, KeyRange range, WatchOptions options) {
    this.history = history;
    this.range = range;
    this.filter = EventFilter.of(options);
    this.start = options.start().map(Revision::value).orElse(null);
    if (start != null) {
      covered = start - 1;
    }
  }

  /** The registration returned at {@code revision}, so all later events must be delivered. */
  void registeredBy(long revision) {
    registeredBy = revision;
  }

  @Override
  public void onSignal(WatchSignal signal) {
    try {
      check(running.compareAndSet(false, true), "two calls at once", signal);
      check(end == null, "a call after the last", signal);
      take(signal);
      running.set(false);
    } catch (AssertionError e) {
      failure = e;
      throw e;
    }
  }

  private void take(WatchSignal signal) {
    if (signal instanceof Events events) {
      check(!events.events().isEmpty(), "no events", signal);
      cover(events.events(), events.revision().value(), signal);
      eventCount += events.events().size();
    } else if (signal instanceof Progress progress) {
      cover(List.of(), progress.revision().value(), signal);
    } else {
      end = signal;
      if (signal instanceof Compacted compacted) {
        check(
            compacted.requested().compareTo(compacted.compactRevision()) < 0, "not needed", signal);
        cover(List.of(), compacted.requested().value() - 1, signal);
      }
    }
  }

  private void cover(List<Event> events, long upTo, WatchSignal signal) {
    if (covered < 0) {
      coverFirst(events, upTo);
    }
    check(upTo >= covered, "goes back from " + covered, signal);
    List<Event> expected = wanted(covered + 1, upTo);
    check(expected.size() == events.size(), "not " + expected, signal);
    for (int i = 0; i < events.size(); i++) {
      check(isAsExpected(events.get(i), expected.get(i)), "not " + expected.get(i), signal);
    }
    covered = upTo;
  }

  /**
   * Without a start revision, the first signal shows the revision at which the watcher registered.
   */
  private void coverFirst(List<Event> events, long upTo) {
    long first = events.isEmpty() ? upTo + 1 : events.get(0).revision().value();
    covered = Math.min(first - 1, registeredBy);
  }

  private List<Event> wanted(long from, long to) {
    List<Event> wanted = new ArrayList<>();
    for (Event event : history.everything(range, from, to)) {
      if (filter.accepts(event)) {
        wanted.add(event);
      }
    }
    return wanted;
  }

  private boolean isAsExpected(Event event, Event expected) {
    if (!filter.previous()) {
      return event.equals(EventFilter.withoutPrevious(expected));
    }
    return event.equals(expected)
        || (event.previous() == Previous.COMPACTED
            && event.previousKeyValue() == null
            && expected.previous() == Previous.PRESENT
            && expected.revision().value() - 1 < history.compactRevision()
            && event.keyValue().equals(expected.keyValue()));
  }

  private void check(boolean condition, String what, WatchSignal signal) {
    if (!condition) {
      throw new AssertionError(
          what + ": " + signal + " range " + range + " " + filter + " covered " + covered);
    }
  }

  /** Whether the watcher has ended or received all matching events up to {@code revision}. */
  boolean isCompleteUpTo(long revision) {
    long from = covered < 0 ? Math.min(registeredBy, revision) + 1 : covered + 1;
    return end != null || wanted(from, revision).isEmpty();
  }

  void throwIfFailed() {
    AssertionError found = failure;
    if (found != null) {
      throw found;
    }
  }

  int eventCount() {
    return eventCount;
  }

  @Nullable WatchSignal end() {
    return end;
  }
}
