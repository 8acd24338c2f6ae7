package io.replistore.cli;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StorageException;
import io.replistore.core.internal.store.storage.EtcdMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the data of etcd and of Replistore in separate directories. */
final class EtcdDirectory {
  private EtcdDirectory() {}

  /** Throws if {@code directory} is etcd's, which is needed for a rollback, or is in its data. */
  static void requireOutside(Path directory) {
    for (Path at = directory.toAbsolutePath().normalize().resolve(EtcdMarker.NAME);
        at.getParent() != null;
        at = at.getParent()) {
      if (at.endsWith(EtcdMarker.NAME) && EtcdMarker.hasEtcdData(at.getParent())) {
        throw rejection(directory, at + " contains etcd data");
      }
    }
  }

  /** Throws if {@link #keepEtcdOut} would find a directory in its way. */
  static void requireNoMember(Path directory) {
    if (Files.isDirectory(directory.resolve(EtcdMarker.NAME))) {
      throw rejection(directory, "it has etcd's subdirectory " + EtcdMarker.NAME);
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
    try {
      EtcdMarker.write(directory);
    } catch (IOException e) {
      Path member = directory.resolve(EtcdMarker.NAME);
      throw new StorageException("the data is restored, but " + member + " cannot be written", e);
    }
  }
}
