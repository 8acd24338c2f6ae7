package io.replistore.raft.internal.io.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The empty file {@code staging/SHRUNK}, which older releases delete when they open the directory.
 * It records that the volume has shrunk while the member was running. After a restart, such a
 * volume would look like a small one that the store itself has filled.
 */
public final class ShrunkVolume {
  static final String NAME = "SHRUNK";

  private static final Logger log = LoggerFactory.getLogger(ShrunkVolume.class);

  private final Path file;
  private volatile boolean isRecorded;

  public ShrunkVolume(Path dataDirectory) {
    file = dataDirectory.resolve("staging").resolve(NAME);
    isRecorded = Files.exists(file);
  }

  public boolean isRecorded() {
    return isRecorded;
  }

  /** Creates or deletes the file. After a failure, the next call tries again. */
  public void record(boolean hasShrunk) {
    try {
      if (hasShrunk && !isRecorded) {
        if (!Files.isDirectory(file.resolveSibling(""))) {
          // Without its parents: a data directory that was deleted must not come back.
          Files.createDirectory(file.resolveSibling(""));
        }
        Files.write(file, new byte[0]);
      } else if (!hasShrunk && isRecorded) {
        Files.deleteIfExists(file);
      }
      isRecorded = hasShrunk;
    } catch (IOException e) {
      log.debug("cannot record the size of the volume path={}", file, e);
    }
  }
}
