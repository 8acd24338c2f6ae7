package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A marker file that keeps a directory from being opened although its files are intact. It holds
 * the reason as text. Copies for recovery and backup leave it out.
 */
enum Quarantine {
  /** The cluster has another history. */
  DIVERGED,
  /** The directory is a copy of one that is in use. */
  CLONED,
  /** A newer incarnation of the member was seen running. */
  REPLACED;

  void write(Path meta, String reason) throws IOException {
    DurableFiles.replace(meta.resolve(name()), reason.getBytes(UTF_8));
  }

  /** Throws the recorded failure, if there is one. */
  static void check(Path meta, MemberId member) throws IOException {
    Path cloned = meta.resolve(CLONED.name());
    if (Files.exists(cloned)) {
      // Not a corruption: rejoining with an empty directory would displace the original.
      throw new InvalidConfigException(
          "dataDirectory", String.valueOf(meta.getParent()), reasonIn(cloned));
    }
    Path replaced = meta.resolve(REPLACED.name());
    if (Files.exists(replaced)) {
      throw new MemberRemovedException(member, reasonIn(replaced));
    }
    Path diverged = meta.resolve(DIVERGED.name());
    if (Files.exists(diverged)) {
      throw new CorruptionException(reasonIn(diverged));
    }
  }

  private static String reasonIn(Path marker) throws IOException {
    return new String(Files.readAllBytes(marker), UTF_8) + " (recorded in " + marker + ")";
  }

  static boolean isMarker(Path file) {
    return Stream.of(values()).anyMatch(marker -> file.endsWith(marker.name()));
  }
}
