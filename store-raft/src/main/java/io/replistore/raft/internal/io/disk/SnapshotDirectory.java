package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory in which jraft keeps a member's snapshots. */
record SnapshotDirectory(Path path) {
  /** jraft's directory name for a complete snapshot. */
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot_([0-9]{1,19})");

  /** jraft's directory name for a snapshot that is being written or received. */
  static final String UNFINISHED = "temp";

  /** The last index in the newest snapshot, 0 without one. */
  long newestIndex() {
    NavigableMap<Long, Path> snapshots = complete();
    return snapshots.isEmpty() ? 0 : snapshots.lastKey();
  }

  /** The complete snapshots by their last index. */
  private NavigableMap<Long, Path> complete() {
    NavigableMap<Long, Path> snapshots = new TreeMap<>();
    if (!Files.exists(path)) {
      return snapshots;
    }
    try (Stream<Path> entries = Files.list(path)) {
      for (Path entry : entries.toList()) {
        Matcher name = SNAPSHOT.matcher(String.valueOf(entry.getFileName()));
        if (name.matches()) {
          snapshots.put(Long.parseLong(name.group(1)), entry);
        }
      }
      return snapshots;
    } catch (IOException e) {
      throw new StorageException("cannot list snapshots", e);
    }
  }

  /**
   * Deletes what a crash has left: an unfinished snapshot, and all complete ones but the newest,
   * whose name must already be durable. jraft would delete them too, but only after the state is
   * opened. Opening may need their space, and some file systems cannot remove a hard link while the
   * state has the same file open.
   */
  void deleteLeftovers() throws IOException {
    if (!Files.isDirectory(path)) {
      return;
    }
    DurableFiles.deleteTree(path.resolve(UNFINISHED));
    NavigableMap<Long, Path> superseded = complete();
    superseded.pollLastEntry();
    for (Path snapshot : superseded.values()) {
      try {
        DurableFiles.deleteTree(snapshot);
      } catch (IOException e) {
        throw new StorageException("cannot delete the superseded snapshot " + snapshot, e);
      }
    }
  }
}
