package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Observes an open data directory through its path, as the next start would find it. */
final class DirectoryFiles {
  private static final Log log = Slf4jLog.of(DirectoryFiles.class);
  private static final String TABLE = ".sst";
  private static final String STAGING = ".tmp";

  private final DataDirectory directory;
  private final Path identity;

  /** Distinguishes the directory from a copy at the same path. Windows has no such key. */
  private final Optional<Object> key;

  private final boolean isStateElsewhere;

  DirectoryFiles(DataDirectory directory) {
    this.directory = directory;
    identity = directory.root().resolve("IDENTITY");
    key = currentKey();
    isStateElsewhere = isStateElsewhere(directory);
  }

  /** Operators may put a part of the directory on a dedicated disk. */
  static boolean isOnAnotherDisk(Path part, Path root) throws IOException {
    return Files.isSymbolicLink(part) || !Files.getFileStore(part).equals(Files.getFileStore(root));
  }

  private static boolean isStateElsewhere(DataDirectory directory) {
    try {
      return isOnAnotherDisk(directory.stateDirectory(), directory.root());
    } catch (IOException e) {
      return false; // Some containers have no mount table.
    }
  }

  /** Unknown if the state has its own disk, because compacting it would free nothing here. */
  OptionalLong freeBytes() {
    return isStateElsewhere ? OptionalLong.empty() : FreeSpace.of(directory.root());
  }

  /** That of the log's directory, which RocksDB keeps open, so that its inode is not reused. */
  private Optional<Object> currentKey() {
    try {
      return Optional.ofNullable(
          Files.readAttributes(directory.logDirectory(), BasicFileAttributes.class).fileKey());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** What is certainly gone, apart from the files of the databases. An I/O error proves nothing. */
  Optional<Path> findMissing() {
    List<Path> needed =
        new ArrayList<>(
            List.of(
                directory.root(),
                identity,
                directory.logDirectory(),
                directory.metaDirectory(),
                directory.snapshotDirectory(),
                directory.stateDirectory()));
    if (directory.identity().hasParticipated()) {
      needed.add(directory.metaDirectory().resolve(VoteFile.NAME));
    }
    return needed.stream()
        .filter(path -> Files.notExists(path))
        .findFirst()
        .or(() -> isReplaced() ? Optional.of(directory.logDirectory()) : Optional.empty());
  }

  private boolean isReplaced() {
    return key.isPresent() && currentKey().filter(now -> !now.equals(key.get())).isPresent();
  }

  /** Writes IDENTITY if it is missing, unless it would describe the files of another directory. */
  void recreate() throws IOException {
    PrivateFiles.createDataDirectory(directory.root());

    if (Files.notExists(identity) && !isReplaced()) {
      DurableFiles.replace(identity, directory.identity().text().getBytes(UTF_8));
    }
  }

  void probe() {
    try {
      DurableFiles.syncDirectory(directory.snapshotDirectory());
    } catch (IOException e) {
      log.debug("cannot sync the snapshot directory path={}", directory.root(), e);
    }
  }

  /** The approximate size of the files. Those that a snapshot shares with the state count once. */
  long bytes() {
    Path root = directory.root();
    Set<Object> seen = new HashSet<>();
    // The root of a volume may have entries that cannot be read, such as lost+found.
    return Stream.concat(DataDirectory.CONTENT.stream(), Stream.of(KeptData.NAME))
        .mapToLong(name -> bytes(root.resolve(name), "", seen))
        .sum();
  }

  /** The size of the tables that the newest snapshot does not share with the state. */
  long obsoleteBytes() {
    Set<Object> seen = new HashSet<>();
    Path newest =
        directory.snapshotDirectory().resolve("snapshot_" + directory.newestSnapshotIndex());
    long _ = bytes(directory.stateDirectory(), TABLE, seen);
    return bytes(newest, TABLE, seen);
  }

  /** The size of all files below {@code tree}; 0 if it does not exist. */
  static long bytesBelow(Path tree) {
    return bytes(tree, "", new HashSet<>());
  }

  /** The size of the files that end with {@code suffix}, and are not in {@code seen} yet. */
  private static long bytes(Path tree, String suffix, Set<Object> seen) {
    try {
      BasicFileAttributes file = Files.readAttributes(tree, BasicFileAttributes.class);
      if (!seen.add(contentKey(tree, file))) {
        return 0;
      }
      if (!file.isDirectory()) {
        return tree.toString().endsWith(suffix) ? file.size() : 0;
      }
      return children(tree).stream().mapToLong(child -> bytes(child, suffix, seen)).sum();
    } catch (IOException | UncheckedIOException e) {
      return 0; // Files come and go.
    }
  }

  /**
   * Windows cannot rename a directory while it is listed, so the listing is closed at once. The
   * staging directory of a checkpoint is never opened: RocksDB discards the checkpoint if that
   * rename fails, and its tables are links to the state.
   */
  private static List<Path> children(Path parent) throws IOException {
    try (Stream<Path> children = Files.list(parent)) {
      return children.filter(child -> !child.toString().endsWith(STAGING)).toList();
    }
  }

  /** Equal for hard links. Windows has no file keys, but a linked table keeps its name and size. */
  private static Object contentKey(Path path, BasicFileAttributes file) {
    Object fileKey = file.fileKey();
    if (fileKey != null) {
      return fileKey;
    }
    return path.toString().endsWith(TABLE) ? path.getFileName() + " " + file.size() : path;
  }
}
