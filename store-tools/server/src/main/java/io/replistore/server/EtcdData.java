package io.replistore.server;

import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.EtcdMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps etcd and this server out of each other's data directory. Both take the same flags, and
 * neither reads the other's files, so the wrong program would serve an empty store.
 */
final class EtcdData {
  private EtcdData() {}

  /** Throws if etcd has used {@code directory}. */
  static void requireNone(Path directory) {
    if (!EtcdMarker.hasEtcdData(directory)) {
      return;
    }
    if (Files.exists(directory.resolve("IDENTITY"))) {
      throw new UsageException(
          String.format(
              "%s contains data of both store-server and etcd, probably because etcd was started"
                  + " on it by mistake. etcd has not changed the data of store-server, which lacks"
                  + " any writes that etcd accepted. Stop etcd, move %s out of the directory, and"
                  + " start again",
              directory, directory.resolve(EtcdMarker.NAME)),
          "data-dir");
    }
    throw new UsageException(
        String.format(
            "%s contains etcd data, which store-server cannot open; import a snapshot of it with"
                + " replistore restore into another --data-dir",
            directory),
        "data-dir");
  }

  /** Makes etcd fail to start on {@code directory}. */
  static void prevent(Path directory) {
    try {
      EtcdMarker.write(directory);
    } catch (IOException e) {
      Path member = directory.resolve(EtcdMarker.NAME);
      Slf4jLog.of(EtcdData.class)
          .warn("cannot create the file that stops etcd from starting here file={}", member, e);
    }
  }
}
