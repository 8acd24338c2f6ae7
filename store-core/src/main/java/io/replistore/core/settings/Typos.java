package io.replistore.core.settings;

import io.replistore.api.internal.Names;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;

/** Describes an unknown property. */
public final class Typos {
  public static final String HIDDEN = "******";

  /** The largest edit distance at which a property is suggested. */
  private static final int SUGGESTION_DISTANCE = 3;

  private Typos() {}

  public static String closest(String name, Collection<String> known) {
    return known.stream()
        .min(Comparator.comparingInt(one -> Names.distance(one, name)))
        .orElseThrow();
  }

  /** Whether a variable is a typo rather than another program's, given what else is {@code set}. */
  public static boolean isLikely(String name, String closest, Set<String> set) {
    return Names.distance(closest, name) <= 1 && !set.contains(closest);
  }

  public static String reason(String name, String closest) {
    boolean isClose = Names.distance(closest, name) <= SUGGESTION_DISTANCE;
    return "is not a known property (%s)"
        .formatted(isClose ? "did you mean " + closest + "?" : "remove it");
  }

  /** The value for an error message; that of an unknown property may be a secret. */
  public static String shown(String name, String closest, String value) {
    boolean isSecret = Names.letters(name).matches(".*(password|secret|token|key).*");
    return isSecret || closest.equals(Options.PASSWORD) ? HIDDEN : withoutCredentials(value);
  }

  /** {@code text} without the credentials of any URL in it. */
  public static String withoutCredentials(String text) {
    return text.replaceFirst("(?s)^(\\w+://)?.*@", "$1" + HIDDEN + "@");
  }
}
