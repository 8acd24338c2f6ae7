package io.replistore.raft.internal.io.disk;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An empty file in {@code staging} with a fact about the volume that a restart must not forget.
 * Older releases delete it when they open the directory.
 */
public final class SpaceMark {
  /** The volume has shrunk. It would otherwise look like a small one that the store has filled. */
  public static final String SHRUNK = "SHRUNK";

  private static final Log log = Slf4jLog.of(SpaceMark.class);

  private final Path file;
  private volatile boolean isRecorded;

  public SpaceMark(Path dataDirectory, String name) {
    file = dataDirectory.resolve("staging").resolve(name);
    isRecorded = Files.exists(file);
  }

  public boolean isRecorded() {
    return isRecorded;
  }

  /** Creates or deletes the file. After a failure, the next call tries again. */
  public void record(boolean holds) {
    try {
      if (holds && !isRecorded) {
        PrivateFiles.createDirectory(file.resolveSibling(""));
        Files.write(file, new byte[0]);
      } else if (!holds && isRecorded) {
        Files.deleteIfExists(file);
      }
      isRecorded = holds;
    } catch (IOException e) {
      log.debug("cannot record the state of the volume path={}", file, e);
    }
  }
}
