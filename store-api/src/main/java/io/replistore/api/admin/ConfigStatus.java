package io.replistore.api.admin;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import java.util.List;
import java.util.Optional;

/**
 * A configuration, and what this instance makes of it.
 *
 * @param prefix the prefix of its keys
 * @param revision that of its latest change; zero if it never had values
 * @param inEffect the change that this instance uses; empty if it has no open view, or no valid
 *     values
 * @param rejection why this instance rejects the stored values
 * @param unread the stored names that no view on this instance reads, such as misspelt ones; at
 *     most 100, and none where that cannot be known
 * @since 0.5.0
 */
public record ConfigStatus(
    Bytes prefix,
    Revision revision,
    Optional<Revision> inEffect,
    Optional<String> rejection,
    List<String> unread) {
  /** Copies the list. */
  public ConfigStatus {
    unread = List.copyOf(unread);
  }
}
