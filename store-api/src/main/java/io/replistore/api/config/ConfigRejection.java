package io.replistore.api.config;

import io.replistore.api.Revision;
import java.util.Objects;

/**
 * The reason why the stored values are not a valid configuration.
 *
 * @param revision the revision at which the invalid values were read
 * @param cause what the reader threw; a checked exception or an {@link Error} is wrapped in this
 *     exception. If an exception of the JDK quotes a stored value, a {@link ConfigView} reports a
 *     copy that masks the value
 */
public record ConfigRejection(Revision revision, RuntimeException cause) {
  /** Checks that no component is null. */
  public ConfigRejection {
    Objects.requireNonNull(revision, "revision");
    Objects.requireNonNull(cause, "cause");
  }
}
