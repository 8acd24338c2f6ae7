package io.replistore.core.internal.store.backup;

import io.replistore.api.backup.BackupTarget;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fails the calls to a target that make no progress. Each call runs on another thread, because
 * socket I/O and network file systems ignore interrupts. Not thread-safe.
 *
 * <p>A target may buffer a file and upload it afterwards, which cannot be told from a stall. So the
 * timeout doubles whenever a write exceeds it, until a slow upload succeeds.
 */
public final class TimedTarget implements BackupTarget {
  private static final Duration INITIAL_MIN = Duration.ofSeconds(10);
  private static final Duration INITIAL_MAX = Duration.ofMinutes(15);
  private static final Duration DOUBLED_MAX = Duration.ofHours(8);

  private final BackupTarget target;
  private final ExecutorService threads;
  private Duration timeout;

  /** Calls {@code target} on {@code threads}, which needs a spare thread for each stalled call. */
  public TimedTarget(BackupTarget target, ExecutorService threads, Duration timeout) {
    this.target = target;
    this.threads = threads;
    this.timeout = timeout;
  }

  /** The initial timeout for backups at this {@code interval}. */
  public static Duration timeoutFor(Duration interval) {
    return Collections.max(List.of(INITIAL_MIN, Collections.min(List.of(interval, INITIAL_MAX))));
  }

  @Override
  public List<String> list() throws IOException {
    return new Call<List<String>>("listing").run(target::list);
  }

  @Override
  public void write(String name, Content content) throws IOException {
    Call<Boolean> call = new Call<>("writing " + name);
    try {
      call.run(task(() -> target.write(name, out -> content.writeTo(call.watch(out)))));
    } catch (StalledException e) {
      timeout = Collections.min(List.of(timeout.multipliedBy(2), DOUBLED_MAX));
      throw e;
    }
  }

  @Override
  public InputStream read(String name) throws IOException {
    return new Input(name, new Call<InputStream>("opening " + name).run(() -> target.read(name)));
  }

  @Override
  public void delete(String name) throws IOException {
    new Call<Boolean>("deleting " + name).run(task(() -> target.delete(name)));
  }

  @FunctionalInterface
  private interface Action {
    void run() throws IOException;
  }

  private static Callable<Boolean> task(Action action) {
    return () -> {
      action.run();
      return true;
    };
  }

  private static final class StalledException extends IOException {
    private static final long serialVersionUID = 1L;

    StalledException(String what, Duration timeout) {
      super(
          what
              + " timed out: the backup target made no progress for "
              + timeout.toSeconds()
              + " s");
    }
  }

  /** One call to the target. */
  private final class Call<T> {
    private final String what;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private volatile long progressNanos = System.nanoTime();

    Call(String what) {
      this.what = what;
    }

    T run(Callable<T> task) throws IOException {
      Future<?> running = threads.submit(() -> complete(task));
      try {
        return await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException(what + " was interrupted");
      } catch (ExecutionException e) {
        if (e.getCause() instanceof RuntimeException unchecked) {
          throw unchecked;
        } else if (e.getCause() instanceof Error error) {
          throw error;
        }
        throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
      } finally {
        if (result.cancel(false)) {
          running.cancel(true);
        }
      }
    }

    private void complete(Callable<T> task) {
      try {
        T value = task.call();
        if (!result.complete(value) && value instanceof InputStream abandoned) {
          abandoned.close();
        }
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    }

    private T await() throws InterruptedException, ExecutionException, StalledException {
      while (true) {
        long seen = progressNanos;
        try {
          return result.get(seen + timeout.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (progressNanos == seen) {
            throw new StalledException(what, timeout);
          }
        }
      }
    }

    /** Counts writes to {@code stream} as progress, and fails them once the call is abandoned. */
    OutputStream watch(OutputStream stream) {
      return new FilterOutputStream(stream) {
        @Override
        public void write(int one) throws IOException {
          write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          if (result.isCancelled()) {
            throw new InterruptedIOException(what + " was abandoned");
          }
          out.write(bytes, offset, length);
          progressNanos = System.nanoTime();
        }
      };
    }
  }

  private final class Input extends InputStream {
    private final String name;
    private final InputStream in;

    Input(String name, InputStream in) {
      this.name = name;
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      return new Call<Integer>("reading " + name).run(in::read);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      return new Call<Integer>("reading " + name).run(() -> in.read(bytes, offset, length));
    }

    @Override
    public void close() throws IOException {
      if (Thread.currentThread().isInterrupted()) {
        in.close(); // The job is closing, and a call would be cancelled before it starts.
      } else {
        new Call<Boolean>("closing " + name).run(task(in::close));
      }
    }
  }
}
