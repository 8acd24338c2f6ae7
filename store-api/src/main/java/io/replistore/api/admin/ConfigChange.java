package io.replistore.api.admin;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A version of a configuration.
 *
 * @param revision the revision of this version, to pass to {@link Admin#revert}
 * @param time when the version was written, or first seen by a view; empty if unknown
 * @param instance the member or client that wrote the version; empty if unknown, as for a direct
 *     put
 * @param user the {@link AdminOptions#user} who wrote the version; empty if unknown
 * @param edits how this version differs from the previous version; empty if that is not known, as
 *     for the first one
 */
public record ConfigChange(
    Revision revision, Optional<Instant> time, String instance, String user, List<Edit> edits) {
  /** Copies the list. */
  public ConfigChange {
    edits = List.copyOf(edits);
  }

  /**
   * The change of one value.
   *
   * @param name the key without the prefix
   * @param before the old value; empty if the value was added
   * @param after the new value; empty if the value was deleted
   */
  public record Edit(String name, Optional<Bytes> before, Optional<Bytes> after) {}
}
