package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryMismatchException;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.EtcdMarker;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.core.internal.store.storage.PrivateFiles;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Empties a damaged data directory by moving its content into {@link #ASIDE}, which holds the
 * content of the last repair only. Content that the cluster may lack continues into {@link
 * KeptData}. The directory itself stays, because it may be a mount point.
 *
 * <p>A crash at any point leaves a directory that is either still damaged or belongs to a new
 * incarnation. It never looks unused, so its member bootstraps only if all initial members respond
 * without data.
 */
public final class DamagedDirectory {
  private static final Log log = Slf4jLog.of(DamagedDirectory.class);

  static final String ASIDE = "damaged";

  /** The content of IDENTITY while files are moved. No release can parse it. */
  static final byte[] MOVING = "a repair is moving this member's files\n".getBytes(UTF_8);

  /** Marks {@link #ASIDE} as bound for {@link KeptData}, so that a crash cannot forget it. */
  private static final String KEEP = "KEEP";

  private static final List<String> PARTS = List.of("log", "meta", "snapshot", "state");

  /** What a member keeps beside its content, and a repair leaves in place. */
  private static final List<String> SIDE_DIRECTORIES =
      List.of(ASIDE, KeptData.NAME, DirectoryReplacement.OLD, Staging.NAME);

  private static final String FIRST_FILES =
      "(IDENTITY|REPAIRS)(\\.tmp)?|(state/)?LOCK(\\.jvm)?|state/db.*|meta/WITNESS|FAILED_START.*|"
          + EtcdMarker.NAME;

  /** The free space that the new copy needs, as a multiple of the old one. */
  private static final int HEADROOM = 2;

  private final RaftStoreConfig config;
  private final Path root;
  private final Path identity;
  private final Path aside;

  public DamagedDirectory(RaftStoreConfig config) {
    this.config = config;
    root = config.dataDirectory();
    identity = root.resolve("IDENTITY");
    aside = root.resolve(ASIDE);
  }

  /**
   * Whether a directory that cannot be opened holds a member's files, as opposed to those of
   * another program or of an unfinished restore. A member that waits to be admitted has only its
   * state database.
   */
  public boolean isOfMember() {
    return !Files.exists(root.resolve(DataDirectory.FILLING))
        && (Files.exists(root.resolve("meta").resolve(VoteFile.NAME))
            || Files.exists(root.resolve("log").resolve("CURRENT"))
            || Files.exists(root.resolve("state").resolve("db").resolve("CURRENT"))
            || isMoving()
            || hasOnlyItsFirstFiles());
  }

  /** A member that has crashed before its database was complete has nothing to lose. */
  private boolean hasOnlyItsFirstFiles() {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths
          .filter(path -> !Files.isDirectory(path))
          .filter(path -> SIDE_DIRECTORIES.stream().map(root::resolve).noneMatch(path::startsWith))
          .map(path -> root.relativize(path).toString().replace('\\', '/'))
          .allMatch(name -> name.matches(FIRST_FILES));
    } catch (IOException | UncheckedIOException e) {
      return false;
    }
  }

  /**
   * Passes the cluster ID and the incarnation to a disk that stands in for this directory, so that
   * the member follows no other cluster. If they are lost, it appears as a new incarnation: as the
   * first one without entries, it would count towards a bootstrap.
   */
  public void identify(RaftStorage standIn) {
    Optional<DirectoryIdentity> known = readIdentity();
    standIn.record(known.map(DirectoryIdentity::clusterId).orElse(ClusterId.NONE));
    standIn.recordIncarnation(
        known.map(DirectoryIdentity::incarnation).orElseGet(DamagedDirectory::newIncarnation));
  }

  private static int newIncarnation() {
    return Incarnation.newNumber(new SecureRandom());
  }

  private Optional<DirectoryIdentity> readIdentity() {
    try {
      return DataDirectory.read(root);
    } catch (CorruptionException unreadable) {
      return Optional.empty();
    } catch (IOException e) {
      throw new StorageException("cannot read " + identity, e);
    }
  }

  private boolean isMoving() {
    try {
      return Files.size(identity) == MOVING.length
          && Arrays.equals(Files.readAllBytes(identity), MOVING);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Moves the content aside, and assigns the directory to a new incarnation. It must not be open.
   *
   * @param revision the revision of the content; 0 if its state is not open
   * @param clusterRevision the revision of a healthy majority with the same cluster ID; 0 if none
   * @param clusterId the cluster that the member rejoins even if none of its configured addresses
   *     leads there; 0 if it is unknown
   * @throws StorageException if the disk fails, or has no space for content that must be kept
   */
  public void setAside(long revision, long clusterRevision, long clusterId) {
    try (DirectoryLock held = DirectoryLock.take(root)) {
      requireOwn();
      if (!isMoving()) {
        begin(!isCovered(revision, clusterRevision));
      }
      PrivateFiles.createDirectory(aside);
      boolean mustKeep = mustKeep(aside) || mustKeep(root);
      for (String part : PARTS) {
        move(root.resolve(part), aside.resolve(part), mustKeep);
      }
      DurableFiles.syncDirectory(aside);
      DurableFiles.syncDirectory(root);
      if (mustKeep) {
        new KeptData(root).add(aside, revision);
      }
      DirectoryIdentity next =
          new DirectoryIdentity(config.clusterName(), config.self().name(), 0, 0)
              .with(newIncarnation())
              .with(new ClusterId(clusterId, false));
      DurableFiles.replace(identity, next.text().getBytes(UTF_8));
      if (!mustKeep) {
        keepIfThereIsSpace();
      }
    } catch (IOException e) {
      throw new StorageException("cannot move the damaged files to " + aside, e);
    }
  }

  /** The directory was not locked while its IDENTITY was unreadable, so it may have changed. */
  private void requireOwn() {
    Optional<String> owner =
        readIdentity().map(id -> DataDirectory.describe(id.cluster(), id.member()));
    String own = DataDirectory.describe(config.clusterName(), config.self().name());
    if (owner.isPresent() && !owner.get().equals(own)) {
      throw new DataDirectoryMismatchException(root, own, owner.get());
    }
  }

  /** Without a readable IDENTITY, the content may be that of another cluster. */
  private boolean isCovered(long revision, long clusterRevision) {
    boolean hasLog = Files.exists(root.resolve("log").resolve("CURRENT"));
    return clusterRevision >= Math.max(1, revision) && (readIdentity().isPresent() || !hasLog);
  }

  /** Whether a marker shows that the content of {@code directory} may differ from the cluster's. */
  private static boolean mustKeep(Path directory) {
    return Files.exists(directory.resolve(KEEP))
        || Files.exists(directory.resolve(Note.DIVERGED.path()))
        || Files.exists(directory.resolve(Note.DISPUTED.path()));
  }

  /** Release 0.3.0 left a diverged directory in {@link #ASIDE}, which the next repair replaced. */
  void keepLeftover() throws IOException {
    if (mustKeep(aside) && PARTS.stream().anyMatch(part -> Files.exists(aside.resolve(part)))) {
      new KeptData(root).add(aside, 0);
    }
  }

  private void begin(boolean mustKeep) throws IOException {
    keepLeftover();
    DurableFiles.deleteTree(aside);
    DurableFiles.createDirectories(aside);
    if (mustKeep) {
      DurableFiles.replace(aside.resolve(KEEP), new byte[0]);
    }
    if (Files.exists(identity)) {
      DurableFiles.replace(aside.resolve("IDENTITY"), Files.readAllBytes(identity));
    }
    DurableFiles.replace(identity, MOVING);
  }

  private void move(Path part, Path to, boolean mustKeep) throws IOException {
    if (!Files.exists(part)) {
      return;
    }
    if (Files.isDirectory(part) && DirectoryVolume.isOnAnotherDisk(part, root)) {
      // The new copy must be on that disk too.
      moveContent(part, to, mustKeep);
      DurableFiles.syncDirectory(part);
    } else {
      DurableFiles.deleteTree(to);
      FileRetries.SYSTEM.move(part, to, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void moveContent(Path from, Path to, boolean mustKeep) throws IOException {
    PrivateFiles.createDirectory(to);
    List<Path> children;
    try (Stream<Path> listed = Files.list(from)) {
      children = listed.filter(child -> !child.endsWith("lost+found")).toList();
    }
    for (Path child : children) {
      Path target = to.resolve(from.relativize(child));
      if (Files.isDirectory(child, NOFOLLOW_LINKS)) {
        moveContent(child, target, mustKeep);
        FileRetries.SYSTEM.delete(child);
      } else if (!mustKeep && child.toFile().length() * HEADROOM > to.toFile().getUsableSpace()) {
        log.warn("no space to keep a damaged file; deleting it path={}", child);
        FileRetries.SYSTEM.delete(child);
      } else {
        FileRetries.SYSTEM.move(child, target, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private void keepIfThereIsSpace() throws IOException {
    long bytes;
    try (Stream<Path> files = Files.walk(aside)) {
      bytes = files.mapToLong(file -> file.toFile().length()).sum();
    }
    if (Files.getFileStore(root).getUsableSpace() < HEADROOM * bytes) {
      log.warn("no space to keep the damaged files; deleting them path={} bytes={}", aside, bytes);
      DurableFiles.deleteTree(aside);
    } else {
      log.warn("the damaged files are kept until the next repair path={} bytes={}", aside, bytes);
    }
  }
}
