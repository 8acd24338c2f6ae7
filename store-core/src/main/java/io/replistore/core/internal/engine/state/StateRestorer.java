package io.replistore.core.internal.engine.state;

import io.replistore.api.StoreLimits;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.store.backup.BackupLoader;
import io.replistore.core.internal.store.backup.Restored;
import io.replistore.core.internal.store.backup.RevisionJump;
import io.replistore.core.internal.store.backup.format.BackedUpLease;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.storage.OrderedStorage;

/**
 * Restores a backup into an empty storage as the initial state of a new cluster.
 *
 * @param options what to restore
 * @param limits the limits of the new store
 */
public record StateRestorer(RestoreOptions options, StoreLimits limits) {
  private static final Log log = Slf4jLog.of(StateRestorer.class);

  /**
   * Loads {@code backup} as the state after log entry {@code index} of {@code term}. The same
   * backup, options and entry produce the same state on every member. If this throws, the storage
   * must be discarded.
   *
   * @throws io.replistore.api.error.InvalidBackupException if the backup is unusable
   * @throws io.replistore.api.error.LimitExceededException if the backup exceeds the limits
   * @throws io.replistore.api.error.CompactedException if the requested revision is older than its
   *     history
   * @throws io.replistore.api.error.FutureRevisionException if the requested revision is newer than
   *     the backup
   * @throws io.replistore.api.error.InvalidArgumentException if {@code storage} is not empty
   */
  public Restored load(BackupSource backup, OrderedStorage storage, long index, long term) {
    Restored restored =
        new BackupLoader(options, limits, RecipeKind::isHeld).load(backup, storage, index, term);
    if (restored.keysWithAssumedTtl() > 0) {
      log.warn(
          "restored keys whose TTL is not in the backup keys={} assumedTtl={}",
          restored.keysWithAssumedTtl(),
          BackedUpLease.ASSUMED_TTL);
    }
    long last = RevisionJump.lastIssued(restored.summary().header(), options);
    return restored.withSequencesAdvanced(
        SequenceJump.make(storage, RevisionJump.ofRestore(last), options.sequenceJump()));
  }
}
