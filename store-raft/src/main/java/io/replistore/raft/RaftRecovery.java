package io.replistore.raft;

import io.replistore.api.backup.BackupOptions;
import io.replistore.api.backup.BackupSummary;
import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.cluster.DirectorySummary;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.BackupFailedException;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.control.recovery.BackupRestore;
import io.replistore.raft.internal.control.recovery.ForceNewCluster;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Disaster recovery: bootstraps a new cluster from a backup, or from a surviving member after
 * permanent quorum loss. All methods work on the data directories of members that are not open.
 *
 * <pre>{@code
 * RaftRecovery.restore(config, backup); // on each initial member, with the same backup
 * ReplicatedStore store = RaftStore.open(config);
 * }</pre>
 *
 * <p>In both cases the new cluster continues at a much higher revision, and all earlier revisions
 * count as compacted. So no revision and no fencing token is issued twice, and a client that
 * resumes a watch has to read its range again. Each sequence {@linkplain
 * RestoreOptions#sequenceJump(long) skips 100 million numbers}. Members of the old cluster that
 * still have its data are rejected.
 */
public final class RaftRecovery {
  private RaftRecovery() {}

  /** Restores {@code backup} as {@link #restore(RaftStoreConfig, Path, UnaryOperator)} does. */
  public static BackupSummary restore(RaftStoreConfig config, Path backup) {
    return restore(config, backup, o -> o);
  }

  /**
   * Restores a backup into the data directory of an initial member (a founder) of a new cluster. Do
   * this with the same backup and options for every initial member, each with an empty directory,
   * and then open them; they verify that they have the same data before they bootstrap. A majority
   * of them is enough. Members that join later need no backup.
   *
   * <p>A directory counts as empty if no key was ever written to it, even if its member has
   * bootstrapped an empty cluster.
   *
   * <p>A gateway writes keys by itself: at once if it has a {@code root-password-file}, and
   * otherwise after 10 minutes, to store its client URLs.
   *
   * <p>If this fails or the process dies, run it again: a partially restored directory is detected,
   * and never opened.
   *
   * @param config the configuration of the member
   * @param options the restore options
   * @return a summary of the backup, with the numbers of keys and leases that were restored
   * @throws InvalidBackupException if the backup is damaged or incomplete
   * @throws InvalidConfigException if the directory has data, or the member is not an initial
   *     member
   * @throws LimitExceededException if the limits in {@code config} are too small for the backup
   * @throws CompactedException if the requested revision is older than the history of the backup
   * @throws FutureRevisionException if the requested revision is newer than the backup
   */
  public static BackupSummary restore(
      RaftStoreConfig config, Path backup, UnaryOperator<RestoreOptions> options) {
    return BackupRestore.restore(
            RaftMember::replay, config, backup, options.apply(RestoreOptions.DEFAULT))
        .summary();
  }

  /**
   * Makes an offline backup of a member that is not open. It contains everything that this member
   * has received, including entries that it does not know to be committed; it lacks what only other
   * members have. While a cluster runs, use {@link
   * io.replistore.api.maintenance.Maintenance#backup(Path)} instead.
   *
   * @param directory the data directory of the member; it is not modified
   * @param file the target file, as for an online backup
   * @throws BackupFailedException if {@code file} cannot be written
   * @throws InvalidConfigException if there is no data
   */
  public static BackupSummary backup(
      Path directory, Path file, UnaryOperator<BackupOptions> options) {
    return ForceNewCluster.backup(
        RaftMember::replay, directory, file, options.apply(BackupOptions.DEFAULT));
  }

  /**
   * Summarizes the data directory of a member, which must not be open. If its log is damaged, this
   * and the other methods use its state and the readable entries that follow it; see {@link
   * DirectorySummary#findings}.
   *
   * @throws InvalidConfigException if there is no data
   */
  public static DirectorySummary summarize(Path directory) {
    return ForceNewCluster.summarize(RaftMember::replay, directory);
  }

  /**
   * The last resort after a majority of the members has permanently lost its data: bootstraps a new
   * cluster from the data of a surviving member, like etcd's {@code --force-new-cluster}. The new
   * cluster contains everything that this member has received, including entries that it does not
   * know to be committed. <b>Writes that only the lost members had are gone</b>, even if they were
   * acknowledged.
   *
   * <p>The new cluster starts with the member in {@code config} alone. The other members rejoin
   * under their names when they are opened with empty directories, if their {@code peers}, {@code
   * join} or discovery has its address.
   *
   * <p>Another member counts as lost only if it responds without data or as damaged, or nothing
   * listens at its address. See also {@link RaftStoreConfig.Builder#forceNewCluster}.
   *
   * <p>A member counts as alive if a certificate or the cluster name is rejected, or if it closes
   * the connection, as a member with TLS does for a plaintext one. A survivor's state that does not
   * open is rebuilt from its snapshot and its log.
   *
   * @param config the configuration of the new member; its data directory must be empty, or be
   *     {@code survivor}, whose old content is then kept in the subdirectory {@code
   *     before-recovery}
   * @param survivor the data directory of the surviving member, which must be closed; otherwise it
   *     is not modified
   * @return a summary of the data in {@code survivor}, and of what may be missing
   * @throws MajorityAliveException if a majority has or may have its data, a more up-to-date member
   *     responds, or a new cluster has already been bootstrapped
   * @throws InvalidConfigException if the directory in {@code config} has data, or {@code survivor}
   *     has none
   */
  public static DirectorySummary forceNewCluster(RaftStoreConfig config, Path survivor) {
    return forceNewCluster(config, survivor, Set.of());
  }

  /**
   * Like {@link #forceNewCluster(RaftStoreConfig, Path)}, when machines are gone and connections to
   * them time out.
   *
   * @param assumedLost the members that count as lost if they do not respond. If they are only
   *     partitioned, two clusters accept writes
   */
  public static DirectorySummary forceNewCluster(
      RaftStoreConfig config, Path survivor, Set<MemberId> assumedLost) {
    return ForceNewCluster.forceNewCluster(
        RaftMember::replay, config, survivor, Set.copyOf(assumedLost));
  }
}
