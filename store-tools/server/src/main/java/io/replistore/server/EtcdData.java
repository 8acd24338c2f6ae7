package io.replistore.server;

import static java.nio.file.StandardOpenOption.CREATE_NEW;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Keeps etcd and this server out of each other's data directory. Both take the same flags, and
 * neither reads the other's files, so the wrong program would serve an empty store.
 */
final class EtcdData {
  /** etcd's only subdirectory. etcd exits if it cannot create it. */
  private static final String MEMBER = "member";

  private static final String EXPLANATION =
      """
      This is a data directory of Replistore (store-server), which etcd cannot read.
      This file has the name of etcd's subdirectory, so that etcd fails to start here
      instead of serving an empty store.
      """;

  private EtcdData() {}

  /** Throws if etcd has used {@code directory}. */
  static void requireNone(Path directory) {
    Path member = directory.resolve(MEMBER);
    if (!Files.exists(member.resolve("snap")) && !Files.exists(member.resolve("wal"))) {
      return;
    }
    if (Files.exists(directory.resolve("IDENTITY"))) {
      throw new UsageException(
          String.format(
              "%s contains data of both store-server and etcd, probably because etcd was started"
                  + " on it by mistake. etcd has not changed the data of store-server, which lacks"
                  + " any writes that etcd accepted. Stop etcd, move %s out of the directory, and"
                  + " start again",
              directory, member),
          "data-dir");
    }
    throw new UsageException(
        String.format(
            "%s contains etcd data, which store-server cannot open; import a snapshot of it with"
                + " replistore restore into another --data-dir",
            directory),
        "data-dir");
  }

  /** Makes etcd fail to start on {@code directory}. Older releases ignore the file. */
  static void prevent(Path directory) {
    Path member = directory.resolve(MEMBER);
    try {
      Files.writeString(member, EXPLANATION, CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      // From an earlier start.
    } catch (IOException e) {
      LoggerFactory.getLogger(EtcdData.class)
          .warn("cannot create the file that stops etcd from starting here file={}", member, e);
    }
  }
}
