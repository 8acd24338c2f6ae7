package io.replistore.bench.compare;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs the {@link OpenLoop} on etcd and Replistore, at half of the closed-loop rate of each. */
final class OpenLoopTable {
  static final String NAME = "OPEN_LOOP";

  private static final Run SATURATING = new Run(Workload.ASYNC_PUT, 256, Shape.USUAL);
  private static final int TURNS = 4;
  private static final long WARM_UP_MILLIS = 2_000;

  /** With the defaults, a run would have to last for minutes to include a snapshot. */
  private static final int SNAPSHOT_PUTS = 50_000;

  /** A target that completes less than this share of the puts does not sustain the rate. */
  private static final double SUSTAINED = 0.98;

  private static final String HEADER =
      """
      | offered puts/s | system | completed puts/s | p50, ms | p99, ms | p99.9, ms | max, ms | errors | run, s |
      |---|---|--:|--:|--:|--:|--:|--:|--:|
      """;

  private OpenLoopTable() {}

  /**
   * Returns the table in Markdown.
   *
   * @param settleMillis the length of a closed-loop turn
   * @param millis the minimum length of a run
   */
  static String measure(long settleMillis, long millis) throws IOException, InterruptedException {
    List<Target> targets = Stream.of(Target.ETCD, Target.LEADER).filter(Target::available).toList();
    String snapshots = "-D" + Maintained.SNAPSHOT_PUTS + "=" + SNAPSHOT_PUTS;
    StringBuilder table = new StringBuilder(HEADER);
    try (Hosts hosts = new Hosts(List.of(snapshots))) {
      hosts.keepOnly(targets);
      Map<Target, Double> maxima = new EnumMap<>(Target.class);
      for (int turn = 0; turn < TURNS; turn++) {
        for (Target target : targets) {
          Order order = new Order(SATURATING, 0, settleMillis);
          double rate = require(hosts, target, order, Measurement.class).perSecond();
          maxima.merge(target, rate, Math::max);
        }
      }
      for (Target whose : targets) {
        int rate = (int) (Objects.requireNonNull(maxima.get(whose)) / 2);
        for (Target target : targets) {
          Order order = new Order(SATURATING, WARM_UP_MILLIS, millis, rate);
          Comparison.awaitQuiet();
          String row =
              row(rate, whose, target, require(hosts, target, order, OpenLoop.Result.class));
          System.out.print(row);
          table.append(row);
        }
      }
    }
    return table.toString();
  }

  private static <T> T require(Hosts hosts, Target target, Order order, Class<T> response)
      throws IOException, InterruptedException {
    return hosts
        .query(target, order, response)
        .orElseThrow(() -> new IOException(target + " failed; see the output above"));
  }

  static String row(int rate, Target whose, Target target, OpenLoop.Result result) {
    return String.format(
        Locale.ROOT,
        "| %,d (half of %s's closed-loop rate) | %s | %,.0f%s | %,.1f | %,.1f | %,.1f | %,.0f | %,d | %.0f |\n",
        rate,
        name(whose),
        name(target),
        result.perSecond(),
        result.perSecond() < SUSTAINED * rate ? ", **not sustained**" : "",
        result.p50Millis(),
        result.p99Millis(),
        result.p999Millis(),
        result.maxMillis(),
        result.errors(),
        result.seconds());
  }

  private static String name(Target target) {
    return target == Target.ETCD ? "etcd" : "Replistore";
  }
}
