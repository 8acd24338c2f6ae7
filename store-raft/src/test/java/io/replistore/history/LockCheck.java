package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.watch.Event;
import io.replistore.history.LockHistory.Directory;
import io.replistore.history.LockHistory.Holding;
import io.replistore.history.Owners.Reign;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A client that acquired a lock or leadership really held it, and held it exclusively: O1 to O5.
 */
final class LockCheck implements RevisionVisitor {
  private final LockHistory locks;
  private final Owners owners;
  private final Report report;
  private final Map<Bytes, Long> guardedTokens = new HashMap<>();

  LockCheck(LockHistory locks, Owners owners, Report report) {
    this.locks = locks;
    this.owners = owners;
    this.report = report;
  }

  static Set<Directory> directories(LockHistory locks) {
    Set<Directory> all =
        locks.holdings().stream().map(Holding::directory).collect(Collectors.toSet());
    locks.stays().forEach(each -> all.add(each.directory()));
    locks.sightings().forEach(each -> all.add(each.directory()));
    return all;
  }

  @Override
  public void beforeChange(Change change, State before) {
    for (Event event : change.events()) {
      if (event.type() == Event.Type.PUT
          && event.keyValue().keyUtf8().startsWith(LockHistory.GUARDED)) {
        checkGuarded(change.revision(), event);
      }
    }
  }

  private void checkGuarded(long revision, Event event) {
    report.check(Check.O4);
    OptionalLong token = Tags.number(event.keyValue().value());
    if (token.isEmpty()) {
      report.violation(Check.O4, revision, "has no token: " + event.keyValue());
      return;
    }
    Long last = guardedTokens.put(event.key(), token.getAsLong());
    if (last != null && token.getAsLong() < last) {
      report.violation(Check.O4, revision, "after token " + last + ": " + event.keyValue());
    }
  }

  /** Runs after the whole log is replayed. */
  void run(Timeline timeline) {
    locks.holdings().forEach(holding -> checkOwned(holding, timeline));
    for (Directory directory : directories(locks)) {
      List<Holding> holdings =
          locks.holdings().stream().filter(each -> each.directory().equals(directory)).toList();
      checkTokens(holdings);
      checkExclusive(holdings);
    }
  }

  private void checkOwned(Holding holding, Timeline timeline) {
    report.check(Check.O1);
    report.check(Check.O2);
    List<Reign> reigns =
        owners.of(holding.directory()).stream()
            .filter(each -> holding.key().equals(each.key()) && each.token() == holding.token())
            .toList();
    if (reigns.isEmpty()) {
      report.violation(Check.O1, holding.token(), "was never the first of its keys", holding);
      return;
    }
    long from = reigns.get(0).from();
    long until = reigns.get(reigns.size() - 1).untilExclusive();
    if (timeline.latestCallBelow(from) > holding.from()) {
      report.violation(Check.O2, from, "was acquired before it was owned", holding);
    }
    if (until != Long.MAX_VALUE && timeline.knownAt(until) < holding.requested()) {
      report.violation(Check.O2, until, "was lost before it was requested", holding);
    }
  }

  /** An acquisition that starts after another has completed gets a larger token. */
  private void checkTokens(List<Holding> holdings) {
    List<Holding> byRequested =
        holdings.stream().sorted(Comparator.comparing(Holding::requested)).toList();
    List<Holding> byNotified =
        holdings.stream().sorted(Comparator.comparing(Holding::from)).toList();
    Holding largest = null;
    int reported = 0;
    for (Holding holding : byRequested) {
      while (byNotified.get(reported).from() < holding.requested()) {
        Holding other = byNotified.get(reported++);
        largest = largest == null || other.token() > largest.token() ? other : largest;
      }
      report.check(Check.O3);
      if (largest != null && holding.token() <= largest.token()) {
        report.violation(
            Check.O3, holding.token(), "follows token " + largest.token(), largest, holding);
      }
    }
  }

  private void checkExclusive(List<Holding> holdings) {
    List<Holding> byFrom = holdings.stream().sorted(Comparator.comparing(Holding::from)).toList();
    Holding longest = null;
    for (Holding holding : byFrom) {
      report.check(Check.O5);
      if (longest != null && holding.from() < longest.until() && holding.from() < holding.until()) {
        report.violation(Check.O5, holding.token(), "two hold it at once", longest, holding);
      }
      longest = longest == null || holding.until() > longest.until() ? holding : longest;
    }
  }
}
