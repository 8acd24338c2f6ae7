package io.replistore.raft.internal.io.disk;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/**
 * The file {@code staging/RESERVE}, which holds the space that a member needs to reopen and to
 * compact on a full volume. Once released it stays as an empty file, so that a restart does not
 * hand that space to puts.
 */
public final class SpaceReserve {
  static final String PATH = "staging/RESERVE";

  private static final Log log = Slf4jLog.of(SpaceReserve.class);
  private static final int CHUNK_BYTES = 256 << 10;
  private static final long NONE = -1;

  private final Path root;
  private final Path file;
  private volatile long length;

  /** Reads the state of the reserve in {@code dataDirectory}. */
  public SpaceReserve(Path dataDirectory) {
    root = dataDirectory;
    file = root.resolve(PATH);
    length = Files.isRegularFile(file) ? file.toFile().length() : NONE;
  }

  /** The space that it holds. */
  public long bytes() {
    return Math.max(0, length);
  }

  public boolean isReleased() {
    return length == 0;
  }

  /** Releases it if the volume, which has {@code freeBytes}, is about to fill. */
  public void releaseIfNeeded(long freeBytes) {
    if (freeBytes < bytes() / 2) {
      release();
    }
  }

  /** Does nothing unless it holds space. */
  public void release() {
    if (length > 0) {
      try {
        Files.write(file, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
        length = 0;
      } catch (IOException e) {
        // A copy-on-write file system may need space even to truncate.
        remove();
      }
    }
  }

  /** Holds about {@code bytes}; nothing if that is very little, or if this throws. */
  public void hold(long bytes) throws IOException {
    remove();
    if (bytes >= CHUNK_BYTES) {
      try {
        write(bytes / CHUNK_BYTES);
        length = Files.size(file);
      } catch (IOException e) {
        remove();
        throw e;
      }
    }
  }

  private void write(long chunks) throws IOException {
    Staging.create(root);
    byte[] chunk = new byte[CHUNK_BYTES];
    // Random, because a file system may compress or deduplicate.
    SplittableRandom random = new SplittableRandom();
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long i = 0; i < chunks; i++) {
        random.nextBytes(chunk);
        out.write(chunk);
      }
    }
  }

  private void remove() {
    length = NONE;
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      log.debug("cannot delete the reserve path={}", file, e);
    }
  }
}
