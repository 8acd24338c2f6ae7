package io.replistore.raft.internal.io.jraft;

import java.io.IOException;
import java.time.Duration;

/** What a member remembers about its upgrade, until an older release opens its data. */
public interface UpgradeStorage {
  /** For data that does not outlive the process. */
  UpgradeStorage NONE = new UpgradeStorage() {};

  /** Whether this release created the storage. */
  default boolean isNew() {
    return true;
  }

  /** How long all members have run this release. */
  default Duration elapsed() {
    return Duration.ZERO;
  }

  /** Blocks; any thread. */
  default void save(Duration elapsed) throws IOException {}
}
