package io.replistore.core.internal.store.backup.format;

import io.replistore.api.error.StoreException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A small bounded queue that passes chunks of data from a reader thread to the writer thread.
 *
 * @param <T> a chunk
 * @param <R> the reader's result
 */
public final class BlockPipe<T, R> implements AutoCloseable {
  private static final int WAITING_MAX = 16;

  /** How often a blocked reader checks whether it must stop. */
  private static final long CHECK_MILLIS = 20;

  private final String source;
  private final Runnable check;
  private final Thread thread;

  /** An empty element marks the end. */
  private final BlockingQueue<Optional<T>> parts = new ArrayBlockingQueue<>(WAITING_MAX);

  private volatile boolean isClosed;
  private volatile @Nullable R result;
  private volatile @Nullable Throwable failure;

  /**
   * Runs {@code reader} on a new thread and gives it the sink for its chunks.
   *
   * @param source what is being read, for error messages
   * @param check called periodically; throws to stop the reader
   * @param help does some of the writer's work on a chunk while the queue is full
   */
  public BlockPipe(
      String source, Function<Consumer<T>, R> reader, Runnable check, Consumer<T> help) {
    this.source = source;
    this.check = check;
    this.thread = new Thread(() -> run(reader, help), "replistore-backup");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Function<Consumer<T>, R> reader, Consumer<T> help) {
    try {
      result = reader.apply(part -> put(part, help));
    } catch (RuntimeException | Error e) {
      failure = e;
      parts.clear();
    }
    try {
      while (!isClosed && !parts.offer(Optional.empty(), CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
        // The writer is slow, and still has parts to take.
      }
    } catch (InterruptedException e) {
      // The writer has stopped taking parts.
    }
  }

  private void put(T part, Consumer<T> help) {
    Optional<T> handed = Optional.of(part);
    checkIsWanted();
    if (parts.offer(handed)) {
      return;
    }
    help.accept(part);
    while (!offer(handed)) {
      checkIsWanted();
    }
  }

  private void checkIsWanted() {
    check.run();
    if (isClosed) {
      throw new IllegalStateException("the consumer has stopped; reading is aborted");
    }
  }

  private boolean offer(Optional<T> part) {
    try {
      return parts.offer(part, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException("the consumer has stopped; reading is aborted", e);
    }
  }

  /** The next part, or null at the end. Rethrows the reader's failure. */
  public @Nullable T take() throws InterruptedIOException {
    try {
      T part = parts.take().orElse(null);
      Throwable thrown = failure;
      if (thrown != null) {
        throw StoreException.unexpected(source + " cannot be read", thrown);
      }
      return part;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** The reader's result, available after the last part. */
  public R result() {
    R reported = result;
    if (reported == null) {
      throw new IllegalStateException("the reader has not finished");
    }
    return reported;
  }

  /** Interrupts the reader, which may be blocked on its source, and waits until it has exited. */
  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    boolean isInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
