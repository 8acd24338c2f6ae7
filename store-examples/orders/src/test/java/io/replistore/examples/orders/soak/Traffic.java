package io.replistore.examples.orders.soak;

import io.replistore.core.internal.common.time.LogThrottle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Customers who order at a fixed rate, however slow the service is, and retry until it accepts. */
final class Traffic implements AutoCloseable {
  static final int AMOUNT_MAX = 1_000;

  /** One customer in so many sends an accepted order again. */
  private static final int REPEATING = 50;

  private final Fleet fleet;
  private final Timeline timeline;
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService customers = Executors.newFixedThreadPool(200);
  private final AtomicInteger placed = new AtomicInteger();
  private final Map<String, Instant> accepted = new ConcurrentHashMap<>();
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final LogThrottle errorLog = new LogThrottle(System::nanoTime, Duration.ofSeconds(2));
  private final LogThrottle slowLog = new LogThrottle(System::nanoTime, Duration.ofSeconds(5));

  /** The error is empty for a success. */
  record Call(Instant end, long millis, String error) {
    boolean isSlow() {
      return millis > 1_000;
    }
  }

  Traffic(Fleet fleet, Timeline timeline, int ordersPerSecond) {
    this.fleet = fleet;
    this.timeline = timeline;
    var _ =
        clock.scheduleAtFixedRate(
            this::arrive, 0, 1_000_000 / ordersPerSecond, TimeUnit.MICROSECONDS);
  }

  private void arrive() {
    int number = placed.incrementAndGet();
    Instant due = Instant.now(); // The wait for a free thread counts as latency.
    customers.execute(() -> {
      String id = "order-" + number;
      String path = "/orders/" + id + "?amount=" + (1 + number * 37L % AMOUNT_MAX);
      place(path, due);
      if (number % REPEATING == 0) {
        place(path, Instant.now());
      }
      accepted.put(id, Instant.now());
    });
  }

  private void place(String path, Instant due) {
    for (Instant start = due; !call(path, start); start = Instant.now()) {
      Timeline.sleep(Duration.ofMillis(500));
    }
  }

  private boolean call(String path, Instant start) {
    Instance instance = fleet.any();
    Http.Response response = Http.PLAIN.send("PUT", instance.url(path), "");
    boolean isAccepted = response.status() / 100 == 2;
    Instant end = Instant.now();
    Call call =
        new Call(
            end,
            Duration.between(start, end).toMillis(),
            isAccepted ? "" : instance.name + " " + path + " " + response);
    calls.add(call);
    if (isAccepted ? call.isSlow() && slowLog.isDue() : errorLog.isDue()) {
      timeline.log("  " + instance.name + " after " + call.millis() + " ms: " + response);
    }
    return isAccepted;
  }

  void finish() {
    clock.shutdown();
    Timeline.eventually(
        "all orders are accepted", () -> clock.isTerminated() && accepted.size() == placed.get());
  }

  Map<String, Instant> accepted() {
    return accepted;
  }

  List<Call> callsWithoutFault() {
    return calls.stream().filter(call -> !timeline.isInFault(call.end())).toList();
  }

  void judge(Verdict verdict) {
    List<Call> graceful = callsWithoutFault();
    List<Call> failed = graceful.stream().filter(call -> !call.error().isEmpty()).toList();
    failed.forEach(call ->
        verdict.fail(
            "a call failed without a fault", timeline.at(call.end()) + " " + call.error()));
    verdict.report(
        "calls: %d; errors: %d during faults, %d otherwise"
            .formatted(
                calls.size(),
                calls.stream().filter(call -> !call.error().isEmpty()).count() - failed.size(),
                failed.size()));
    verdict.report(
        "latency outside faults: p50 %d ms, p99 %d ms, max %d ms; %d calls above 1 s"
            .formatted(
                quantile(graceful, 0.5),
                quantile(graceful, 0.99),
                quantile(graceful, 1),
                graceful.stream().filter(Call::isSlow).count()));
  }

  static long quantile(List<Call> calls, double share) {
    return calls.stream()
        .mapToLong(Call::millis)
        .sorted()
        .skip((long) (share * (calls.size() - 1)))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    clock.shutdownNow();
    customers.shutdownNow();
  }
}
