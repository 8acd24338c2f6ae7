package io.replistore.bench.compare;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Closed-loop clients: each starts its next operation when the previous one completes. */
final class ClosedLoop {
  /** Significant digits of the histograms. */
  static final int DIGITS = 3;

  private static final long TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

  private final LongAdder failures = new LongAdder();
  private final long from;
  private final long until;

  private ClosedLoop(Order order) {
    from = System.nanoTime() + MILLISECONDS.toNanos(order.warmUpMillis());
    until = from + MILLISECONDS.toNanos(order.millis());
  }

  /** Lets the callers warm up, and then measures them. */
  static Measurement measure(Order order, Stage stage) throws Exception {
    Run run = order.run();
    stage.client().prepare();
    List<Workload.Operation> operations = new ArrayList<>();
    for (int caller = 0; caller < run.callers(); caller++) {
      operations.add(run.workload().prepare(stage, caller));
    }
    operations.getFirst().run(); // fails fast if the target does not support it
    return new ClosedLoop(order).measure(run, stage, operations);
  }

  private Measurement measure(Run run, Stage stage, List<Workload.Operation> operations)
      throws Exception {

    List<Future<Histogram>> callers = operations.stream().map(this::begin).toList();
    TimeUnit.NANOSECONDS.sleep(from - System.nanoTime());
    double cpu = SystemMetrics.cpuSeconds();
    long flushes = SystemMetrics.flushes();
    if (run.workload() == Workload.FAIL_OVER) {
      stage.client().killLeader();
    }
    Histogram nanos = new Histogram(DIGITS);
    for (Future<Histogram> caller : callers) {
      nanos.add(caller.get());
    }
    Measurement.Effort effort =
        new Measurement.Effort(
            (System.nanoTime() - from) / 1e9,
            SystemMetrics.cpuSeconds() - cpu,
            failures.sum(),
            SystemMetrics.flushes() - flushes);
    return Measurement.of(run, stage, nanos, effort);
  }

  private Future<Histogram> begin(Workload.Operation operation) {
    if (operation instanceof Workload.AsyncOperation asynchronous) {
      AsyncCaller caller = new AsyncCaller(asynchronous);
      caller.resume();
      return caller.all;
    }
    return Callers.THREADS.submit(() -> repeat(operation));
  }

  /** Starts the next operation on the thread that completes the previous one. */
  private final class AsyncCaller {
    final CompletableFuture<Histogram> all = new CompletableFuture<>();

    private final Workload.AsyncOperation operation;
    private final Histogram nanos = new Histogram(DIGITS);
    private long begin = System.nanoTime();

    AsyncCaller(Workload.AsyncOperation operation) {
      this.operation = operation;
    }

    void resume() {
      while (!all.isDone() && (begin < until || nanos.getTotalCount() == 0)) {
        CompletableFuture<?> response = operation.begin();
        if (!response.isDone()) {
          var _ = response.whenComplete((result, error) -> resumeAfter(error));
          return;
        }
        // Not via the callback above: a run of immediate completions would overflow the stack.
        var _ = response.whenComplete((result, error) -> ended(error));
      }
      all.complete(nanos);
    }

    private void resumeAfter(@Nullable Throwable error) {
      ended(error);
      resume();
    }

    private void ended(@Nullable Throwable error) {
      long end = System.nanoTime();
      if (error == null) {
        if (begin >= from) {
          nanos.recordValue(end - begin);
        }
        begin = end;
      } else if (end > until + TIMEOUT_NANOS) {
        all.completeExceptionally(error);
      } else {
        failures.increment();
      }
    }
  }

  private Histogram repeat(Workload.Operation operation) throws Exception {
    Histogram nanos = new Histogram(DIGITS);
    long begin = System.nanoTime();
    while (begin < until || nanos.getTotalCount() == 0) { // once, however slow the machine is
      succeed(operation);
      long end = System.nanoTime();
      if (begin >= from) {
        nanos.recordValue(end - begin);
      }
      begin = end;
    }
    return nanos;
  }

  /** Retries failures, as an application would. */
  private void succeed(Workload.Operation operation) throws Exception {
    while (true) {
      try {
        operation.run();
        return;
      } catch (Exception e) {
        if (e instanceof UnsupportedOperationException
            || System.nanoTime() > until + TIMEOUT_NANOS) {
          throw e;
        }
        failures.increment();
      }
    }
  }
}
