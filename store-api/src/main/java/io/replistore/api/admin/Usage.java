package io.replistore.api.admin;

import io.replistore.api.Bytes;
import java.util.List;

/**
 * What the keys below a prefix use of the quota.
 *
 * @param total all of them; for the whole store also its leases, so that the bytes add up to the
 *     size in its status
 * @param parts the 100 largest groups of them, largest first. A group ends at the next slash that
 *     does not directly follow the prefix; a key without one is a group of its own
 * @param isExact false if there was too much to read, so that the numbers are estimates
 * @since 0.5.0
 */
public record Usage(Part total, List<Part> parts, boolean isExact) {
  /** Copies the list. */
  public Usage {
    parts = List.copyOf(parts);
  }

  /**
   * The keys with one prefix.
   *
   * @param prefix their common prefix
   * @param keys how many exist
   * @param currentBytes their latest versions
   * @param historyBytes replaced and deleted versions, which a compaction frees
   */
  public record Part(Bytes prefix, long keys, long currentBytes, long historyBytes) {}
}
