package io.replistore.api.backup;

import io.replistore.api.Revision;
import io.replistore.api.error.InvalidArgumentException;
import java.util.Optional;

/**
 * Options for restoring a backup.
 *
 * <p>The restored store continues at a much higher {@linkplain Revision revision}, and all earlier
 * revisions count as compacted. A cluster derives that revision from the clock. So no revision and
 * no fencing token is issued twice, even if the same backup was restored before, and a watch or a
 * view that resumes has to read its range again. Keys keep their versions, create revisions and mod
 * revisions. An in-memory store continues at the next multiple of 2⁴⁴.
 *
 * <p>Each {@linkplain io.replistore.api.coordination.Sequence sequence}, in any namespace, skips
 * 100 million numbers, because it may have issued some since the backup. Its key gets a new
 * version.
 *
 * <p>Leases restart with their full TTL. What members of the old cluster held is not restored:
 * locks, permits, candidacies, claims on queue items, participation in a barrier, and service
 * registrations; nor are leases that have no keys left. Ephemeral keys are restored, and expire
 * with their leases.
 *
 * @param atRevision the revision at which to restore; empty for that of the backup
 * @param withHeld whether to also restore what members of the old cluster held
 * @param beyond a revision that was already issued, in addition to that of the backup
 * @param sequenceJump how many numbers each sequence skips; at least 0
 */
public record RestoreOptions(
    Optional<Revision> atRevision, boolean withHeld, Optional<Revision> beyond, long sequenceJump) {
  /** Restores at the revision of the backup, without locks and other held resources. */
  public static final RestoreOptions DEFAULT =
      new RestoreOptions(Optional.empty(), false, Optional.empty(), 100_000_000);

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if {@code sequenceJump} is negative
   */
  public RestoreOptions {
    if (sequenceJump < 0) {
      throw new InvalidArgumentException(
          "sequenceJump", Long.toString(sequenceJump), "must be at least 0");
    }
  }

  /**
   * Restores the store as it was at {@code revision}, which must be in the history of the backup. A
   * lease that ended later is granted again for its keys. If the backup lacks its TTL, because the
   * keys were written before storage format 5, the TTL is 1 hour, and a warning is logged.
   */
  public RestoreOptions atRevision(Revision revision) {
    return new RestoreOptions(Optional.of(revision), withHeld, beyond, sequenceJump);
  }

  /**
   * Restores everything, including locks and other resources that members of the old cluster held.
   * Their leases are not renewed, so they are released when the TTL expires.
   */
  public RestoreOptions everything() {
    return new RestoreOptions(atRevision, true, beyond, sequenceJump);
  }

  /**
   * Also continues at a revision above {@code known}. Pass the highest revision that you know of if
   * the cluster that you are replacing was itself restored, and the clock was ahead then or is
   * behind now, or if an earlier release restored it after this backup was taken.
   */
  public RestoreOptions beyond(Revision known) {
    return new RestoreOptions(atRevision, withHeld, Optional.of(known), sequenceJump);
  }

  /**
   * Makes each sequence skip {@code numbers} numbers. It must exceed what any sequence has reserved
   * since the restored revision, including the jump of an earlier restore of the same backup. Lower
   * it if the IDs must fit a narrow column. With 0, sequences are restored as they were.
   *
   * @throws InvalidArgumentException if {@code numbers} is negative
   */
  public RestoreOptions sequenceJump(long numbers) {
    return new RestoreOptions(atRevision, withHeld, beyond, numbers);
  }
}
