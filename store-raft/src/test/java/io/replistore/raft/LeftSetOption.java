package io.replistore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.core.BackupFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The options that the manual says to leave set. None may change what a cluster does later. */
enum LeftSetOption {
  NONE,
  RESTORE_FROM,
  FORCE_NEW_CLUSTER,
  NEVER_FOUNDS;

  /**
   * Sets this option on a member of an existing cluster.
   *
   * @param root contains the members' data directories
   */
  RaftStoreConfig.Builder setOn(RaftStoreConfig.Builder config, Path root) {
    try {
      return switch (this) {
        case NONE -> config;
        case RESTORE_FROM ->
            config.restoreFrom(new BackupFolder(Files.createDirectories(root.resolve("target"))));
        // The worst value: it names this member and its cluster, and no log has passed its index.
        case FORCE_NEW_CLUSTER ->
            config.forceNewCluster(config.build().self() + ":" + clusterIdIn(root) + ":1000000");
        case NEVER_FOUNDS -> config.neverBootstraps();
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String clusterIdIn(Path root) throws IOException {
    try (Stream<Path> directories = Files.list(root)) {
      for (Path identity : directories.sorted().map(one -> one.resolve("IDENTITY")).toList()) {
        String text = Files.exists(identity) ? new String(Files.readAllBytes(identity), UTF_8) : "";
        Optional<String> line = text.lines().filter(one -> one.startsWith("founding=")).findFirst();
        if (line.isPresent()) {
          return line.get().substring("founding=".length());
        }
      }
    }
    return "none";
  }
}
