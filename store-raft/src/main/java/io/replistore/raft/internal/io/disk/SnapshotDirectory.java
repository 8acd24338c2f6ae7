package io.replistore.raft.internal.io.disk;

import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory in which jraft keeps a member's snapshots. */
record SnapshotDirectory(Path path) {
  /** jraft's directory name for a complete snapshot. */
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot_([0-9]{1,19})");

  /**
   * jraft's directory name for a snapshot that is being written or received. jraft removes
   * leftovers, but only after the state is opened, which may need the space.
   */
  private static final String UNFINISHED = "temp";

  /** The last index in the newest snapshot, 0 without one. */
  long newestIndex() {
    if (!Files.exists(path)) {
      return 0;
    }
    try (Stream<Path> snapshots = Files.list(path)) {
      return snapshots
          .map(snapshot -> SNAPSHOT.matcher(String.valueOf(snapshot.getFileName())))
          .filter(Matcher::matches)
          .mapToLong(name -> Long.parseLong(name.group(1)))
          .max()
          .orElse(0);
    } catch (IOException e) {
      throw new StorageException("cannot list snapshots", e);
    }
  }

  long unfinishedBytes() {
    return DirectoryFiles.bytesBelow(path.resolve(UNFINISHED));
  }

  void deleteUnfinished() throws IOException {
    DurableFiles.deleteTree(path.resolve(UNFINISHED));
  }
}
