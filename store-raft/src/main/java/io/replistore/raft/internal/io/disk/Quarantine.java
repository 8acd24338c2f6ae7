package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.raft.internal.common.notes.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The notes that keep a directory from being opened although its files are intact. Copies for
 * recovery and backup leave them out.
 */
final class Quarantine {
  private Quarantine() {}

  /** Throws the recorded failure, if there is one. */
  static void check(Path root, MemberId member) throws IOException {
    Path cloned = root.resolve(Note.CLONED.path());
    if (Files.exists(cloned)) {
      // Not a corruption: rejoining with an empty directory would displace the original.
      throw new InvalidConfigException("dataDirectory", root.toString(), reasonIn(cloned));
    }
    Path replaced = root.resolve(Note.REPLACED.path());
    if (Files.exists(replaced)) {
      throw new MemberRemovedException(member, reasonIn(replaced));
    }
    Path diverged = root.resolve(Note.DIVERGED.path());
    if (Files.exists(diverged)) {
      throw new CorruptionException(reasonIn(diverged));
    }
  }

  private static String reasonIn(Path marker) throws IOException {
    return new String(Files.readAllBytes(marker), UTF_8) + " (recorded in " + marker + ")";
  }

  static boolean isMarker(Path file) {
    return Stream.of(Note.CLONED, Note.REPLACED, Note.DIVERGED)
        .anyMatch(marker -> file.endsWith(marker.path()));
  }
}
