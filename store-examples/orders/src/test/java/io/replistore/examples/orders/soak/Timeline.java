package io.replistore.examples.orders.soak;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;

/** The clock of a run, and its faults. Everything else, deployments included, must be invisible. */
final class Timeline {
  /** The session TTL and a failover: until then, a dead instance can hold an order's lock. */
  private static final Duration RECOVERY = Duration.ofSeconds(20);

  final Instant start = Instant.now();
  private final List<Span> faults = new CopyOnWriteArrayList<>();

  record Span(Instant from, Instant to) {
    boolean contains(Instant time) {
      return !time.isBefore(from) && !time.isAfter(to);
    }
  }

  void log(String event) {
    System.out.println(at(Instant.now()) + " " + event);
  }

  String at(Instant time) {
    Duration elapsed = Duration.between(start, time);
    return "%s (%d:%02d)"
        .formatted(
            time.truncatedTo(ChronoUnit.SECONDS), elapsed.toMinutes(), elapsed.toSecondsPart());
  }

  /** Injects a fault, and returns when errors are no longer excused, so that it hides nothing. */
  Span fault(String event, Runnable injection) {
    log(event);
    Instant from = Instant.now();
    injection.run();
    sleep(Duration.between(Instant.now(), from.plus(RECOVERY)));
    sleep(Duration.ofSeconds(5)); // for the calls in flight
    Span span = new Span(from, Instant.now());
    faults.add(span);
    return span;
  }

  boolean isInFault(Instant time) {
    return faults.stream().anyMatch(fault -> fault.contains(time));
  }

  List<Span> faults() {
    return faults;
  }

  static void eventually(String what, Callable<Boolean> condition) {
    await(what)
        .atMost(Duration.ofMinutes(3))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(250))
        .until(condition);
  }

  static void sleep(Duration duration) {
    try {
      Thread.sleep(Math.max(0, duration.toMillis()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    }
  }
}
