package io.replistore.examples.demo;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Counts skipped files by reason. */
final class Skipped {
  /** Why a file is skipped. */
  enum Reason {
    UNREADABLE,
    LINK_OUT_OF_THE_TREE,
    NOT_A_REGULAR_FILE,
    LARGER_THAN_A_VALUE,
    LONGER_PATH_THAN_A_KEY,
    SAME_NAME_AS_TEXT,
    BEYOND_THE_SIZE_OF_THE_DEMO
  }

  private final Map<Reason, Integer> counts = new EnumMap<>(Reason.class);

  void add(Reason reason) {
    counts.merge(reason, 1, Integer::sum);
  }

  @Override
  public String toString() {
    if (counts.isEmpty()) {
      return "none skipped";
    }
    return counts.entrySet().stream()
        .map(e -> text(e.getKey()) + " (" + e.getValue() + ")")
        .collect(Collectors.joining(", ", "skipped: ", ""));
  }

  private static String text(Reason reason) {
    return reason.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
