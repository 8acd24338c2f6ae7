package io.replistore.core.internal.store.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that stops etcd from serving an empty store in a Replistore data directory. The file has
 * the name of etcd's only subdirectory, and etcd exits when creating that subdirectory fails. Older
 * releases ignore the file.
 */
public final class EtcdMarker {
  /** The name of this file, and of etcd's subdirectory. */
  public static final String NAME = "member";

  private static final String EXPLANATION =
      """
      This is a data directory of Replistore (store-server), which etcd cannot read.
      This file has the name of etcd's subdirectory, so that etcd fails to start here
      instead of serving an empty store.
      """;

  private EtcdMarker() {}

  /** Whether etcd has used {@code directory} as its data directory. */
  public static boolean hasEtcdData(Path directory) {
    Path member = directory.resolve(NAME);
    return Files.exists(member.resolve("snap")) || Files.exists(member.resolve("wal"));
  }

  /** Creates the file in {@code directory}, unless it exists. */
  public static void write(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.exists(file, NOFOLLOW_LINKS)) {
      Files.writeString(PrivateFiles.createFile(file), EXPLANATION);
    }
  }
}
