package io.replistore.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Latency histograms of requests, acquisitions and log stages, and counters of recipe events. A
 * histogram starts with the first request of its kind.
 */
final class TimingMeters implements TimingListener {
  /** From a quarter of a millisecond to 8 seconds, each bucket twice as wide as the one before. */
  private static final Duration[] BUCKETS =
      IntStream.range(0, 16)
          .mapToObj(i -> Duration.ofNanos(250_000L << i))
          .toArray(Duration[]::new);

  /** From a millisecond to about 4 minutes, because a wait lasts as long as the holder's work. */
  private static final Duration[] WAIT_BUCKETS =
      IntStream.range(0, 19).mapToObj(i -> Duration.ofMillis(1L << i)).toArray(Duration[]::new);

  private final MeterRegistry registry;
  private final Tags tags;
  private final Map<Request, Timer> requests = new ConcurrentHashMap<>();
  private final Map<LogStep, Timer> steps = new ConcurrentHashMap<>();
  private final Map<Acquisition, Timer> acquisitions = new ConcurrentHashMap<>();
  private final Map<RecipeEvent, Counter> events = new ConcurrentHashMap<>();

  private record Acquisition(AcquisitionKind kind, String outcome) {}

  private record Request(Operation operation, String outcome) {}

  TimingMeters(MeterRegistry registry, Tags tags) {
    this.registry = registry;
    this.tags = tags;
    // An alert on an increase would miss the first event of a series that starts at 1.
    for (RecipeEvent event : RecipeEvent.values()) {
      events.put(event, counter(event));
    }
  }

  @Override
  public void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {
    requests
        .computeIfAbsent(new Request(operation, outcome(failure)), this::timer)
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void onLogStep(LogStep step, long nanos) {
    steps.computeIfAbsent(step, this::timer).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void onAcquisition(
      AcquisitionKind kind, boolean acquired, @Nullable Throwable failure, long nanos) {
    acquisitions
        .computeIfAbsent(new Acquisition(kind, acquisitionOutcome(acquired, failure)), this::timer)
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void onRecipeEvent(RecipeEvent event) {
    Objects.requireNonNull(events.get(event)).increment();
  }

  private Counter counter(RecipeEvent event) {
    return Counter.builder("replistore.recipe.events")
        .description("events of this instance's recipes, such as lost locks and dead letters")
        .tags(tags.and("event", lower(event)))
        .register(registry);
  }

  private Timer timer(Acquisition acquisition) {
    return Timer.builder("replistore.acquisitions")
        .description("time to acquire a lock or permits, including the wait for other holders")
        .serviceLevelObjectives(WAIT_BUCKETS)
        .tags(tags.and("recipe", lower(acquisition.kind), "outcome", acquisition.outcome))
        .register(registry);
  }

  private Timer timer(Request request) {
    return Timer.builder("replistore.requests")
        .description("latency of requests to this member")
        .serviceLevelObjectives(BUCKETS)
        .tags(tags.and("operation", lower(request.operation), "outcome", request.outcome))
        .register(registry);
  }

  private Timer timer(LogStep step) {
    return Timer.builder("replistore.raft.log")
        .description("latency of log stages: disk sync, commit by a majority, apply")
        .serviceLevelObjectives(BUCKETS)
        .tags(tags.and("step", lower(step)))
        .register(registry);
  }

  /** The outcome of the request, as the store's exceptions classify it. */
  static String outcome(@Nullable Throwable failure) {
    if (failure == null) {
      return "success";
    }
    if (failure instanceof RequestException) {
      return "refused";
    }
    if (failure instanceof UnavailableException) {
      return "unavailable";
    }
    return failure instanceof IndeterminateException ? "indeterminate" : "error";
  }

  static String acquisitionOutcome(boolean acquired, @Nullable Throwable failure) {
    if (failure == null) {
      return acquired ? "success" : "busy";
    }
    if (failure instanceof AcquireTimeoutException || failure instanceof TimeoutException) {
      return "timeout";
    }
    return failure instanceof CancellationException ? "cancelled" : outcome(failure);
  }

  static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
