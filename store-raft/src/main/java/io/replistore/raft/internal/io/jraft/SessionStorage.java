package io.replistore.raft.internal.io.jraft;

import io.replistore.api.lease.LeaseId;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Passes the leases of a crashed process's sessions, with their safety margins, to its successor.
 */
public interface SessionStorage {
  /** For a disk that does not outlive its process. */
  SessionStorage NONE =
      new SessionStorage() {
        @Override
        public Map<LeaseId, Duration> open() {
          return Map.of();
        }

        @Override
        public void save(Map<LeaseId, Duration> sessions) {}
      };

  /**
   * Returns the sessions of the previous process, if that has certainly ended. Called once.
   *
   * @throws IOException if this disk cannot prove the end of a process
   */
  Map<LeaseId, Duration> open() throws IOException;

  /** Replaces all sessions, if the storage is open. Blocks, but does not sync. */
  void save(Map<LeaseId, Duration> sessions) throws IOException;
}
