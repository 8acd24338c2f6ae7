package io.replistore.core.internal.store.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Retries renames and deletes. On Windows they fail while another program has the file open, or a
 * file below the directory, and virus scanners and indexers briefly open every new file.
 */
public final class FileRetries {
  /** Tries each operation once. */
  public static final FileRetries NONE = new FileRetries(0, Thread::sleep);

  /** Retries for about 2 s on Windows, and not at all elsewhere. */
  public static final FileRetries SYSTEM =
      DurableFiles.WINDOWS ? new FileRetries(2_000, Thread::sleep) : NONE;

  private static final long PAUSE_MILLIS_MAX = 100;

  private final long timeoutMillis;
  private final Pause pause;

  /** Waits between two attempts. */
  @FunctionalInterface
  public interface Pause {
    void sleep(long millis) throws InterruptedException, IOException;
  }

  /** An operation that can be repeated after a failure. */
  @FunctionalInterface
  public interface Operation<T> {
    T run() throws IOException;
  }

  /** Retries until the pauses add up to {@code timeoutMillis}. */
  public FileRetries(long timeoutMillis, Pause pause) {
    this.timeoutMillis = timeoutMillis;
    this.pause = pause;
  }

  /** Like {@link Files#move}. */
  public void move(Path from, Path to, CopyOption... options) throws IOException {
    run(() -> Files.move(from, to, options));
  }

  /** Like {@link Files#deleteIfExists}. */
  public void delete(Path path) throws IOException {
    run(() -> Files.deleteIfExists(path));
  }

  /** Runs {@code operation}. After the timeout or an interrupt, throws its last failure. */
  public <T> T run(Operation<T> operation) throws IOException {
    long waited = 0;
    while (true) {
      try {
        return operation.run();
      } catch (FileSystemException e) {
        long millis = Math.min(waited + 1, PAUSE_MILLIS_MAX);
        if (waited >= timeoutMillis || !mayBeHeld(e) || !slept(millis)) {
          throw e;
        }
        waited += millis;
      }
    }
  }

  /**
   * A sharing violation has no exception class of its own. A deleted file stays in its directory
   * until its last handle is closed.
   */
  private static boolean mayBeHeld(FileSystemException e) {
    return e.getClass() == FileSystemException.class
        || e instanceof AccessDeniedException
        || e instanceof DirectoryNotEmptyException;
  }

  private boolean slept(long millis) throws IOException {
    try {
      pause.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
