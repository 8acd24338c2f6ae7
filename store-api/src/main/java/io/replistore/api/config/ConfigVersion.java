package io.replistore.api.config;

import io.replistore.api.Revision;
import java.util.Objects;

/**
 * A valid configuration, and the revision that it belongs to.
 *
 * @param value the configuration
 * @param revision the latest revision at which the store is known to have this configuration
 * @param <T> the type of the configuration
 */
public record ConfigVersion<T>(T value, Revision revision) {
  /** Checks that no component is null. */
  public ConfigVersion {
    Objects.requireNonNull(value, "value");
    Objects.requireNonNull(revision, "revision");
  }
}
