package io.replistore.gateway.http;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Problem;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MeterTable;
import io.replistore.api.internal.MetricsCache;
import io.replistore.api.internal.MetricsCache.Reading;
import io.replistore.gateway.log.Slf4jLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToDoubleFunction;

/** Writes the {@link MeterTable} with the names that Micrometer gives it in Prometheus. */
public final class StoreMeters {
  private static final Log log = Slf4jLog.of(StoreMeters.class);
  private static final List<MeterTable.Row<Reading>> STATE =
      MeterTable.ofMember(List.of("peer", "gateway", "client"));
  private static final long PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();
  private static final List<Problem> UNKNOWN =
      List.of(new Problem(Problem.Kind.UNCHECKED, Problem.Severity.WARNING, "", "", "", ""));

  private final ReplicatedStore store;
  private final Executor blocking;
  private final AtomicBoolean isReading = new AtomicBoolean();
  private volatile long dueNanos = System.nanoTime();
  private volatile List<Problem> problems = UNKNOWN;

  public StoreMeters(ReplicatedStore store, Executor blocking) {
    this.store = store;
    this.blocking = blocking;
  }

  void addTo(MetricsText text) {
    MetricsCache metrics = new MetricsCache(store);
    add(text, STATE, metrics::now);
    if (metrics.isServing()) {
      List<Problem> known =
          isReading.get() && System.nanoTime() - dueNanos > TIMEOUT_NANOS ? UNKNOWN : problems;
      startReading();
      add(text, MeterTable.ofProblems(), value -> value.applyAsDouble(known));
    }
  }

  /** A scrape reports the previous reading, so that it never waits for the recipes. */
  private void startReading() {
    if (System.nanoTime() - dueNanos >= 0 && isReading.compareAndSet(false, true)) {
      dueNanos = System.nanoTime();
      try {
        blocking.execute(this::read);
      } catch (RejectedExecutionException e) {
        log.debug("cannot start to list the problems", e);
        problems = UNKNOWN;
        isReading.set(false);
      }
    }
  }

  private void read() {
    try {
      problems = store.coordination().admin().problems();
    } catch (RuntimeException e) {
      log.debug("cannot list the problems", e);
      problems = UNKNOWN;
    } finally {
      dueNanos = System.nanoTime() + PAUSE_NANOS;
      isReading.set(false);
    }
  }

  /** Omits unknown values. The rows of one meter are adjacent. */
  private static <T> void add(
      MetricsText text,
      List<MeterTable.Row<T>> rows,
      ToDoubleFunction<ToDoubleFunction<T>> source) {
    Set<String> typed = new HashSet<>();
    for (MeterTable.Row<T> row : rows) {
      double value = source.applyAsDouble(row.value());
      if (!Double.isNaN(value)) {
        String name = row.name().replace('.', '_') + suffix(row.type());
        if (typed.add(name)) {
          text.type(name, name.endsWith("_total") ? "counter" : "gauge");
        }
        StringJoiner labels = new StringJoiner(",", "{", "}").setEmptyValue("");
        new TreeMap<>(row.tags()).forEach((key, tag) -> labels.add(key + "=\"" + tag + '"'));
        text.line(name + labels, (long) value);
      }
    }
  }

  private static String suffix(MeterTable.Type type) {
    return switch (type) {
      case GAUGE -> "";
      case BYTES -> "_bytes";
      case SECONDS -> "_seconds";
      case COUNTER -> "_total";
      case BYTE_COUNTER -> "_bytes_total";
    };
  }
}
