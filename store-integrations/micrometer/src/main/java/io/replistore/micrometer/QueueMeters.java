package io.replistore.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.micrometer.internal.Meters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The gauges of a bounded number of queues, and one set of gauges for all other queues. */
final class QueueMeters {
  static final int QUEUES_MAX = 100;

  /** The store does not list an idle queue, but its graph should show zero between bursts. */
  static final Duration IDLE_MAX = Duration.ofMinutes(15);

  /** No queue has this kind. Its gauges always exist, so that a scrape starts the first reading. */
  private static final Id OTHER = new Id("other", "other");

  private static final String DEPTH = "replistore.queue.depth";
  private static final String AGE = "replistore.queue.oldest.age";
  private static final String CLAIMS = "replistore.queue.claims";
  private static final String DEAD_LETTERS = "replistore.queue.dead.letters";

  private record Id(String kind, String name) {
    static Id of(QueueStatus queue) {
      return new Id(TimingMeters.lower(queue.kind()), queue.name());
    }
  }

  private record Values(long depth, long ageMillis, long claims, long deadLetters) {
    static final Values ZERO = new Values(0, 0, 0, 0);

    static Values of(QueueStatus queue) {
      return new Values(
          queue.depth(), queue.oldestAge().toMillis(), queue.claims(), queue.deadLetters());
    }

    Values plus(Values other) {
      return new Values(
          depth + other.depth,
          Math.max(ageMillis, other.ageMillis),
          claims + other.claims,
          deadLetters + other.deadLetters);
    }
  }

  private final Supplier<Admin> admin;
  private final LongSupplier nanos;
  private final MeterRegistry registry;
  private final Tags tags;
  private final BackgroundReading<Map<Id, Values>> reading;

  /** When each queue with gauges was last listed, least recent first. Only readings use it. */
  private final Map<Id, Long> listedNanos = new LinkedHashMap<>();

  QueueMeters(
      Supplier<Admin> admin, BackgroundReading.Context context, MeterRegistry registry, Tags tags) {
    this.admin = admin;
    this.nanos = context.nanos();
    this.registry = registry;
    this.tags = tags;
    this.reading = new BackgroundReading<>("queues", this::read, context);
  }

  void bind() {
    // The queues of a store that this one replaces may no longer exist.
    for (Meter meter : registry.find(DEPTH).meters()) {
      Meter.Id id = meter.getId();
      remove(new Id(String.valueOf(id.getTag("kind")), String.valueOf(id.getTag("name"))));
    }
    register(OTHER);
  }

  private Map<Id, Values> read() {
    // Dead letters get a name first. Otherwise a queue keeps its gauges, to avoid series churn.
    PriorityQueue<QueueStatus> named =
        new PriorityQueue<>(
            Comparator.comparing((QueueStatus queue) -> queue.deadLetters() > 0)
                .thenComparing(queue -> listedNanos.containsKey(Id.of(queue)))
                .thenComparing(QueueStatus::oldestAge));
    Map<Id, Values> values = new HashMap<>();
    for (QueueKind kind : QueueKind.values()) {
      Pages.<QueueStatus>stream(page -> admin.get().queues(kind, page))
          .forEach(queue -> {
            named.add(queue);
            if (named.size() > QUEUES_MAX) {
              values.merge(OTHER, Values.of(named.remove()), Values::plus);
            }
          });
    }
    values.putIfAbsent(OTHER, Values.ZERO);
    named.forEach(queue -> values.put(Id.of(queue), Values.of(queue)));
    updateGauges(named.stream().map(Id::of).toList());
    listedNanos.keySet().forEach(id -> values.putIfAbsent(id, Values.ZERO));
    return values;
  }

  private void updateGauges(List<Id> listed) {
    long now = nanos.getAsLong();
    List<Id> added = new ArrayList<>();
    for (Id id : listed) {
      if (listedNanos.remove(id) == null) {
        added.add(id);
      }
      listedNanos.put(id, now);
    }
    for (var entries = listedNanos.entrySet().iterator(); entries.hasNext(); ) {
      Map.Entry<Id, Long> entry = entries.next();
      if (listedNanos.size() > QUEUES_MAX || now - entry.getValue() > IDLE_MAX.toNanos()) {
        remove(entry.getKey());
        entries.remove();
      }
    }
    added.forEach(this::register);
  }

  private void register(Id id) {
    remove(id);
    gauge(DEPTH, "items that are not completed", id, Values::depth);
    gauge(CLAIMS, "items that consumers are working on", id, Values::claims);
    gauge(DEAD_LETTERS, "items in the dead-letter queue", id, Values::deadLetters);
    TimeGauge.builder(AGE, () -> value(id, Values::ageMillis), TimeUnit.MILLISECONDS)
        .description("age of the oldest item; in a delay queue, since its due time")
        .tags(tags(id))
        .register(registry);
  }

  private void gauge(String name, String description, Id id, ToDoubleFunction<Values> metric) {
    Gauge.builder(name, () -> value(id, metric))
        .description(description)
        .tags(tags(id))
        .register(registry);
  }

  private double value(Id id, ToDoubleFunction<Values> metric) {
    return reading.get(
        all -> Optional.ofNullable(all.get(id)).map(metric::applyAsDouble).orElse(Double.NaN));
  }

  private void remove(Id id) {
    for (String name : List.of(DEPTH, AGE, CLAIMS, DEAD_LETTERS)) {
      Meters.remove(registry, name, tags(id));
    }
  }

  private Tags tags(Id id) {
    return tags.and("kind", id.kind, "name", id.name);
  }
}
