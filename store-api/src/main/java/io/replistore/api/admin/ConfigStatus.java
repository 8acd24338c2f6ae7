package io.replistore.api.admin;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import java.util.List;
import java.util.Optional;

/**
 * The status of a configuration, including whether this instance accepts the stored values.
 *
 * @param prefix the prefix of the configuration's keys
 * @param revision the revision of the latest change; zero if the configuration never had values
 * @param inEffect the revision of the change that this instance uses; empty if the instance has no
 *     open view, or no valid values. A key of that change may still be unread or overridden
 * @param rejection why this instance rejects the stored values; empty if it does not
 * @param unread the stored names that no view on this instance reads, such as misspelt ones, those
 *     that another spelling overrides, or those that Spring reads only before the store opens; at
 *     most 100, and none where that cannot be known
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
