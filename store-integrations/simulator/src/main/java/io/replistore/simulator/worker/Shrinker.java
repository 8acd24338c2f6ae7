package io.replistore.simulator.worker;

import io.replistore.core.internal.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a failed seed again with fewer faults, and keeps a run if it fails in the same place. It
 * leaves out all faults first, then halves, quarters and so on.
 */
final class Shrinker {
  static final int RUNS_MAX = 24;

  /** Real time, after which no further run starts. */
  private static final Duration TIME_MAX = Duration.ofMinutes(1);

  /** Frames of these packages do not distinguish two failures. */
  private static final List<String> PLUMBING =
      List.of("java.", "jdk.", "org.junit.", "org.assertj.", "org.opentest4j.", "org.awaitility.");

  private static final int FRAMES_COMPARED = 2;

  /** A failed run, and the selection that repeats it. */
  record Shrunk(FaultSelection selection, Outcome outcome) {}

  private final Function<FaultSelection, Outcome> runner;
  private final List<String> place;
  private final Deadline deadline = Deadline.inRealTime(TIME_MAX);
  private final Set<FaultSelection> tried = new HashSet<>();
  private List<Integer> kept;
  private @Nullable Shrunk best;

  private Shrinker(Outcome failed, Function<FaultSelection, Outcome> runner) {
    this.runner = runner;
    place = placeOf(failed.failure());
    kept = List.copyOf(failed.faults().keySet());
  }

  /** Empty if no fault could be left out. */
  static Optional<Shrunk> shrink(Outcome failed, Function<FaultSelection, Outcome> runner) {
    Shrinker shrinker = new Shrinker(failed, runner);
    for (int size = shrinker.kept.size(); size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
      int from = 0;
      while (from < shrinker.kept.size()) {
        from += shrinker.tryWithout(from, size) ? 0 : size;
      }
    }
    return Optional.ofNullable(shrinker.best);
  }

  private boolean tryWithout(int from, int size) {
    List<Integer> rest = new ArrayList<>(kept);
    rest.subList(from, Math.min(from + size, rest.size())).clear();
    FaultSelection selection = FaultSelection.of(rest);
    if (tried.size() == RUNS_MAX || deadline.isOver() || !tried.add(selection)) {
      return false;
    }
    Outcome outcome = runner.apply(selection);
    if (!placeOf(outcome.failure()).equals(place)) {
      return false;
    }
    best = new Shrunk(selection, outcome);
    kept = List.copyOf(outcome.faults().keySet()); // It may have failed before its last faults.
    return true;
  }

  /** The type and origin of the root cause. Messages differ in their names and numbers. */
  private static List<String> placeOf(@Nullable Throwable failure) {
    if (failure == null) {
      return List.of();
    }
    Throwable root = failure;
    for (int depth = 0; root.getCause() != null && depth < 100; depth++) {
      root = root.getCause();
    }
    Stream<String> frames =
        Stream.of(root.getStackTrace())
            .filter(frame -> PLUMBING.stream().noneMatch(frame.getClassName()::startsWith))
            .limit(FRAMES_COMPARED)
            .map(frame -> frame.getClassName() + ":" + frame.getLineNumber());
    return Stream.concat(Stream.of(root.getClass().getName()), frames).toList();
  }
}
