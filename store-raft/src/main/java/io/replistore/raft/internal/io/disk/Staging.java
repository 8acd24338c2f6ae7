package io.replistore.raft.internal.io.disk;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.PrivateFiles;
import io.replistore.raft.internal.common.notes.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The subdirectory {@code staging}, in which a release deletes whatever it does not know when it
 * opens the data directory. It is created on demand.
 */
final class Staging {
  static final String NAME = "staging";

  private Staging() {}

  /** Returns the subdirectory of {@code root}, and creates it unless it exists. */
  static Path create(Path root) throws IOException {
    return PrivateFiles.createDirectory(root.resolve(NAME));
  }

  /** Deletes all but this release's files. A directory in the current format has no upgrade. */
  static void clear(Path root, ClusterVersion format) throws IOException {
    Path staging = root.resolve(NAME);
    Stream<String> notes =
        Stream.of(Note.values())
            .filter(note -> note != Note.UPGRADE || format != ClusterVersion.CURRENT)
            .map(Note::path);
    List<Path> kept =
        Stream.concat(notes, Stream.of(SpaceReserve.PATH, CommitMarkFile.PATH))
            .map(root::resolve)
            .filter(file -> file.startsWith(staging))
            .toList();
    if (kept.stream().noneMatch(Files::exists)) {
      DurableFiles.deleteTree(staging);
      return;
    }
    try (Stream<Path> staged = Files.list(staging)) {
      for (Path one : staged.filter(path -> !kept.contains(path)).toList()) {
        DurableFiles.deleteTree(one);
      }
    }
  }
}
