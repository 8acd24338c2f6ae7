package io.replistore.simulator.worker;

import io.replistore.api.error.InvalidConfigException;
import java.util.Collection;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which of a seed's numbered faults are injected.
 *
 * @param text {@code all}, {@code none}, or numbers with commas between them
 */
record FaultSelection(String text) {
  static final String PROPERTY = "replistore.faults";
  static final FaultSelection ALL = new FaultSelection("all");

  FaultSelection {
    if (!text.matches("all|none|\\d{1,9}(,\\d{1,9})*")) {
      throw new InvalidConfigException(
          PROPERTY, text, "must be all, none, or numbers of faults such as 3,7");
    }
  }

  static FaultSelection of(Collection<Integer> numbers) {
    return new FaultSelection(
        numbers.isEmpty()
            ? "none"
            : numbers.stream().map(String::valueOf).collect(Collectors.joining(",")));
  }

  /** Other seeds would pass without most of their faults, so it needs a repeated seed. */
  static FaultSelection fromSettings(boolean isRepeat) {
    Optional<String> text = Settings.get(PROPERTY);
    if (text.isPresent() && !isRepeat) {
      throw new InvalidConfigException(
          PROPERTY,
          text.get(),
          "needs replistore.seed, without replistore.seeds and replistore.minutes");
    }
    return text.map(FaultSelection::new).orElse(ALL);
  }

  IntPredicate predicate() {
    return switch (text) {
      case "all" -> number -> true;
      case "none" -> number -> false;
      default ->
          Stream.of(text.split(",", -1)).map(Integer::valueOf).collect(Collectors.toSet())
              ::contains;
    };
  }
}
