package io.replistore.core.internal.recipes.config;

import io.replistore.api.internal.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the known name that a mistyped one is closest to. Not thread-safe. */
final class ClosestNames {
  /** For all searches together, because 100 among 10,000 names would otherwise take minutes. */
  private static final long COMPARED_CHARS_MAX = 10_000_000;

  private final Map<String, String> byLetters = new LinkedHashMap<>();
  private long budget = COMPARED_CHARS_MAX;

  ClosestNames(List<String> known) {
    known.forEach(name -> byLetters.putIfAbsent(Names.letters(name), name));
  }

  /** Empty if no name is known, or if the budget ends before the closest one is certain. */
  Optional<String> to(String name) {
    String typed = Names.letters(name);
    String closest = byLetters.get(typed);
    if (closest != null) {
      return Optional.of(closest);
    }
    int least = Integer.MAX_VALUE;
    for (Map.Entry<String, String> known : byLetters.entrySet()) {
      String letters = known.getKey();
      // The distance is at least 1, and at least the difference in length.
      if (Math.max(1, Math.abs(letters.length() - typed.length())) < least) {
        budget -= (letters.length() + 1L) * (typed.length() + 1);
        if (budget < 0) {
          return Optional.empty();
        }
        int distance = Names.edits(letters, typed);
        if (distance < least) {
          least = distance;
          closest = known.getValue();
        }
      }
    }
    return Optional.ofNullable(closest);
  }
}
