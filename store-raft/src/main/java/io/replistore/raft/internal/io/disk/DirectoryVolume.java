package io.replistore.raft.internal.io.disk;

import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.raft.internal.io.jraft.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The space of an open data directory. A database has no size and no limit until it is open. */
final class DirectoryVolume implements Volume {
  private static final String TABLE = ".sst";
  private static final String STAGING = ".tmp";

  private final DataDirectory directory;
  private final Supplier<Optional<RocksDbStorage>> state;
  private final Supplier<Optional<LogCheck>> log;
  private final boolean isStateElsewhere;

  DirectoryVolume(
      DataDirectory directory,
      Supplier<Optional<RocksDbStorage>> state,
      Supplier<Optional<LogCheck>> log) {
    this.directory = directory;
    this.state = state;
    this.log = log;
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
  @Override
  public OptionalLong freeBytes() {
    return isStateElsewhere ? OptionalLong.empty() : FreeSpace.of(directory.root());
  }

  @Override
  public long volumeBytes() {
    return FreeSpace.sizeOf(directory.root()).orElse(Long.MAX_VALUE);
  }

  @Override
  public long heapBytes() {
    return 0;
  }

  @Override
  public long tableBytes(Table table) {
    return state.get().map(opened -> opened.fileBytes(table)).orElse(0L);
  }

  @Override
  public long keyBytes(Table table) {
    return state.get().map(opened -> opened.keyBytes(table)).orElse(0L);
  }

  @Override
  public long logBytes() {
    try (Stream<Path> files = Files.list(directory.logDirectory())) {
      return files.mapToLong(path -> path.toFile().length()).sum();
    } catch (IOException e) {
      return 0;
    }
  }

  @Override
  public boolean logEntriesExceed(long bytes) {
    return log.get().filter(opened -> opened.entriesExceed(bytes)).isPresent();
  }

  @Override
  public long unfinishedSnapshotBytes() {
    Path unfinished = directory.snapshotDirectory().resolve(SnapshotDirectory.UNFINISHED);
    return bytes(unfinished, "", new HashSet<>());
  }

  /**
   * A merge may rewrite its whole table, while the snapshot keeps the old files. Revisions need
   * merges least.
   */
  @Override
  public void limitMerges(long bytes) {
    RocksDbStorage opened = state.get().orElse(null);
    if (opened == null) {
      return;
    }
    long left = bytes;
    for (Table table : List.of(Table.META, Table.LEASES, Table.INDEX, Table.REVISIONS)) {
      long needed = bytes == Long.MAX_VALUE ? 0 : opened.fileBytes(table);
      opened.pauseMerges(table, needed > left);
      left -= needed > left ? 0 : needed;
    }
  }

  @Override
  public void limitLogFiles(long bytes) {
    log.get().ifPresent(opened -> opened.limitFiles(bytes));
  }

  @Override
  public Optional<String> snapshotRejection() {
    return log.get().flatMap(opened -> opened.admission().rejection());
  }

  @Override
  public boolean isSnapshotTooLarge() {
    return log.get().filter(opened -> opened.admission().isTooLarge()).isPresent();
  }

  /** Appends wait for the same disk as the snapshot, so they need no backpressure. */
  @Override
  public void onSnapshot(Future<?> finished) {}

  /** The approximate size of the files. Those that a snapshot shares with the state count once. */
  @Override
  public long fileBytes() {
    Path root = directory.root();
    Set<Object> seen = new HashSet<>();
    // The root of a volume may have entries that cannot be read, such as lost+found.
    return Stream.concat(DataDirectory.CONTENT.stream(), Stream.of(KeptData.NAME))
        .mapToLong(name -> bytes(root.resolve(name), "", seen))
        .sum();
  }

  /** The size of the tables that the newest snapshot does not share with the state. */
  @Override
  public long obsoleteBytes() {
    Set<Object> seen = new HashSet<>();
    Path newest =
        directory.snapshotDirectory().resolve("snapshot_" + directory.newestSnapshotIndex());
    long _ = bytes(directory.stateDirectory(), TABLE, seen);
    return bytes(newest, TABLE, seen);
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
