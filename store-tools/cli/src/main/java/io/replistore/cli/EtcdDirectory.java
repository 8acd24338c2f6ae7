package io.replistore.cli;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the data of etcd and of Replistore in separate directories. */
final class EtcdDirectory {
  /** etcd's only subdirectory. etcd exits if it cannot create it. */
  private static final String MEMBER = "member";

  private EtcdDirectory() {}

  /** Throws if {@code directory} is etcd's, which is needed for a rollback, or is in its data. */
  static void requireOutside(Path directory) {
    for (Path at = directory.toAbsolutePath().normalize().resolve(MEMBER);
        at != null;
        at = at.getParent()) {
      if (at.endsWith(MEMBER)
          && (Files.exists(at.resolve("snap")) || Files.exists(at.resolve("wal")))) {
        throw rejection(directory, at + " contains etcd data");
      }
    }
  }

  /** Throws if {@link #keepEtcdOut} would find a directory in its way. */
  static void requireNoMember(Path directory) {
    if (Files.isDirectory(directory.resolve(MEMBER))) {
      throw rejection(directory, "it has etcd's subdirectory " + MEMBER);
    }
  }

  private static InvalidArgumentException rejection(Path directory, String finding) {
    return new InvalidArgumentException(
        "DIRECTORY",
        directory.toString(),
        "must be a new directory, but " + finding + "; nothing was written");
  }

  /** Makes etcd fail to start on {@code directory}, as store-server does when it starts. */
  static void keepEtcdOut(Path directory) {
    Path member = directory.resolve(MEMBER);
    try {
      Files.writeString(member, "This file stops etcd from serving an empty store here.\n");
    } catch (IOException e) {
      throw new StorageException("the data is restored, but " + member + " cannot be written", e);
    }
  }
}
