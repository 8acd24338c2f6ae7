package io.replistore.micrometer.internal;

import static java.util.stream.Collectors.groupingBy;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.api.internal.job.LocalJobs.Group;
import io.replistore.api.internal.job.LocalJobs.Job;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the meters of one registry in step with the jobs. Jobs or groups of the same name share
 * their meters. Thread-safe; reading a meter takes no lock of this class.
 */
final class BoundJobs implements Subscription {
  private static final Logger log = LoggerFactory.getLogger(BoundJobs.class);
  private static final String RUNS = "replistore.job.runs";
  private static final String SUCCESS_AGE = "replistore.job.success.age";

  /**
   * The open jobs of one name.
   *
   * @param closedRuns the runs of closed ones, so that the counters never decrease
   */
  private record Namesakes(List<Job> open, Map<String, Long> closedRuns) {
    Namesakes with(List<Job> current) {
      Map<String, Long> runs = new HashMap<>(closedRuns);
      open.stream()
          .filter(job -> !current.contains(job))
          .forEach(job -> job.runs().forEach((outcome, n) -> runs.merge(outcome, n, Long::sum)));
      return new Namesakes(current, runs);
    }

    long runs(String outcome) {
      return closedRuns.getOrDefault(outcome, 0L)
          + open.stream().mapToLong(job -> job.runs().getOrDefault(outcome, 0L)).sum();
    }
  }

  /** The meters of one name, and what they read. */
  private static final class Entry<T> {
    final List<Meter> meters = new ArrayList<>();
    volatile T source;

    Entry(T source) {
      this.source = source;
    }
  }

  private final LocalJobs local;
  private final MeterRegistry registry;
  private final Tags tags;

  // Guarded by this.
  private final Map<String, Entry<Namesakes>> jobs = new HashMap<>();
  private final Map<String, Entry<List<Group>>> groups = new HashMap<>();
  private boolean isClosed;

  BoundJobs(LocalJobs local, MeterRegistry registry, Tags tags) {
    this.local = local;
    this.registry = registry;
    this.tags = tags;
  }

  /** Does not throw, because a registry must not break the start or the end of a job. */
  synchronized void update() {
    try {
      List<Job> open = isClosed ? List.of() : local.jobs();
      List<Group> joined = isClosed ? List.of() : local.groups();
      update(jobs, open.stream().collect(groupingBy(Job::name)), this::addJob, Namesakes::with);
      update(
          groups,
          joined.stream().collect(groupingBy(Group::name)),
          this::addGroup,
          (before, current) -> current);
    } catch (RuntimeException e) {
      log.warn("cannot update the meters of jobs", Log.escaped(e));
    }
  }

  private <T, V> void update(
      Map<String, Entry<T>> entries,
      Map<String, V> current,
      BiFunction<String, V, Entry<T>> add,
      BiFunction<T, V, T> change) {
    entries.forEach((name, entry) -> {
      if (!current.containsKey(name)) {
        entry.meters.forEach(this::remove);
      }
    });
    entries.keySet().retainAll(current.keySet());
    current.forEach((name, value) -> {
      Entry<T> known = entries.get(name);
      if (known == null) {
        entries.put(name, add.apply(name, value));
      } else {
        known.source = change.apply(known.source, value);
      }
    });
  }

  /** Compares identities, because a reopened store may have replaced the meter with its own. */
  @SuppressWarnings("ReferenceEquality")
  private void remove(Meter meter) {
    if (registry.getMeters().stream().anyMatch(registered -> registered == meter)) {
      registry.remove(meter);
    }
  }

  /** The tag is not called "job", which Prometheus uses for the scrape target. */
  private Entry<Namesakes> addJob(String name, List<Job> open) {
    var entry = new Entry<>(new Namesakes(open, Map.of()));
    Tags named = tags.and("name", name);
    for (String outcome : open.getFirst().runs().keySet()) {
      Meters.remove(registry, RUNS, named.and("outcome", outcome));
      entry.meters.add(
          FunctionCounter.builder(RUNS, entry, one -> one.source.runs(outcome))
              .description("Scheduled runs by their outcome on this instance")
              .tags(named.and("outcome", outcome))
              .register(registry));
    }
    Meters.remove(registry, SUCCESS_AGE, named);
    entry.meters.add(
        TimeGauge.builder(
                SUCCESS_AGE,
                () -> entry.source.open().getFirst().successAge().toMillis(),
                TimeUnit.MILLISECONDS)
            .description("Time since the job last succeeded on any instance")
            .tags(named)
            .register(registry));
    return entry;
  }

  private Entry<List<Group>> addGroup(String name, List<Group> joined) {
    var entry = new Entry<>(joined);
    Tags named = tags.and("group", name);
    entry.meters.addAll(
        List.of(
            gauge(
                "replistore.partitions.owned",
                "Partitions that this instance owns",
                named,
                entry,
                all -> all.stream().mapToInt(Group::owned).sum()),
            gauge(
                "replistore.partitions.unowned",
                "Partitions without an owner",
                named,
                entry,
                all -> all.stream().mapToInt(Group::unowned).min().orElseThrow()),
            gauge(
                "replistore.partitions.rejected",
                "1 while this instance cannot take its share",
                named,
                entry,
                all -> all.stream().anyMatch(Group::isRejected) ? 1 : 0)));
    return entry;
  }

  private Meter gauge(
      String name,
      String description,
      Tags named,
      Entry<List<Group>> entry,
      ToIntFunction<List<Group>> value) {
    Meters.remove(registry, name, named);
    return Gauge.builder(name, () -> value.applyAsInt(entry.source))
        .description(description)
        .tags(named)
        .register(registry);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    update();
  }
}
