package io.replistore.core.internal.engine.state;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.health.DataCheck;
import io.replistore.core.internal.recipes.session.SessionJournal;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What the replication layer adds to a {@link LocalState}. Any thread; only {@link #admit} and the
 * methods for duties may block.
 */
public interface Host {
  Availability availability();

  /**
   * Stops or suspends the member, and then notifies {@code state}. Only the first failure counts.
   */
  void onFailure(LocalState state, StoreException cause);

  /** From now on, requests must fail because the store is closed. */
  void onClosed();

  /**
   * Called first by every request, on the thread of its caller. Tests block here to pause a member.
   */
  default void admit() {}

  /** How long this member has been unable to apply writes; zero while apply works. */
  default Duration stalledFor() {
    return Duration.ZERO;
  }

  /**
   * The alarms that replication raises, each with the text that local health adds, which may be
   * empty.
   */
  default Map<Alarm, String> alarms() {
    return Map.of();
  }

  /** The free space on the data volume; empty if unknown. */
  default OptionalLong diskFreeBytes() {
    return OptionalLong.empty();
  }

  /** Whether the space of compacted versions is needed. */
  default boolean isDiskTight() {
    return false;
  }

  /**
   * The size that the members' volumes hold. This quota triggers compaction, but rejects no writes.
   */
  default Quota diskQuota() {
    return new Quota(0);
  }

  /** The state of the duties in the previous process; empty if it is missing or damaged. */
  default String savedDuties() {
    return "";
  }

  /** Saves the state of the duties, if the data outlives the process. */
  default void saveDuties(String text) {}

  /** Where the sessions are recorded for the next process. */
  default SessionJournal sessionJournal() {
    return SessionJournal.NONE;
  }

  /** The check that raises {@link Alarm#CORRUPT} and precedes scheduled backups. */
  default DataCheck dataCheck() {
    return DataCheck.NONE;
  }
}
