package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.DataDirectoryMismatchException;
import io.replistore.api.error.DataLostException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.control.recovery.ForcedRecovery;

/**
 * Opens stores that are replicated by Raft and persisted on disk.
 *
 * <pre>{@code
 * try (ReplicatedStore store = RaftStore.open(config)) {
 *   store.kv().put("/config/rate", "100");
 * }
 * }</pre>
 *
 * <p>The first store on disk extracts RocksDB's native library into {@code replistore-native-USER}
 * in {@code java.io.tmpdir}. If that directory is not private to the user, or another class loader
 * of the JVM has loaded the file, the store loads a temporary copy and deletes it. Windows cannot
 * delete a loaded library, so a later start deletes leftover {@code replistore-rocksdb-*}
 * directories that are older than one hour.
 */
public final class RaftStore {
  private RaftStore() {}

  /**
   * Opens one member of a replicated store. Several members can be open in one JVM, each with its
   * own data directory and address.
   *
   * <p>The member first restores what it had applied before it stopped or crashed. If a peer
   * reports a leader within about 1 s, this method then waits until the member has every write that
   * was acknowledged before the call, for at most {@link RaftStoreConfig.Builder#catchUpTimeout}.
   * It never waits for a quorum. Requests that are made before there is a leader wait for one until
   * their timeout.
   *
   * <p>A damaged data directory is {@linkplain RaftStoreConfig.Builder#selfRepair repaired} if the
   * other voters can form a majority. This method then waits for up to one request timeout before
   * it waits for the catch-up, and the repair continues in the background.
   *
   * <p>If this throws, everything is released again: no port is open, no thread runs, and no file
   * is locked.
   *
   * @throws InvalidConfigException if the data directory or the certificates cannot be used, or if
   *     the address to listen on cannot be resolved or does not belong to this machine
   * @throws DataDirectoryInUseException if another open store uses the data directory
   * @throws DataDirectoryMismatchException if it belongs to another member or another cluster
   * @throws MemberRemovedException if this member was removed from the cluster and knows it
   * @throws UnsupportedFormatException if a newer release has written the data directory
   * @throws AddressInUseException if the address of this member is in use
   * @throws UnavailableException if the calling thread is interrupted; its flag stays set
   * @throws DataLostException if a part of the data directory is missing or was replaced by an
   *     older version, so that this member no longer knows what it has acknowledged to other
   *     members
   * @throws CorruptionException if the data directory is damaged in another way
   * @throws StorageException if the disk fails, or if the native library of RocksDB cannot be
   *     loaded; the message names the directory and the remedy
   */
  public static ReplicatedStore open(RaftStoreConfig config) {
    return RaftMember.openStore(
        config, () -> LoopbackName.alsoBind(config), ForcedRecovery.of(RaftMember::replay, config));
  }
}
