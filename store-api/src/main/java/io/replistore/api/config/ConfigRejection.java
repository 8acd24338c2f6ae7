package io.replistore.api.config;

import io.replistore.api.Revision;
import java.util.Objects;

/**
 * The reason why the stored values are not a valid configuration.
 *
 * @param revision the revision at which the invalid values were read
 * @param cause what the reader threw; a checked exception or an {@link Error} is wrapped in this
 *     exception. If a plain exception of the JDK, such as {@link IllegalArgumentException}, quotes
 *     a whole stored value of 6 or more characters, a {@link ConfigView} reports a copy of the same
 *     class that masks the value. Any other exception, such as {@link java.io.UncheckedIOException}
 *     or your own, is unchanged, and so are its causes
 */
public record ConfigRejection(Revision revision, RuntimeException cause) {
  /** Checks that no component is null. */
  public ConfigRejection {
    Objects.requireNonNull(revision, "revision");
    Objects.requireNonNull(cause, "cause");
  }
}
