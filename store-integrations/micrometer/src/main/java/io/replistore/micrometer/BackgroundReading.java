package io.replistore.micrometer;

import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.Log;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that needs requests to the store. A scrape gets the previous reading and starts the next,
 * so it never waits, and nothing runs without scrapes. Thread-safe; readings never overlap.
 */
final class BackgroundReading<T> {
  private static final Logger log = LoggerFactory.getLogger(ReplistoreMetrics.class);

  /** Long enough for registries that publish every 5 minutes. */
  static final Duration AGE_MAX = Duration.ofMinutes(6);

  static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(2);
  private static final Duration LOG_INTERVAL = Duration.ofHours(1);

  /** Limits readings that stay expensive to 5 % of a thread, however often they are scraped. */
  private static final int PAUSE_FACTOR = 20;

  /** Where and when readings run. {@code isCurrent} is false while the store's data may be old. */
  record Context(Executor executor, LongSupplier nanos, BooleanSupplier isCurrent) {}

  private record Result<T>(@Nullable T value, long startNanos, long tookNanos, long nextNanos) {}

  private final String subject;
  private final Supplier<T> source;
  private final Context context;
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private volatile @Nullable Long runningSinceNanos;
  private volatile Result<T> last;
  private volatile long nextLogNanos;

  BackgroundReading(String subject, Supplier<T> source, Context context) {
    this.subject = subject;
    this.source = source;
    this.context = context;
    long now = context.nanos.getAsLong();
    last = new Result<>(null, now, 0, now);
    nextLogNanos = now;
  }

  /** NaN if the last reading has failed or is too old, or the next one hangs. */
  double get(ToDoubleFunction<T> metric) {
    if (!context.isCurrent.getAsBoolean()) {
      return Double.NaN;
    }
    long now = context.nanos.getAsLong();
    if (now - last.nextNanos >= 0 && isRunning.compareAndSet(false, true)) {
      start(now);
    }
    Result<T> result = last;
    T value = result.value;
    Long since = runningSinceNanos;
    boolean hangs = since != null && now - since > TIMEOUT.toNanos();
    if (value == null || hangs || now - result.startNanos > AGE_MAX.toNanos()) {
      return Double.NaN;
    }
    return metric.applyAsDouble(value);
  }

  private void start(long now) {
    runningSinceNanos = now;
    try {
      context.executor.execute(() -> read(now));
    } catch (RuntimeException | OutOfMemoryError e) {
      finish(null, now); // No thread was available; a later scrape retries.
      logFailure(e, now);
    }
  }

  private void read(long start) {
    T value = null;
    try {
      value = source.get();
    } catch (RuntimeException e) {
      logFailure(e, start);
    } finally {
      finish(value, start);
    }
  }

  private void finish(@Nullable T value, long start) {
    long end = context.nanos.getAsLong();
    long took = end - start;
    // One slow reading, such as the first after a start, must not freeze the gauges.
    long cost = Math.min(took, last.tookNanos);
    long pause = Math.clamp(cost * PAUSE_FACTOR, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos());
    last = new Result<>(value, start, took, end + pause);
    runningSinceNanos = null;
    isRunning.set(false);
  }

  private void logFailure(Throwable cause, long now) {
    boolean isExpected = cause instanceof StoreClosedException || !context.isCurrent.getAsBoolean();
    if (!isExpected && now - nextLogNanos >= 0) {
      nextLogNanos = now + LOG_INTERVAL.toNanos();
      log.warn(
          "cannot read recipes for their gauges, which report NaN recipes={}",
          Log.escaped(subject, cause));
    }
  }
}
