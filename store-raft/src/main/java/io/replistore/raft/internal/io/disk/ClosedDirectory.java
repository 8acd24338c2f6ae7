package io.replistore.raft.internal.io.disk;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The locked directory of a member that is not open, for disaster recovery. */
public final class ClosedDirectory implements AutoCloseable {
  /** Stands in for the owner of a directory whose IDENTITY is unreadable. */
  public static final DirectoryDisk.Owner UNKNOWN =
      new DirectoryDisk.Owner("unknown", MemberId.of("unknown"), 0, 0);

  private final Path root;
  private final DirectoryLock lock;

  private ClosedDirectory(Path root, DirectoryLock lock) {
    this.root = root;
    this.lock = lock;
  }

  /**
   * Locks {@code root}.
   *
   * @throws InvalidConfigException if it has no data
   * @throws io.replistore.api.error.DataDirectoryInUseException if the member is open
   */
  public static ClosedDirectory lock(Path root) throws IOException {
    if (!Files.exists(root.resolve("IDENTITY")) && !DirectoryReplacement.isPending(root)) {
      throw new InvalidConfigException("directory", root.toString(), "contains no member data");
    }
    return new ClosedDirectory(root, DirectoryLock.take(root));
  }

  /**
   * Copies the member's data to {@code copy}, hard-linking immutable files. Follows symbolic links,
   * because operators may move the log to a dedicated disk.
   */
  public DirectoryDisk.Owner copyTo(Path copy) throws IOException {
    DirectoryReplacement.complete(root);

    DirectoryDisk.Owner owner = owner();
    PrivateFiles.createDirectory(copy);
    copyTree(DataDirectory.FILLING, copy);
    for (String name : DataDirectory.CONTENT) {
      copyTree(name, copy);
    }
    if (owner.equals(UNKNOWN)) {
      DirectoryIdentity standIn =
          new DirectoryIdentity(owner.cluster(), owner.member().name(), 0, 0);
      Files.writeString(copy.resolve("IDENTITY"), standIn.text());
    }
    return owner;
  }

  private DirectoryDisk.Owner owner() throws IOException {
    try {
      return DirectoryDisk.ownerOf(root).orElseThrow();
    } catch (CorruptionException unreadable) {
      return UNKNOWN;
    }
  }

  private void copyTree(String name, Path copy) throws IOException {
    if (Files.exists(root.resolve(name))) {
      try (Stream<Path> all = Files.walk(root.resolve(name), FileVisitOption.FOLLOW_LINKS)) {
        for (Path file : all.filter(path -> !Quarantine.isMarker(path)).toList()) {
          copyFile(file, copy.resolve(root.relativize(file).toString()));
        }
      }
    }
  }

  private static void copyFile(Path file, Path to) throws IOException {
    if (Files.isDirectory(file)) {
      PrivateFiles.createDirectory(to);
      return;
    }
    if (file.toString().endsWith(".sst")) {
      try {
        Files.createLink(to, file);
        return;
      } catch (IOException | UnsupportedOperationException e) {
        // Hard links do not work across file systems; fall back to copying.
      }
    }
    Files.copy(file, to);
  }

  /**
   * Atomically replaces the member's data with the closed data directory {@code next}, which must
   * be on the same file system. The old data is kept; see {@link DirectoryReplacement}.
   */
  public void replaceWith(Path next) throws IOException {
    DirectoryReplacement.commit(root, next);
    DirectoryReplacement.complete(root);
  }

  @Override
  public void close() {
    lock.close();
  }
}
