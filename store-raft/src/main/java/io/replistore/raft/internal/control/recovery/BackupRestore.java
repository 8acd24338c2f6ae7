package io.replistore.raft.internal.control.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.backup.RestoreOptions;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.engine.state.StateRestorer;
import io.replistore.core.internal.store.backup.Restored;
import io.replistore.core.internal.store.backup.RevisionJump;
import io.replistore.core.internal.store.backup.format.BackupSource;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberAddresses;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Restores a backup into the directory of an initial member of a new cluster. */
public final class BackupRestore {
  private BackupRestore() {}

  /** See {@code RaftRecovery.restore}. */
  public static Restored restore(
      LogReplay replay, RaftStoreConfig config, Path backup, RestoreOptions options) {
    Path directory = config.dataDirectory();
    return DirectoryDisk.hasStartedEmpty(directory)
        ? ForceNewCluster.replaceIfNeverWritten(
            replay, directory, next -> restore(config, next, backup, options))
        : restore(config, directory, backup, options);
  }

  static Restored restore(
      RaftStoreConfig config, Path directory, Path backup, RestoreOptions options) {
    if (config.peers().isEmpty()) {
      throw new InvalidConfigException(
          "peers",
          "none",
          "must list the initial members: a member that joins a cluster gets its data from the leader");
    }
    MemberTable members =
        new MemberTable(founders(config.peers()), Set.of(), Optional.empty(), List.of());
    return DirectorySeed.fill(
        config,
        directory,
        (state, index, term) -> {
          Restored restored =
              new StateRestorer(options, config.limits())
                  .load(BackupSource.file(backup), state, index, term);
          RevisionJump.defer(state, RevisionJump.lastIssued(restored.summary().header(), options));
          return restored;
        },
        restored ->
            new DirectorySeed.Beginning(
                members,
                ClusterId.NONE,
                0,
                baseOf(restored, options),
                DirectorySeed.termByClock(),
                ClusterVersion.CURRENT));
  }

  /**
   * The members of the new cluster, which must be identical on all of them. Initial members that
   * use discovery know only their own address, so all addresses are placeholders until the leader
   * finds the members.
   */
  private static List<MemberEntry> founders(Map<MemberId, String> peers) {
    boolean isDiscovered = peers.containsValue("");
    return peers.entrySet().stream()
        .map(peer ->
            new MemberEntry(
                peer.getKey(),
                isDiscovered ? MemberAddresses.nowhere(peer.getKey()) : peer.getValue(),
                true))
        .toList();
  }

  /**
   * Identifies the restored content; it must be the same on all initial members. The prefix keeps
   * them apart from members that an earlier release restored, which stores leases differently.
   * Releases that advance no sequences restore the same content only if none was advanced.
   */
  private static long baseOf(Restored restored, RestoreOptions options) {
    String all =
        "lease clock"
            + restored.summary().digest()
            + options.atRevision()
            + options.withHeld()
            + options.beyond()
            + (restored.sequencesAdvanced() == 0 ? "" : "sequences+" + options.sequenceJump());
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(all.getBytes(UTF_8));
      return ByteBuffer.wrap(digest).getLong() | 1;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
