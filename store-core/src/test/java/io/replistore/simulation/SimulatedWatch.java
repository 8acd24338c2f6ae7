package io.replistore.simulation;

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
import io.replistore.api.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A watch as an application uses it: when its member stops, it resumes on another member at the
 * revision that it has reached. Checks every signal against the history.
 *
 * <p>The main rule: a signal up to revision {@code R} carries exactly the matching events between
 * the previously covered revision and {@code R}.
 */
final class SimulatedWatch implements WatchListener {
  private final Truth truth;
  private final Coverage coverage;
  private final KeyRange range;
  private final WatchOptions options;

  /** All matching events up to this revision have been delivered. */
  private long covered;

  private @Nullable Replica replica;
  private @Nullable Watcher watcher;
  private @Nullable WatchSignal end;
  private boolean closing;
  private @Nullable AssertionError failure;

  SimulatedWatch(Truth truth, Coverage coverage, KeyRange range, WatchOptions options) {
    this.truth = truth;
    this.coverage = coverage;
    this.range = range;
    this.options = options;
  }

  /** Opens the watch on {@code at} for the first time. */
  void open(Replica at) {
    covered = options.start().map(start -> start.value() - 1).orElse(at.revision());
    replica = at;
    watcher = at.watch(range, options, this);
  }

  /** Reopens the watch at the revision that it has reached. */
  void resume(Replica at) {
    replica = at;
    watcher = at.watch(range, options.from(Revision.of(covered + 1)), this);
    coverage.count("watch resumed");
  }

  /** Its member has stopped without a final signal. */
  void lose() {
    replica = null;
    watcher = null;
  }

  boolean isAt(Replica other) {
    return replica == other;
  }

  /** Whether its member has stopped and it must be reopened. */
  boolean isLost() {
    return replica == null && !isOver();
  }

  /** Whether it is open on a member. */
  boolean isOpen() {
    return replica != null && !isOver();
  }

  /** Whether it has ended or was closed. */
  boolean isOver() {
    return end != null || closing;
  }

  void requestProgress() {
    watcher.requestProgress();
  }

  void close() {
    closing = true;
    watcher.close();
  }

  @Override
  public void onSignal(WatchSignal signal) {
    if (replica == null) {
      return; // a crashed member's remaining signals are dropped
    }
    try {
      check(end == null, "a call after the last", signal);
      take(signal);
    } catch (AssertionError e) {
      failure = failure == null ? e : failure;
    }
  }

  private void take(WatchSignal signal) {
    if (signal instanceof Events events) {
      check(!events.events().isEmpty(), "no events", signal);
      cover(events.events(), events.revision().value(), signal);
      coverage.count("events signalled");
    } else if (signal instanceof Progress progress) {
      cover(List.of(), progress.revision().value(), signal);
      coverage.count("progress signalled");
    } else if (signal instanceof Compacted compacted) {
      end = signal;
      check(compacted.requested().value() > covered, "needed less", signal);
      cover(List.of(), compacted.requested().value() - 1, signal);
      long compact = compacted.compactRevision().value();
      check(compacted.requested().value() < compact, "was not compacted", signal);
      check(compact <= replica.compactRevision(), "is not compacted yet", signal);
      coverage.count("watch compacted");
    } else {
      end = signal;
      check(
          closing && signal.equals(new WatchSignal.Closed(null)),
          "it was not closed by the application",
          signal);
    }
  }

  private void cover(List<Event> events, long upTo, WatchSignal signal) {
    check(upTo <= replica.revision(), "the member is not there yet", signal);
    check(upTo >= covered, "goes back from " + covered, signal);
    List<Event> expected = wanted(covered + 1, upTo);
    check(expected.size() == events.size(), "not " + expected, signal);
    for (int i = 0; i < events.size(); i++) {
      check(isAsExpected(events.get(i), expected.get(i)), "not " + expected.get(i), signal);
    }
    covered = upTo;
  }

  private List<Event> wanted(long from, long to) {
    List<Event> wanted = new ArrayList<>();
    for (Event event : truth.events(from, to)) {
      boolean type = event.type() == Event.Type.PUT ? options.puts() : options.deletes();
      if (type && range.contains(event.key())) {
        wanted.add(event);
      }
    }
    return wanted;
  }

  private boolean isAsExpected(Event event, Event expected) {
    if (event.type() != expected.type() || !event.keyValue().equals(expected.keyValue())) {
      return false;
    }
    if (!options.previous()) {
      return event.previous() == Previous.NOT_REQUESTED && event.previousKeyValue() == null;
    }
    boolean compactedAway =
        event.previous() == Previous.COMPACTED
            && expected.previous() == Previous.PRESENT
            && event.previousKeyValue() == null
            && expected.revision().value() <= replica.compactRevision();
    return event.equals(expected) || compactedAway;
  }

  private void check(boolean condition, String what, WatchSignal signal) {
    if (!condition) {
      throw new AssertionError(
          what + ": " + signal + " " + this + " at " + replica + ", covered " + covered);
    }
  }

  void throwIfFailed() {
    if (failure != null) {
      throw failure;
    }
  }

  /** Once the simulation is idle, it has ended or received all matching events. */
  void checkComplete() {
    List<Event> missed = wanted(covered + 1, truth.revision());
    if (!isOver() && !missed.isEmpty()) {
      throw new AssertionError(this + " never received " + missed);
    }
  }

  @Override
  public String toString() {
    return "watch of " + range + " " + options;
  }
}
