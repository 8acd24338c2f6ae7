package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Observes an open data directory through its path, as the next start would find it. */
final class DirectoryFiles {
  private static final Log log = Slf4jLog.of(DirectoryFiles.class);

  private final DataDirectory directory;
  private final Path identity;

  /** Distinguishes the directory from a copy at the same path. Windows has no such key. */
  private final Optional<Object> key;

  DirectoryFiles(DataDirectory directory) {
    this.directory = directory;
    identity = directory.root().resolve("IDENTITY");
    key = currentKey();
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
}
