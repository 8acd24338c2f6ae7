package io.replistore.api.internal;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Compares names that people type. Only for Replistore's own modules: it may change in any release.
 *
 * @since 0.7.0
 */
public final class Names {
  private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}0-9]");

  private Names() {}

  /** The letters and digits of {@code name}, in lower case. */
  public static String letters(String name) {
    return SEPARATORS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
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
