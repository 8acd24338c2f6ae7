package io.replistore.raft.internal.bootstrap;

import java.util.concurrent.CompletableFuture;

/** Prepares the newest backup as a member's initial state, without committing the member to it. */
@FunctionalInterface
public interface BackupStage {
  /**
   * Reads the target in the background. One call at a time.
   *
   * @return identifies the prepared state; 0 if the target has no backup
   */
  CompletableFuture<Long> prepare();
}
