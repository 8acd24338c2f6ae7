package io.replistore.api.internal;

import java.util.Arrays;
import java.util.Locale;

/**
 * Compares names that people type. Only for Replistore's own modules: it may change in any release.
 */
public final class Names {
  private Names() {}

  /** The letters and digits of {@code name}, in lower case. */
  public static String letters(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    StringBuilder letters = new StringBuilder(lower.length());
    for (int i = 0; i < lower.length(); ) {
      int one = lower.codePointAt(i);
      if (Character.isLetter(one) || (one >= '0' && one <= '9')) {
        letters.appendCodePoint(one);
      }
      i += Character.charCount(one);
    }
    return letters.toString();
  }

  /** The Levenshtein distance, ignoring case and separators. */
  public static int distance(String one, String other) {
    return edits(letters(one), letters(other));
  }

  /** The Levenshtein distance. It takes time in proportion to the product of the lengths. */
  public static int edits(String a, String b) {
    int[] row = new int[b.length() + 1];
    Arrays.setAll(row, j -> j);
    for (int i = 0; i < a.length(); i++) {
      int diagonal = row[0];
      row[0] = i + 1;
      for (int j = 0; j < b.length(); j++) {
        int replaced = diagonal + (a.charAt(i) == b.charAt(j) ? 0 : 1);
        diagonal = row[j + 1];
        row[j + 1] = Math.min(replaced, Math.min(diagonal, row[j]) + 1);
      }
    }
    return row[b.length()];
  }
}
