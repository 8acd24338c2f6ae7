package io.replistore.examples.orders.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** When each alert must fire, and when it may. At any other time it is a false alarm. */
final class ExpectedAlerts {
  /** Reading the store, a scrape and an evaluation take their time. */
  private static final Duration LAG = Duration.ofSeconds(45);

  private final List<Expectation> expectations = new ArrayList<>();

  private record Expectation(String alert, Timeline.Span span, boolean isRequired) {}

  /** A problem that has lasted until now, for a rule that tolerates it for {@code pending}. */
  void forProblem(String alert, Instant since, Duration pending) {
    Instant due = since.plus(pending);
    Instant now = Instant.now();
    expectations.add(
        new Expectation(alert, new Timeline.Span(due, now.plus(LAG)), due.plus(LAG).isBefore(now)));
  }

  /** An event, for a rule that fires for 15 minutes. */
  void forEvent(String alert, Timeline.Span event, boolean isCertain) {
    expectations.add(
        new Expectation(alert, new Timeline.Span(event.from(), event.to().plus(LAG)), isCertain));
    expectations.add(
        new Expectation(
            alert,
            new Timeline.Span(event.from(), event.to().plus(LAG).plus(Duration.ofMinutes(15))),
            false));
  }

  void judge(Map<String, Set<Instant>> firing, Verdict verdict) {
    verdict.report("alerts that fired: " + firing.keySet());
    for (Expectation expected : expectations) {
      if (expected.isRequired()
          && firing.getOrDefault(expected.alert(), Set.of()).stream()
              .noneMatch(expected.span()::contains)) {
        verdict.fail(expected.alert() + " did not fire", expected.span().toString());
      }
    }
    firing.forEach((alert, times) ->
        times.stream()
            .filter(time -> !isExpected(alert, time))
            .forEach(time -> verdict.fail(alert + " fired without a cause", time.toString())));
  }

  private boolean isExpected(String alert, Instant time) {
    return expectations.stream()
        .anyMatch(one -> one.alert().equals(alert) && one.span().contains(time));
  }
}
