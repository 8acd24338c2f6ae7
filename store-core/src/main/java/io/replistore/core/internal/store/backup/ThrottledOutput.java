package io.replistore.core.internal.store.backup;

import io.replistore.api.internal.ApplicationFailures;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Throttles a stream to a maximum byte rate, and wraps its unchecked exceptions in IOException. */
public final class ThrottledOutput extends FilterOutputStream {
  /** How much lost time a late writer may make up, because sleeps always overshoot. */
  private static final long CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final double nanosPerByte;
  private final LongSupplier clock;
  private final Sleep sleep;

  /** The time at which the rate limit covers all bytes written so far. */
  private long due;

  @FunctionalInterface
  interface Sleep {
    void accept(long nanos) throws InterruptedException;
  }

  public ThrottledOutput(OutputStream out, long bytesPerSecond) {
    this(out, bytesPerSecond, System::nanoTime, TimeUnit.NANOSECONDS::sleep);
  }

  ThrottledOutput(OutputStream out, long bytesPerSecond, LongSupplier clock, Sleep sleep) {
    super(out);
    this.nanosPerByte = (double) TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
    this.clock = clock;
    this.sleep = sleep;
    this.due = clock.getAsLong();
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      throw e;
    } catch (Throwable e) {
      // Object store clients throw their own exceptions.
      throw new IOException(ApplicationFailures.caught(e));
    }
    throttle(length);
  }

  private void throttle(int more) throws IOException {
    long now = clock.getAsLong();
    long late = now - due;
    due = (late > CREDIT_NANOS ? now - CREDIT_NANOS : due) + (long) (more * nanosPerByte);
    if (due - now > 0) {
      try {
        sleep.accept(due - now);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
    }
  }
}
