package io.replistore.bench.compare;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Starts operations at a fixed rate, however slow the responses are. Latency counts from the time
 * at which an operation was due, so a stall counts for every operation that it delays.
 */
final class OpenLoop {
  /** Further operations wait in the client, so that overload cannot exhaust its memory. */
  static final int IN_FLIGHT_MAX = 1_024;

  /** A target that falls this far behind does not sustain the rate, and gets no more load. */
  private static final long BACKLOG_NANOS_MAX = SECONDS.toNanos(10);

  private static final long DRAIN_SECONDS_MAX = 60;

  /**
   * The result of one run.
   *
   * @param perSecond operations that succeeded, per second
   * @param errors operations that failed; they are not retried
   * @param unsent operations that were due but still waited in the client at the end; the latencies
   *     include their wait until then, and so are lower bounds
   */
  record Result(
      double seconds,
      double perSecond,
      double p50Millis,
      double p99Millis,
      double p999Millis,
      double maxMillis,
      long errors,
      long unsent) {}

  private final Recorder nanos = new Recorder(ClosedLoop.DIGITS);
  private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
  private final LongAdder errors = new LongAdder();
  private final Workload.AsyncOperation operation;
  private final double intervalNanos;

  OpenLoop(Workload.AsyncOperation operation, int perSecond) {
    this.operation = operation;
    this.intervalNanos = 1e9 / perSecond;
  }

  /** Measures an asynchronous workload while the {@link MaintenanceEvents} take place. */
  static Result measure(Order order, Stage stage) throws Exception {
    stage.client().prepare();
    var operation = (Workload.AsyncOperation) order.run().workload().prepare(stage, 0);
    MaintenanceEvents events =
        new MaintenanceEvents(
            stage.client().maintenance(),
            stage.shape(),
            stage.place().directory().resolve("backup"));
    events.rehearse();
    new OpenLoop(operation, order.perSecond())
        .runUntil(
            new CompletableFuture<>().completeOnTimeout(0, order.warmUpMillis(), MILLISECONDS));
    FutureTask<Boolean> end =
        new FutureTask<>(() -> {
          events.run(order.millis());
          return true;
        });
    new Thread(end, "maintenance").start();
    return new OpenLoop(operation, order.perSecond()).runUntil(end);
  }

  /** Runs until {@code end} is done or the backlog is too long; throws if {@code end} fails. */
  Result runUntil(Future<?> end) throws Exception {
    long begin = System.nanoTime();
    long sent = 0;
    while (!end.isDone()) {
      long due = due(begin, sent);
      long early = due - System.nanoTime();
      if (early > 0) {
        LockSupport.parkNanos(early);
      } else if (-early > BACKLOG_NANOS_MAX) {
        break;
      } else if (inFlight.tryAcquire(10, MILLISECONDS)) {
        send(due);
        sent++;
      }
    }
    long stop = System.nanoTime();
    end.get();
    long unsent = 0;
    for (; due(begin, sent + unsent) < stop; unsent++) {
      nanos.recordValue(stop - due(begin, sent + unsent));
    }
    if (!inFlight.tryAcquire(IN_FLIGHT_MAX, DRAIN_SECONDS_MAX, SECONDS)) {
      throw new TimeoutException("operations got no response in " + DRAIN_SECONDS_MAX + " s");
    }
    Histogram all = nanos.getIntervalHistogram();
    double seconds = (stop - begin) / 1e9;
    return new Result(
        seconds,
        (sent - errors.sum()) / seconds,
        all.getValueAtPercentile(50) / 1e6,
        all.getValueAtPercentile(99) / 1e6,
        all.getValueAtPercentile(99.9) / 1e6,
        all.getMaxValue() / 1e6,
        errors.sum(),
        unsent);
  }

  private long due(long begin, long number) {
    return begin + (long) (number * intervalNanos);
  }

  private void send(long due) {
    var _ =
        operation
            .begin()
            .whenComplete((response, error) -> {
              nanos.recordValue(System.nanoTime() - due);
              if (error != null) {
                errors.increment();
              }
              inFlight.release();
            });
  }
}
