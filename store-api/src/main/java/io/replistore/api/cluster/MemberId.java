package io.replistore.api.cluster;

import io.replistore.api.error.InvalidConfigException;
import org.jspecify.annotations.Nullable;

/**
 * The name of a member, unique in its cluster.
 *
 * <pre>{@code
 * store.cluster().transferLeadership(MemberId.of("node-b"));
 * }</pre>
 *
 * @param name 1 to 64 letters, digits, dots, underscores and hyphens
 */
public record MemberId(String name) implements Comparable<MemberId> {
  /**
   * Validates the name.
   *
   * @throws InvalidConfigException if {@code name} is not 1 to 64 letters, digits, dots,
   *     underscores and hyphens
   */
  public MemberId {
    if (!isLegal(name)) {
      throw new InvalidConfigException(
          "member name", name, "must be 1 to 64 letters, digits, dots, underscores or hyphens");
    }
  }

  /** Avoids a regular expression, because every message between members carries a name. */
  private static boolean isLegal(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c >= 128 || !(Character.isLetterOrDigit(c) || c == '.' || c == '_' || c == '-')) {
        return false;
      }
    }
    return !name.isEmpty() && name.length() <= 64;
  }

  /**
   * Returns the ID with the given name.
   *
   * @throws InvalidConfigException if {@code name} is not a valid member name
   */
  public static MemberId of(String name) {
    return new MemberId(name);
  }

  @Override
  public int compareTo(MemberId other) {
    return name.compareTo(other.name);
  }

  // Written out, because linking the generated methods is a measurable part of a member's startup.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MemberId id && name.equals(id.name);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
