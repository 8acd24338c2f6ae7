package io.replistore.examples.orders.soak;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Locale;

/** What the fleet spends per order from now on, including background work and deployments. */
final class Cost {
  private static final String WRITES = "put|delete|txn|compact|lease_grant|lease_revoke";

  private final Fleet fleet;
  private final Instant start = Instant.now();
  private final long cpuMillisAtStart;

  Cost(Fleet fleet) {
    this.fleet = fleet;
    cpuMillisAtStart = cpuMillis();
  }

  private long cpuMillis() {
    return fleet.all().stream().mapToLong(Instance::cpuMillis).sum();
  }

  void report(int orders, Prometheus prometheus, Verdict verdict) {
    double cpuMillis = (double) (cpuMillis() - cpuMillisAtStart);
    // Only on members, because a gateway's member counts the requests of its clients again.
    double writes = 0;
    for (Instance instance : fleet.all()) {
      if (instance.isMember()) {
        String counters =
            "replistore_requests_seconds_count{instance='127.0.0.1:%s',operation=~'%s'}"
                .formatted(instance.port, WRITES);
        for (var counter : prometheus.allSeries("sum(" + counters + ")", start)) {
          writes += increase(counter.values());
        }
      }
    }
    double revisions =
        Collections.max(prometheus.series("max(replistore_revision > 0)", start).values());
    verdict.report(
        String.format(
            Locale.ROOT,
            "per order: %.1f writes, %.1f revisions, %.1f ms of CPU",
            writes / orders,
            revisions / orders,
            cpuMillis / orders));
  }

  /** The total of a counter that begins at 0, and again after each restart. */
  static double increase(Collection<Double> samples) {
    double total = 0;
    double previous = 0;
    for (double sample : samples) {
      total += sample < previous ? sample : sample - previous;
      previous = sample;
    }
    return total;
  }
}
