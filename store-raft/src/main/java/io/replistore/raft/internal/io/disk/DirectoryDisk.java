package io.replistore.raft.internal.io.disk;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.PrivateFiles;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.io.jraft.CommitMarks;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.Volume;
import io.replistore.raft.shaded.alipay.sofa.jraft.JRaftServiceFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** A file system directory with two RocksDB databases, one for the state and one for the log. */
public final class DirectoryDisk implements MemberDisk {
  private static final int WRITE_BUFFERS = 3;
  private static final long WRITE_BUFFER_BYTES_MIN = 4L << 20;

  private static final long SMALL_VOLUME_BYTES = 2L << 30;

  private final DataDirectory directory;
  private final long rocksDbMemoryBytes;
  private final DirectoryFiles files;
  private final Volume volume;
  private final CommitMarkFile commitMarks;
  private final SessionFile sessions;
  private volatile Optional<RocksDbStorage> state = Optional.empty();
  private volatile Optional<LogCheck> log = Optional.empty();

  private DirectoryDisk(DataDirectory directory, long rocksDbMemoryBytes) {
    this.directory = directory;
    this.files = new DirectoryFiles(directory);
    this.volume = new DirectoryVolume(directory, () -> state, () -> log);
    this.commitMarks = new CommitMarkFile(directory.root(), directory::identity);
    this.sessions = new SessionFile(directory, LockIdentity::of);
    this.rocksDbMemoryBytes = rocksDbMemoryBytes;
  }

  /** Locks the directory; see {@link DataDirectory#open} for the exceptions. */
  public static DirectoryDisk open(RaftStoreConfig config) {
    DataDirectory directory =
        DataDirectory.open(config.dataDirectory(), config.clusterName(), config.self());
    try {
      new DamagedDirectory(config).keepLeftover();
    } catch (IOException e) {
      directory.close();
      throw new StorageException("cannot move the files of an earlier repair to kept", e);
    }
    return new DirectoryDisk(directory, config.rocksDbMemoryBytes());
  }

  /** The directory behind {@code disk}; empty if the disk is on the heap. */
  public static Optional<DirectoryDisk> of(MemberDisk disk) {
    return disk instanceof DirectoryDisk directory ? Optional.of(directory) : Optional.empty();
  }

  /**
   * The owner of a data directory.
   *
   * @param clusterId the cluster ID; 0 if there is none
   * @param index a log index that the member has reached
   */
  public record Owner(String cluster, MemberId member, long clusterId, long index) {}

  /** The owner of {@code directory}; empty if the directory has never been used. */
  public static Optional<Owner> ownerOf(Path directory) throws IOException {
    return DataDirectory.read(directory)
        .map(found ->
            new Owner(
                found.cluster(),
                MemberId.of(found.member()),
                found.clusterId().id(),
                found.index()));
  }

  /**
   * The name of the cluster that the member in {@code directory} has joined; empty if the member
   * has joined no cluster yet.
   *
   * @throws InvalidConfigException if the directory cannot be read
   */
  public static Optional<String> clusterOf(Path directory) {
    try {
      return DataDirectory.read(directory)
          .filter(identity -> !identity.isBlank())
          .map(DirectoryIdentity::cluster);
    } catch (IOException e) {
      throw unreadable(directory, e);
    }
  }

  /** The format of {@code directory}, if the format is at least 3. */
  public static ClusterVersion versionOf(Path directory) {
    try {
      return DataDirectory.read(directory).orElseThrow().version();
    } catch (IOException e) {
      throw unreadable(directory, e);
    }
  }

  /** Whether the member in {@code directory} has taken part in a cluster that started empty. */
  public static boolean hasStartedEmpty(Path directory) {
    try {
      return !Files.exists(directory.resolve(DataDirectory.FILLING))
          && DataDirectory.read(directory)
              .filter(identity -> identity.hasParticipated() && identity.base() == 0)
              .isPresent();
    } catch (IOException e) {
      throw unreadable(directory, e);
    }
  }

  private static InvalidConfigException unreadable(Path directory, IOException cause) {
    return new InvalidConfigException(
        "dataDirectory", directory.toString(), "cannot be read, " + StoreException.describe(cause));
  }

  /** Locks an empty directory in order to fill it; see {@link DataDirectory#fill}. */
  public static DirectoryDisk fill(RaftStoreConfig config, Path directory) {
    return new DirectoryDisk(
        DataDirectory.fill(directory, config.clusterName(), config.self()),
        config.rocksDbMemoryBytes());
  }

  /** Creates an empty directory for {@link #adopt}. The next open deletes the directory. */
  public Path newStagingDirectory() throws IOException {
    return PrivateFiles.createUniqueDirectory(Staging.create(directory.root()));
  }

  /** Identifies the backup that was restored into {@code restored}. */
  public static long baseOf(Path restored) throws IOException {
    return DataDirectory.read(restored).orElseThrow().base();
  }

  /** See {@link DataDirectory#adopt}. The Raft node loads the state at its start. */
  public void adopt(Path restored, long base) {
    try {
      directory.adopt(restored, base);
    } catch (IOException e) {
      throw new StorageException("cannot move the restored backup into the data directory", e);
    }
  }

  /** Records which backup the cluster is restored from. */
  public void recordBase(long base) {
    directory.recordBase(base);
  }

  /** Sets the term in which the member of a new cluster starts. */
  public void seedTerm(long term) throws IOException {
    VoteFile.seed(directory, term);
  }

  /**
   * Replaces the log with the readable entries after {@code index} of {@code term}, and drops the
   * vote. Only for a copy of a directory; see {@link LogSalvage}.
   *
   * @return the index at which the log now ends
   */
  public long salvageLog(long index, long term) throws IOException {
    directory.forgetIndex();
    VoteFile.seed(directory, Math.max(term, directory.identity().term()));
    return new LogSalvage(index, term).rewrite(directory.logDirectory());
  }

  /** Marks the directory as complete. Its content must already be durable. */
  public void finishFilling() throws IOException {
    directory.finishFilling();
  }

  @Override
  public OrderedStorage openState() {
    long writeBuffer = Math.max(WRITE_BUFFER_BYTES_MIN, rocksDbMemoryBytes / (WRITE_BUFFERS + 1));
    RocksDbStorage opened =
        RocksDbStorage.open(
            directory.stateDirectory(),
            new RocksDbOptions(
                rocksDbMemoryBytes - WRITE_BUFFERS * writeBuffer,
                writeBuffer,
                RocksDbOptions.DEFAULT.maxBackgroundJobs(),
                RocksDbOptions.DEFAULT.maxOpenFiles(),
                volume.freeBytes().orElse(SMALL_VOLUME_BYTES) < SMALL_VOLUME_BYTES));
    state = Optional.of(opened);
    return opened;
  }

  @Override
  public RaftPaths raftPaths() {
    return new RaftPaths(
        directory.logDirectory().toString(),
        directory.metaDirectory().toString(),
        directory.snapshotDirectory().toString());
  }

  @Override
  public JRaftServiceFactory raftStorages(
      boolean isOnlyVoter, long appliedIndex, LogListener listener) {
    LogOptions.register();
    LogCheck created = new LogCheck(directory, isOnlyVoter, appliedIndex, listener);
    log = Optional.of(created);
    return created;
  }

  /**
   * A file or directory that the next start needs, and that was deleted or replaced since this
   * storage was opened. Blocks; one thread at a time.
   */
  public Optional<Path> missingFile() {
    return files
        .findMissing()
        .or(() -> log.flatMap(LogCheck::missingFile))
        .or(() -> state.flatMap(RocksDbStorage::missingFile));
  }

  /** Returns once the disk has responded to a sync, successfully or not. */
  public void probe() {
    files.probe();
  }

  /** Stops recording progress, because the path may now lead to another directory. */
  public void abandon() {
    commitMarks.close();
    directory.notes().close();
    directory.abandon();
  }

  /** Makes an abandoned directory exist and look used, so that it never leads to a bootstrap. */
  public void recreate() throws IOException {
    files.recreate();
  }

  @Override
  public Volume volume() {
    return volume;
  }

  @Override
  public long newestSnapshotIndex() {
    return directory.newestSnapshotIndex();
  }

  @Override
  public void record(long index) {
    directory.record(0, index);
  }

  @Override
  public ClusterId clusterId() {
    return directory.identity().clusterId();
  }

  @Override
  public long base() {
    return directory.identity().base();
  }

  @Override
  public void record(ClusterId clusterId) {
    directory.record(clusterId);
  }

  @Override
  public int incarnation() {
    DirectoryIdentity identity = directory.identity();
    boolean isDecided = identity.hasParticipated() || identity.incarnation() != Incarnation.FIRST;
    return isDecided ? identity.incarnation() : 0;
  }

  @Override
  public void recordIncarnation(int incarnation) {
    directory.recordIncarnation(incarnation);
  }

  @Override
  public void note(ClusterId clusterId) {
    directory.noteDecision(identity -> identity.with(clusterId));
  }

  @Override
  public void noteIncarnation(int incarnation) {
    directory.noteDecision(identity -> identity.with(incarnation));
  }

  @Override
  public ClusterVersion version() {
    return directory.identity().version();
  }

  @Override
  public void recordVersion(ClusterVersion version) {
    directory.recordVersion(version);
  }

  @Override
  public CommitMarks.Storage commitMarks() {
    return commitMarks;
  }

  @Override
  public Notes notes() {
    return directory.notes();
  }

  public SessionFile sessions() {
    return sessions;
  }

  /**
   * Keeps a copy of the state until an operator removes it.
   *
   * @param checkpoint writes the state into a new directory
   */
  public void keepState(Consumer<Path> checkpoint, long revision) {
    try {
      Path copy = newStagingDirectory();
      checkpoint.accept(PrivateFiles.createDirectory(copy.resolve("state")).resolve("db"));
      Files.writeString(copy.resolve("IDENTITY"), directory.identity().withoutIndex().text());
      DurableFiles.syncTree(copy);
      new KeptData(directory.root()).add(copy, revision);
    } catch (IOException e) {
      throw new StorageException("cannot keep the data that a snapshot is about to replace", e);
    }
  }

  @Override
  public void close() {
    commitMarks.close();
    directory.notes().close();
    sessions.close();
    directory.close();
  }
}
