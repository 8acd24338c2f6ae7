package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.history.LockHistory.Proclamation;
import io.replistore.history.LockHistory.Sighting;
import io.replistore.history.Owners.Reign;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The reported leader matches the election's keys, and its proclamations are stored: O7. */
final class ElectionCheck {
  private final LockHistory locks;
  private final Owners owners;
  private final Timeline timeline;
  private final Report report;

  ElectionCheck(LockHistory locks, Owners owners, Timeline timeline, Report report) {
    this.locks = locks;
    this.owners = owners;
    this.timeline = timeline;
    this.report = report;
  }

  void run() {
    Map<String, Sighting> last = new HashMap<>();
    for (Sighting sighting : locks.sightings()) {
      report.check(Check.O7);
      if (owners.of(sighting.directory()).stream().noneMatch(r -> mayBe(sighting, r))) {
        report.violation(
            Check.O7, sighting.token().orElse(0), "does not match the log at that time", sighting);
      }
      if (sighting.requested().isEmpty() && sighting.token().isPresent()) {
        Sighting before = last.put(sighting.observer() + sighting.directory(), sighting);
        if (before != null && sighting.token().getAsLong() < before.token().getAsLong()) {
          report.violation(Check.O7, sighting.token().getAsLong(), "went back", before, sighting);
        }
      }
    }
    locks.proclamations().forEach(this::checkProclamation);
  }

  private boolean mayBe(Sighting sighting, Reign reign) {
    boolean same =
        sighting.token().isPresent()
            ? reign.key() != null
                && reign.token() == sighting.token().getAsLong()
                && reign.value().equals(sighting.value())
            : reign.key() == null;
    return same
        && timeline.latestCallBelow(reign.from()) <= sighting.received()
        && (sighting.requested().isEmpty()
            || reign.untilExclusive() == Long.MAX_VALUE
            || timeline.knownAt(reign.untilExclusive()) >= sighting.requested().getAsLong());
  }

  private void checkProclamation(Proclamation proclamation) {
    report.check(Check.O7);
    List<Reign> reigns = owners.of(proclamation.directory());
    Bytes value = proclamation.value();
    long found = reigns.stream().filter(each -> value.equals(each.value())).count();
    long right =
        reigns.stream()
            .filter(each -> value.equals(each.value()))
            .filter(each -> proclamation.key().equals(each.key()))
            .filter(each -> proclamation.token() == each.token())
            .count();
    boolean holds =
        switch (proclamation.how()) {
          case DONE -> found == 1 && right == 1;
          case REJECTED -> found == 0;
          case UNKNOWN -> found <= 1 && found == right;
        };
    if (!holds) {
      report.violation(
          Check.O7, proclamation.token(), "was found " + found + " times", proclamation);
    }
  }
}
