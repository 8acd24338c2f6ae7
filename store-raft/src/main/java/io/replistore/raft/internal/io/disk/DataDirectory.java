package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.api.error.DataDirectoryMismatchException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.PrivateFiles;
import io.replistore.core.internal.store.storage.rocksdb.NativePaths;
import io.replistore.raft.internal.common.identity.ClusterIdGuard;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.UpgradeNote;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The directory of one member, held by a lock while the store is open:
 *
 * <pre>
 * LOCK       held while open, as is LOCK.jvm
 * FILLING    present while a restore or recovery is incomplete
 * IDENTITY   the cluster and the member, and what the directory must contain; see Identity
 * REPAIRS    when the recent repairs took place; see Note
 * damaged    what the last repair has replaced; see DamagedDirectory
 * kept       replaced data that the cluster may lack; see KeptData
 * log        Raft's log
 * meta       Raft's term and vote, and some notes
 * snapshot   the last snapshot
 * staging    backups that restoreFrom has prepared; see {@link #adopt}. Also CommitMarkFile, SpaceReserve and most notes
 * state      the data
 * </pre>
 *
 * <p>A recovery in place adds the subdirectories of {@link DirectoryReplacement}. The methods that
 * record or note something throw {@link StorageException} if IDENTITY cannot be written.
 */
final class DataDirectory implements AutoCloseable {
  private static final Log log = Slf4jLog.of(DataDirectory.class);
  private static final long IDENTITY_BYTES_MAX = 4_096;

  /** A marker file that exists while the content is incomplete. */
  static final String FILLING = "FILLING";

  /** The names of the subdirectories and files with a member's data; IDENTITY is the last. */
  static final List<String> CONTENT = List.of("log", "meta", "snapshot", "state", "IDENTITY");

  /** The other entries that outlast a start. */
  private static final List<String> OTHER_ENTRIES =
      List.of(
          Staging.NAME,
          KeptData.NAME,
          DamagedDirectory.ASIDE,
          DirectoryReplacement.OLD,
          "recovery.tmp",
          Note.REPAIRS.path(),
          DirectoryLock.PROCESSES,
          DirectoryLock.JVM);

  /** A staged directory while its content is moved into place. */
  private static final String ADOPTED = "adopted";

  private final Path root;
  private final DirectoryLock lock;
  private final NoteFiles notes;
  private final SnapshotDirectory snapshots;

  /**
   * The current identity, which may be ahead of the IDENTITY file. Updated only under this object's
   * lock, which is held during disk I/O; volatile because every outgoing message reads it.
   */
  private volatile DirectoryIdentity identity = new DirectoryIdentity("", "", 0, 0);

  /** The content of IDENTITY. */
  @GuardedBy("this")
  private DirectoryIdentity written = identity;

  private volatile boolean isAbandoned;

  private DataDirectory(Path root, DirectoryLock lock) {
    this.root = root;
    this.lock = lock;
    this.notes = new NoteFiles(root);
    this.snapshots = new SnapshotDirectory(snapshotDirectory());
  }

  /**
   * Locks the directory, creating it on first start.
   *
   * @throws InvalidConfigException if the directory cannot be created or written
   * @throws DataDirectoryInUseException if another store has the directory open
   * @throws DataDirectoryMismatchException if the directory belongs to another member or cluster
   * @throws UnsupportedFormatException if a newer release wrote the directory
   * @throws CorruptionException if its identity cannot be read
   */
  static DataDirectory open(Path root, String cluster, MemberId member) {
    return take(
        root,
        directory -> {
          FreeSpace.of(root).ifPresent(new SpaceReserve(root)::releaseIfNeeded);
          directory.identify(cluster, member);
          Quarantine.check(root, member);
          directory.snapshots.deleteLeftovers();
          directory.finishAdoption();
          Staging.clear(root, directory.identity.version());
        });
  }

  /**
   * Locks an empty or unused directory, or one left by an interrupted restore, in order to fill it.
   * The directory cannot be opened until {@link #finishFilling}.
   *
   * @throws InvalidConfigException if the directory contains data or cannot be written
   */
  static DataDirectory fill(Path root, String cluster, MemberId member) {
    return take(
        root,
        directory -> {
          directory.clearForFilling();
          directory.markAsNew();
          DurableFiles.syncTree(root.resolve(Staging.NAME));
          directory.write(new DirectoryIdentity(cluster, member.name(), 0, 0));
        });
  }

  /** Establishes the directory's owner. */
  @FunctionalInterface
  private interface Identification {
    void accept(DataDirectory directory) throws IOException;
  }

  private static DataDirectory take(Path root, Identification identification) {
    try {
      PrivateFiles.createDataDirectory(root);
      NativePaths.check(root.toAbsolutePath());
      DataDirectory directory = new DataDirectory(root, DirectoryLock.take(root));
      try {
        directory.syncLeftovers();
        DirectoryReplacement.complete(root);
        identification.accept(directory);
        directory.createParts();
        directory.closeToOthers();
        return directory;
      } catch (IOException | RuntimeException | Error e) {
        directory.close();
        throw e;
      }
    } catch (IOException e) {
      // A full disk is temporary, so a member that reopens must not report a wrong option.
      throw FreeSpace.isReportedFull(e)
          ? new StorageException("cannot open the data directory " + root, e)
          : unusable(root, e);
    }
  }

  /**
   * A process that was killed before a sync leaves names that are visible, but that a power failure
   * would still remove. This member is about to rely on them.
   */
  private void syncLeftovers() throws IOException {
    // Also with IDENTITY: a library may have recreated a directory that was deleted while in use.
    DurableFiles.syncNameIfPossible(root);
    for (Path directory : List.of(root, metaDirectory(), snapshotDirectory())) {
      if (Files.isDirectory(directory)) {
        DurableFiles.syncDirectory(directory);
      }
    }
  }

  private static InvalidConfigException unusable(Path root, IOException cause) {
    return new InvalidConfigException(
        "dataDirectory", root.toString(), "cannot be used, " + StoreException.describe(cause));
  }

  private void clearForFilling() throws IOException {
    Path mark = root.resolve(FILLING);
    List<Path> all = new ArrayList<>(parts());
    all.add(root.resolve("IDENTITY"));
    if (!Files.exists(mark)) {
      if (all.stream().anyMatch(Files::exists) && !isUnused()) {
        throw new InvalidConfigException(
            "dataDirectory", root.toString(), "must be empty, but already contains data");
      }
      DurableFiles.replace(mark, new byte[0]);
    }
    for (Path part : all) {
      DurableFiles.deleteTree(part);
    }
  }

  /** Whether a member was opened here, but never voted or received any data. */
  private boolean isUnused() throws IOException {
    return read(root).filter(found -> !found.hasParticipated() && found.base() == 0).isPresent()
        && !hasMeta()
        && newestSnapshotIndex() == 0;
  }

  /** Marks the directory as complete. Its content must already be durable. */
  void finishFilling() throws IOException {
    FileRetries.SYSTEM.delete(root.resolve(FILLING));
    DurableFiles.syncDirectory(root);
  }

  /**
   * Takes the initial state from {@code restored}, a filled directory on the same file system. The
   * write to IDENTITY is the commit point: after a crash, the next open completes or undoes this.
   */
  synchronized void adopt(Path restored, long base) throws IOException {
    DirectoryIdentity theirs = read(restored).orElseThrow().withBase(base);
    FileRetries.SYSTEM.move(restored, root.resolve(ADOPTED));
    DurableFiles.syncDirectory(root);
    write(theirs);
    finishAdoption();
  }

  private void finishAdoption() throws IOException {
    Path adopted = root.resolve(ADOPTED);
    String snapshot = "snapshot_" + ClusterIdGuard.BASE_INDEX;
    if (identity.base() != 0) {
      moveIfPresent(adopted.resolve("meta"), metaDirectory(), VoteFile.NAME);
      moveIfPresent(adopted.resolve("snapshot"), snapshotDirectory(), snapshot);
    }
    DurableFiles.deleteTree(adopted);
  }

  private static void moveIfPresent(Path from, Path to, String name) throws IOException {
    if (Files.exists(from.resolve(name))) {
      // An earlier decision may have left a vote file.
      FileRetries.SYSTEM.move(from.resolve(name), to.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.syncDirectory(to);
    }
  }

  NoteFiles notes() {
    return notes;
  }

  /** Marks a directory that this release has just created. Not worth a sync at startup. */
  private void markAsNew() throws IOException {
    notes.writeUnsynced(Note.UPGRADE, UpgradeNote.NEW);
  }

  private synchronized void identify(String cluster, MemberId member) throws IOException {
    if (Files.exists(root.resolve(FILLING))) {
      throw new CorruptionException("a restore or recovery into " + root + " did not complete")
          .withRemedy("repeat it, or empty the directory");
    }
    Optional<DirectoryIdentity> found = read(root);
    if (found.isEmpty()) {
      requireEmpty();
      markAsNew();
      write(new DirectoryIdentity(cluster, member.name(), 0, 0));
      return;
    }
    identity = found.get();
    written = identity;
    if (identity.isBlank() && identity.member().equals(member.name())) {
      // The cluster name may have been wrong, so that the peers rejected this member.
      record(new DirectoryIdentity(cluster, member.name(), 0, 0).with(identity.version()));
    }
    check(identity, cluster, member);
  }

  /** The directory's identity; empty if the directory has never been used. */
  static Optional<DirectoryIdentity> read(Path root) throws IOException {
    Path file = root.resolve("IDENTITY");
    try {
      byte[] text = Files.size(file) > IDENTITY_BYTES_MAX ? new byte[0] : Files.readAllBytes(file);
      return Optional.of(DirectoryIdentity.parse(text, root));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Throws if there is data without an IDENTITY, because the data may belong to another member. */
  private void requireEmpty() {
    if (parts().stream().anyMatch(Files::exists)) {
      throw new CorruptionException(
          "the data directory contains data but no IDENTITY file: " + root);
    }
  }

  /**
   * Creates the subdirectories durably. Their users sync the content, but not the directory
   * entries.
   */
  private void createParts() throws IOException {
    for (Path part : parts()) {
      if (Files.exists(part) && !Files.isDirectory(part)) {
        throw new CorruptionException("expected a directory, but found a file: " + part);
      }
      DurableFiles.createDirectories(part);
    }
  }

  /**
   * The root keeps its mode: it may be a mount point, or hold files of the application. A failure
   * does not stop the member, whose user may have changed, or whose file system may have no modes.
   */
  private void closeToOthers() {
    List<String> failures = new ArrayList<>();
    for (String name : Stream.concat(CONTENT.stream(), OTHER_ENTRIES.stream()).toList()) {
      try {
        PrivateFiles.closeToOthers(root.resolve(name));
      } catch (IOException e) {
        failures.add(name);
      }
    }
    if (!failures.isEmpty()) {
      log.warn("cannot remove the access of other users path={} entries={}", root, failures);
    }
  }

  private List<Path> parts() {
    return List.of(logDirectory(), metaDirectory(), snapshotDirectory(), stateDirectory());
  }

  private void check(DirectoryIdentity found, String cluster, MemberId member) {
    if (!found.cluster().equals(cluster) || !found.member().equals(member.name())) {
      throw new DataDirectoryMismatchException(
          root, describe(cluster, member.name()), describe(found.cluster(), found.member()));
    }
  }

  static String describe(String cluster, String member) {
    return "member " + member + " of cluster " + cluster;
  }

  private synchronized void write(DirectoryIdentity next) throws IOException {
    DurableFiles.replace(root.resolve("IDENTITY"), next.text().getBytes(UTF_8));
    identity = next;
    written = next;
  }

  Path root() {
    return root;
  }

  Path logDirectory() {
    return root.resolve("log");
  }

  Path metaDirectory() {
    return root.resolve("meta");
  }

  Path snapshotDirectory() {
    return root.resolve("snapshot");
  }

  Path stateDirectory() {
    return root.resolve("state");
  }

  /** The current identity, which may be ahead of the IDENTITY file. */
  DirectoryIdentity identity() {
    return identity;
  }

  /**
   * Records that the log in this directory has reached {@code term} and {@code index}, which must
   * already be durable. A later start fails if they are missing. Does nothing if this was already
   * recorded. Any thread; blocks on disk I/O.
   */
  synchronized void record(long term, long index) {
    DirectoryIdentity next = identity.with(term, index);
    if (next.hasParticipated()) {
      record(next);
    }
  }

  /**
   * Notes that the member is in {@code term}, which must already be durable. The term is written to
   * IDENTITY with the next change or at the next start, which saves one write per vote. The first
   * term is written immediately, so that a missing vote file is detected from then on.
   */
  synchronized void note(long term) {
    if (identity.hasParticipated()) {
      identity = identity.with(term, 0);
    } else {
      record(term, 0);
    }
  }

  /** Records the log's cluster ID. Any thread; blocks on disk I/O. */
  synchronized void record(ClusterId clusterId) {
    record(identity.with(clusterId));
  }

  /** Records which backup the data in this directory comes from. Blocks on disk I/O. */
  synchronized void recordBase(long base) {
    record(identity.withBase(base));
  }

  /**
   * Records which incarnation of the member owns this directory. Any thread; blocks on disk I/O.
   */
  synchronized void recordIncarnation(int incarnation) {
    record(identity.with(incarnation));
  }

  /**
   * Notes a change that belongs to a bootstrap or a join. A member that has not taken part in Raft
   * has promised nothing, so the change is then only written with its first term.
   */
  synchronized void noteDecision(UnaryOperator<DirectoryIdentity> change) {
    if (identity.hasParticipated()) {
      record(change.apply(identity));
    } else {
      identity = change.apply(identity);
    }
  }

  /**
   * Raises the format to that of {@code version}, if the current format is older. Any thread; may
   * block on disk I/O.
   */
  synchronized void recordVersion(ClusterVersion version) {
    if (identity.with(version).version() != identity.version()) {
      record(identity.with(version));
    }
  }

  /** Stops requiring the entries that this member has acknowledged; see {@link LogSalvage}. */
  synchronized void forgetIndex() {
    record(identity.withoutIndex());
  }

  private synchronized void record(DirectoryIdentity next) {
    if (next.text().equals(written.text())) {
      return;
    }
    if (isAbandoned) {
      identity = next;
      return;
    }
    try {
      write(next);
    } catch (IOException e) {
      throw new StorageException("cannot write the IDENTITY file", e);
    }
  }

  /** Stops updating IDENTITY, which may now be that of another directory. */
  void abandon() {
    isAbandoned = true;
  }

  /** Whether a log exists, even an empty one. */
  boolean hasLog() {
    return Files.exists(logDirectory().resolve("CURRENT"));
  }

  /** Whether the vote file exists. */
  boolean hasMeta() {
    return Files.exists(metaDirectory().resolve(VoteFile.NAME));
  }

  /** The last index in the newest snapshot, 0 without one. */
  long newestSnapshotIndex() {
    return snapshots.newestIndex();
  }

  /** Releases the directory. Idempotent. */
  @Override
  public void close() {
    lock.close();
  }
}
