package io.replistore.core.settings;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/** Describes an unknown property. */
public final class Typos {
  public static final String HIDDEN = "******";

  /** The largest edit distance at which a property is suggested. */
  private static final int SUGGESTION_DISTANCE = 3;

  private Typos() {}

  public static String closest(String name, Collection<String> known) {
    return known.stream().min(Comparator.comparingInt(one -> distance(one, name))).orElseThrow();
  }

  /** Whether a variable is a typo rather than another program's, given what else is {@code set}. */
  public static boolean isLikely(String name, String closest, Set<String> set) {
    return distance(closest, name) <= 1 && !set.contains(closest);
  }

  public static String reason(String name, String closest) {
    boolean isClose = distance(closest, name) <= SUGGESTION_DISTANCE;
    return "is not a known property (%s)"
        .formatted(isClose ? "did you mean " + closest + "?" : "remove it");
  }

  /** The value for an error message; that of an unknown property may be a secret. */
  public static String shown(String name, String closest, String value) {
    boolean isSecret = letters(name).matches(".*(password|secret|token|key).*");
    return isSecret || closest.equals(Options.PASSWORD) ? HIDDEN : withoutCredentials(value);
  }

  /** {@code text} without the credentials of any URL in it. */
  public static String withoutCredentials(String text) {
    return text.replaceFirst("(?s)^(\\w+://)?.*@", "$1" + HIDDEN + "@");
  }

  static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /** The Levenshtein distance, ignoring case and separators. */
  public static int distance(String one, String other) {
    String a = letters(one);
    String b = letters(other);
    int[] row = IntStream.rangeClosed(0, b.length()).toArray();
    for (int i = 0; i < a.length(); i++) {
      int[] next = new int[row.length];
      next[0] = i + 1;
      for (int j = 0; j < b.length(); j++) {
        int replaced = row[j] + (a.charAt(i) == b.charAt(j) ? 0 : 1);
        next[j + 1] = Math.min(replaced, Math.min(row[j + 1], next[j]) + 1);
      }
      row = next;
    }
    return row[b.length()];
  }
}
