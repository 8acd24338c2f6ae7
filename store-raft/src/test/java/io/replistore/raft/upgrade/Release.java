package io.replistore.raft.upgrade;

import io.replistore.core.Releases;

/**
 * What a member runs while its cluster changes between a released version and this one.
 *
 * @param previous the released version, such as 0.7.0
 * @param isThisVersion false if the member runs {@code previous}
 */
public record Release(String previous, boolean isThisVersion) {
  /** The oldest release that a cluster can roll back to. */
  public static final String OLDEST_FOR_ROLLBACK = "0.4.0";

  /** Whether the member has what came with {@code version}. */
  public boolean isAtLeast(String version) {
    return isThisVersion || bothAreAtLeast(version);
  }

  /** Whether the members of both releases have what came with {@code version}. */
  boolean bothAreAtLeast(String version) {
    return Releases.isAtLeast(previous, version);
  }

  @Override
  public String toString() {
    return isThisVersion ? "this version" : "release " + previous;
  }
}
