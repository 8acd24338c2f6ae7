package io.replistore.api.cluster;

import io.replistore.api.error.InvalidConfigException;
import java.util.regex.Pattern;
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
  private static final Pattern LEGAL = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  /**
   * Validates the name.
   *
   * @throws InvalidConfigException if {@code name} is not 1 to 64 letters, digits, dots,
   *     underscores and hyphens
   */
  public MemberId {
    if (!LEGAL.matcher(name).matches()) {
      throw new InvalidConfigException(
          "member name", name, "must be 1 to 64 letters, digits, dots, underscores or hyphens");
    }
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
