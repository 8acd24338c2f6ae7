package io.replistore.simulator.worker;

import io.replistore.simulator.device.FaultLog;
import io.replistore.simulator.worker.Shrinker.Shrunk;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The text that explains a failed seed. */
final class FailureReport {
  private static final int LAST_LINES = 20;
  private static final int LAST_FAULTS = 5;
  private static final int LINES_BEFORE_FAULT = 2;
  private static final int LINES_AFTER_FAULT = 5;

  private final Campaign.Test test;
  private final Outcome failed;
  private final List<String> lines = new ArrayList<>();
  private List<String> timeline;
  private String heading = "Timeline";

  /** A report on the first of {@code failures}. */
  FailureReport(Campaign.Test test, List<Outcome> failures, FaultSelection selection) {
    this.test = test;
    failed = failures.getFirst();
    timeline = failed.timeline();
    lines.add(summary(failed));
    if (failures.size() > 1) {
      lines.add("All failed seeds: " + failures.stream().map(Outcome::seed).toList());
    }
    lines.add("Repeat it, with its output: " + RepeatCommand.of(test, failed.seed(), selection));
  }

  static String summary(Outcome outcome) {
    return "seed " + outcome.seed() + " " + ending(outcome);
  }

  private static String ending(Outcome outcome) {
    Throwable failure = outcome.failure();
    if (failure == null) {
      return "passed";
    }
    return String.format(
        Locale.ROOT,
        "failed at %.3f s: %s",
        outcome.simulatedNanos() / 1e9,
        failure instanceof AssertionError ? String.valueOf(failure.getMessage()).strip() : failure);
  }

  /** Adds a warning that a second run of the seed has differed. */
  void addDivergence(Outcome again) {
    lines.add(
        "Warning: this seed is not repeatable. Its trace was %016x; a second run had the trace %016x"
                .formatted(failed.trace(), again.trace())
            + " and "
            + ending(again).lines().findFirst().orElseThrow());
    lines.add(
        "Look for state that outlives a seed, such as static fields and files, and for threads that"
            + " are not simulated.");
  }

  /** Shows the timeline of {@code shrunk} instead of the original. */
  void addShrunk(Shrunk shrunk) {
    Outcome outcome = shrunk.outcome();
    String faults =
        outcome.faults().entrySet().stream()
            .map(fault -> fault.getValue() + " #" + fault.getKey())
            .collect(Collectors.joining(", ", " (", ")"));
    lines.add(
        "With %s of its %s faults%s, it %s"
            .formatted(
                outcome.faults().size(),
                failed.faults().size(),
                outcome.faults().isEmpty() ? "" : faults,
                ending(outcome).lines().findFirst().orElseThrow()));
    lines.add("Repeat that run: " + RepeatCommand.of(test, failed.seed(), shrunk.selection()));
    timeline = outcome.timeline();
    heading = "Timeline of that run";
  }

  AssertionError toError() {
    List<String> all = new ArrayList<>(lines);
    if (!timeline.isEmpty()) {
      all.add(heading + ":");
      all.addAll(excerpt(timeline));
    }
    return new AssertionError(String.join("\n", all), failed.failure());
  }

  /** The end, and the surroundings of the last faults, which may be long before it. */
  static List<String> excerpt(List<String> timeline) {
    int size = timeline.size();
    BitSet shown = new BitSet();
    shown.set(Math.max(0, size - LAST_LINES), size);
    for (int i = size - 1, faults = 0; i >= 0 && faults < LAST_FAULTS; i--) {
      if (timeline.get(i).contains(FaultLog.MARK)) {
        shown.set(Math.max(0, i - LINES_BEFORE_FAULT), Math.min(size, i + 1 + LINES_AFTER_FAULT));
        faults++;
      }
    }
    List<String> excerpt = new ArrayList<>();
    int next = 0;
    for (int i : shown.stream().toArray()) {
      if (i > next) {
        excerpt.add(" ".repeat(12) + "... " + (i - next) + " more events");
      }
      excerpt.add(timeline.get(i));
      next = i + 1;
    }
    return excerpt;
  }
}
