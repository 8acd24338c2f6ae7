package io.replistore.raft.internal.io.disk;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.FileRetries;
import io.replistore.raft.internal.common.notes.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Replaces the content of a locked data directory, which may be a mount point and cannot be
 * renamed. Renaming the new content to {@code recovery.committed} commits the replacement; after a
 * crash, the next holder of the lock completes it. The old content is kept in {@code
 * before-recovery} until the next replacement, and then in {@link KeptData}: a salvage may have
 * left entries behind.
 */
final class DirectoryReplacement {
  private static final String NEW = "recovery.committed";
  static final String OLD = "before-recovery";

  /** With {@code staging}, because the {@link Note#UPGRADE} in it describes the content. */
  private static final List<String> REPLACED =
      Stream.concat(Stream.of(Staging.NAME), DataDirectory.CONTENT.stream()).toList();

  private DirectoryReplacement() {}

  static void commit(Path root, Path next) throws IOException {
    if (Files.exists(root.resolve(OLD))) {
      new KeptData(root).add(root.resolve(OLD), 0);
    }
    FileRetries.SYSTEM.move(next, root.resolve(NEW), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncDirectory(root);
  }

  static boolean isPending(Path root) {
    return Files.isDirectory(root.resolve(NEW));
  }

  /** Completes a committed replacement, if there is one. */
  static void complete(Path root) throws IOException {
    if (!isPending(root)) {
      return;
    }
    DurableFiles.createDirectories(root.resolve(OLD));
    for (String name : REPLACED) {
      if (Files.exists(root.resolve(NEW).resolve(name))) {
        if (Files.exists(root.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
          move(name, root, root.resolve(OLD));
        }
        move(name, root.resolve(NEW), root);
      }
    }
    DurableFiles.deleteTree(root.resolve(NEW));
    DurableFiles.syncDirectory(root);
  }

  private static void move(String name, Path from, Path to) throws IOException {
    FileRetries.SYSTEM.move(from.resolve(name), to.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncDirectory(to);
    DurableFiles.syncDirectory(from);
  }
}
