package io.replistore.api.admin;

import io.replistore.api.Bytes;
import java.util.List;

/**
 * The part of the quota that the keys with a prefix use.
 *
 * @param total the usage of all these keys. For the whole store, the total includes the leases, so
 *     that the bytes add up to the size in the store's status
 * @param parts the 100 largest groups of keys, largest first. A group ends at the next slash that
 *     does not directly follow the prefix; a key without one is a group of its own
 * @param isExact false if there was too much to read, so that the numbers are estimates
 */
public record Usage(Part total, List<Part> parts, boolean isExact) {
  /** Copies the list. */
  public Usage {
    parts = List.copyOf(parts);
  }

  /**
   * The usage of the keys with one prefix.
   *
   * @param prefix the common prefix of the keys
   * @param keys the number of keys that exist
   * @param currentBytes the size of the latest versions of the keys
   * @param historyBytes the size of replaced and deleted versions, which a compaction frees
   */
  public record Part(Bytes prefix, long keys, long currentBytes, long historyBytes) {}
}
