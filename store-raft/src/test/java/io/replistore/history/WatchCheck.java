package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.watch.Event;
import io.replistore.api.watch.WatchSignal;
import io.replistore.history.WatchRecord.Delivery;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** A watcher received exactly what the log contains: the W checks. */
final class WatchCheck {
  private record RevisionOfKey(long revision, Bytes key) {}

  private final WatchRecord watch;
  private final History.Origin origin;
  private final TreeMap<Long, List<Event>> wanted;
  private final Compactions compactions;
  private final PreviousEntries previous;
  private final Report report;

  private final Set<RevisionOfKey> reported = new HashSet<>();
  private long lastEvent;
  private long lastProgress;
  private long covered;
  private boolean ended;

  WatchCheck(
      WatchRecord watch,
      ChangeLog log,
      Compactions compactions,
      PreviousEntries previous,
      Report report) {
    this.watch = watch;
    this.origin = log.origin();
    this.wanted = log.wantedBy(watch);
    this.compactions = compactions;
    this.previous = previous;
    this.report = report;
    this.covered = watch.firstRequired() - 1;
  }

  void run(long newest) {
    checkOrigin();
    for (Delivery delivery : watch.deliveries()) {
      if (ended) {
        violation(Check.W6, covered, "received a signal after its end");
        return;
      }
      WatchSignal signal = delivery.signal();
      if (signal instanceof WatchSignal.Events events) {
        checkEvents(events, delivery.time());
      } else if (signal instanceof WatchSignal.Progress progress) {
        checkProgress(progress.revision().value());
      } else {
        ended = true;
        if (signal instanceof WatchSignal.Compacted compacted && !compactions.mayBeRepair()) {
          checkCompacted(compacted.compactRevision().value(), delivery.time());
        }
      }
    }
    checkComplete(newest);
  }

  /**
   * The events between a watch's resume point and the origin are unknown. Only a new store has no
   * events before its origin, wherever a watch starts.
   */
  private void checkOrigin() {
    boolean isRestored = origin.revision() > History.Origin.EMPTY.revision();
    if (isRestored && watch.firstRequired() < origin.revision() && !watch.deliveries().isEmpty()) {
      report.check(Check.R3);
      WatchSignal first = watch.deliveries().get(0).signal();
      if (first instanceof WatchSignal.Events || first instanceof WatchSignal.Progress) {
        violation(Check.R3, origin.revision(), "received " + Shown.of(first));
      }
    }
  }

  private void violation(Check check, long revision, String what) {
    report.violation(check, revision, what, watch);
  }

  private void checkEvents(WatchSignal.Events signal, long time) {
    for (Map.Entry<Long, List<Event>> part : ChangeLog.byRevision(signal).entrySet()) {
      checkFilter(part.getKey(), part.getValue());
      if (checkPlace(part.getKey(), part.getValue())) {
        checkNothingMissed(part.getKey());
        checkContent(part.getKey(), part.getValue());
      }
    }
    signal.events().forEach(event -> checkPrevious(event, time));
    if (signal.revision().value() < lastEvent) {
      violation(Check.W5, lastEvent, "the signal claims to cover " + signal.revision() + " alone");
    }
    cover(signal.revision().value(), Check.W5);
    lastProgress = Math.max(lastProgress, signal.revision().value());
  }

  private void checkFilter(long revision, List<Event> events) {
    report.check(Check.W1);
    if (!events.stream().allMatch(watch::wants)) {
      violation(Check.W1, revision, "did not request all of " + Shown.of(events));
    }
  }

  /** Whether the revision is in order. */
  private boolean checkPlace(long revision, List<Event> events) {
    report.check(Check.W2);
    report.check(Check.W3);
    report.check(Check.W4);
    boolean repeated = false;
    for (Event event : events) {
      repeated |= !reported.add(new RevisionOfKey(revision, event.key()));
    }
    Check violated = null;
    if (revision < watch.firstAllowed()) {
      violated = watch.isOfFuture() ? Check.W11 : Check.W7;
    } else if (repeated) {
      violated = Check.W3;
    } else if (revision < lastEvent) {
      violated = Check.W2;
    } else if (revision == lastEvent) {
      violated = Check.W4;
    } else if (revision <= lastProgress) {
      violated = Check.W5;
    }
    if (violated != null) {
      violation(violated, revision, "came after event " + lastEvent + ", progress " + lastProgress);
    }
    return violated == null;
  }

  private void checkNothingMissed(long revision) {
    report.check(Check.W6);
    report.check(Check.W7);
    boolean first = lastEvent == 0 && lastProgress == 0;
    if (lastEvent == 0 && revision <= covered) {
      // A watch without a start revision may start at any revision that was current during its
      // registration.
      covered = revision - 1;
    }
    cover(revision - 1, first ? Check.W7 : Check.W6);
    covered = Math.max(covered, revision);
    lastEvent = revision;
  }

  /** Everything up to {@code revision} must have been delivered, or {@code check} is violated. */
  private void cover(long revision, Check check) {
    if (revision <= covered) {
      return;
    }
    Long missed = wanted.higherKey(covered);
    if (missed != null && missed <= revision) {
      violation(check, missed, "was never delivered, and was due before " + revision);
    }
    covered = revision;
  }

  private void checkContent(long revision, List<Event> events) {
    report.check(Check.W9);
    List<Event> expected = wanted.get(revision);
    if (expected == null) {
      if (events.stream().allMatch(watch::wants)) {
        violation(Check.W6, revision, "did not happen: " + Shown.of(events));
      }
    } else if (!events.equals(expected) && events.stream().allMatch(watch::wants)) {
      Check check = Check.W9;
      if (new HashSet<>(events).equals(new HashSet<>(expected))) {
        check = Check.W2;
      } else if (expected.containsAll(events)) {
        check = Check.W4;
      }
      violation(check, revision, Shown.of(events) + " should be " + Shown.of(expected));
    }
  }

  private void checkPrevious(Event event, long time) {
    report.check(Check.W8);
    Event.Previous claim = event.previous();
    boolean right;
    if (!watch.options().previous()) {
      right = claim == Event.Previous.NOT_REQUESTED && event.previousKeyValue() == null;
    } else if (claim == Event.Previous.COMPACTED) {
      right =
          previous.before(event) != null
              && compactions.mayHaveReached(event.revision().value(), time);
    } else {
      Event.Previous expected =
          previous.before(event) == null ? Event.Previous.ABSENT : Event.Previous.PRESENT;
      right = claim == expected && Objects.equals(event.previousKeyValue(), previous.before(event));
    }
    if (!right) {
      violation(
          Check.W8, event.revision().value(), event + ", before it was " + previous.before(event));
    }
  }

  private void checkProgress(long revision) {
    report.check(Check.W5);
    if (revision < lastProgress || revision < lastEvent) {
      violation(
          Check.W5,
          revision,
          "progress after event " + lastEvent + " and progress " + lastProgress);
    }
    cover(revision, Check.W5);
    lastProgress = Math.max(lastProgress, revision);
  }

  private void checkCompacted(long compactRevision, long time) {
    report.check(Check.W10);
    if (!compactions.mayBe(compactRevision, time)) {
      violation(Check.W10, compactRevision, "no client compacted at that revision");
    }
    // Without a start revision, the start is known only after the first signal.
    boolean notifiedNothing = lastEvent == 0 && lastProgress == 0;
    long next = notifiedNothing ? watch.firstAllowed() : covered + 1;
    if (next >= compactRevision) {
      violation(Check.W10, compactRevision, "had received everything before " + next);
    }
  }

  private void checkComplete(long newest) {
    if (watch.open() && watch.firstRequired() <= newest) {
      report.check(Check.W12);
      if (covered < newest) {
        violation(Check.W12, newest, "reached " + covered + " alone");
      }
    }
  }
}
