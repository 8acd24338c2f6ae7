package io.replistore.bench.compare;

import static io.replistore.bench.compare.Figure.CPU;
import static io.replistore.bench.compare.Figure.DISK;
import static io.replistore.bench.compare.Figure.FLUSHES;
import static io.replistore.bench.compare.Figure.MAX;
import static io.replistore.bench.compare.Figure.MEMORY;
import static io.replistore.bench.compare.Figure.P50;
import static io.replistore.bench.compare.Figure.P99;
import static io.replistore.bench.compare.Figure.RATE;
import static io.replistore.bench.compare.Shape.USUAL;
import static io.replistore.bench.compare.Target.ETCD;
import static io.replistore.bench.compare.Target.ETCD_ONE;
import static io.replistore.bench.compare.Target.FIVE;
import static io.replistore.bench.compare.Target.FOLLOWER;
import static io.replistore.bench.compare.Target.GATEWAY;
import static io.replistore.bench.compare.Target.LEADER;
import static io.replistore.bench.compare.Target.LEASED;
import static io.replistore.bench.compare.Target.ONE;
import static io.replistore.bench.compare.Target.THREE;
import static io.replistore.bench.compare.Target.ZOOKEEPER;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A set of runs that are compared: each target does each run in each round. */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
enum Table {
  WRITES(
      List.of(ETCD, ZOOKEEPER, LEADER, FOLLOWER, THREE),
      List.of(RATE, P99, CPU),
      callers(Workload.PUT, 16, 64, 256),
      callers(Workload.SWAP, 64),
      callers(Workload.TXN, 64)),
  READS(
      List.of(ETCD, ZOOKEEPER, LEADER, LEASED, FOLLOWER, THREE),
      List.of(RATE, P99, CPU),
      callers(Workload.GET, 1, 64),
      callers(Workload.LOCAL_GET, 64),
      callers(Workload.RANGE, 16),
      callers(Workload.LOCAL_RANGE, 16)),
  COORDINATION(
      List.of(ETCD, ZOOKEEPER, LEADER, LEASED, FOLLOWER, THREE),
      List.of(RATE, P99, CPU),
      callers(Workload.LOCK, 1, 16),
      callers(Workload.GRANT, 64),
      callers(Workload.KEEP_ALIVE, 64)),
  FUTURES(
      List.of(ETCD, ZOOKEEPER, LEADER, FOLLOWER, THREE),
      List.of(RATE, P99, CPU),
      callers(Workload.ASYNC_PUT, 64, 256),
      callers(Workload.ASYNC_GET, 64),
      callers(Workload.ASYNC_KEEP_ALIVE, 64)),
  WATCHERS(
      List.of(ETCD, GATEWAY, LEADER, THREE),
      List.of(RATE, P50, CPU),
      shapes(Workload.FAN_OUT, 1, USUAL::watchers, 1_000)),
  CLIENTS_OF_ETCD(
      List.of(ETCD, GATEWAY),
      List.of(RATE, P99, CPU),
      callers(Workload.PUT, 64),
      callers(Workload.GET, 64),
      callers(Workload.RANGE, 16),
      callers(Workload.KEEP_ALIVE, 64)),
  MANY_WATCHERS(
      List.of(LEADER, THREE),
      List.of(RATE, P50, CPU),
      shapes(Workload.FAN_OUT, 1, USUAL::watchers, 100_000)),
  DURABILITY(List.of(ETCD, ZOOKEEPER, LEADER), List.of(FLUSHES), callers(Workload.PUT, 1)),
  FAIL_OVERS(List.of(ETCD, ZOOKEEPER, FOLLOWER), List.of(MAX), callers(Workload.FAIL_OVER, 1, 16)),
  ONE_MEMBER(List.of(ETCD_ONE, ONE), List.of(RATE, P99, CPU), callers(Workload.PUT, 1, 64, 256)),
  OPENING(
      List.of(ETCD_ONE, ONE, Target.MEMORY),
      List.of(P50),
      shapes(Workload.RESTART, 1, USUAL::keys, 100)),
  MILLION_KEYS(
      List.of(ETCD, ZOOKEEPER, LEADER),
      List.of(P50, MEMORY, DISK),
      shapes(Workload.RESTART, 1, USUAL::keys, 1_000_000)),
  BY_KEYS(ONE, USUAL::keys, 10_000, 100_000, 1_000_000, 10_000_000),
  BY_VALUE_SIZE(
      List.of(ONE),
      List.of(RATE, CPU),
      shapes(Workload.PUT, 16, Table::fewKeys, 64, 1_024, 16_384, 262_144, 1_048_576),
      shapes(Workload.LOCAL_GET, 16, Table::fewKeys, 64, 1_024, 16_384, 262_144, 1_048_576)),
  BY_VERSIONS(ONE, count -> USUAL.keys(1_000).versions(count), 1, 100, 1_000),
  BY_WATCHERS(ONE, USUAL::watchers, 0, 1_000, 10_000, 100_000),
  BY_LEASES(ONE, USUAL::leases, 0, 1_000, 10_000, 100_000),
  BY_CALLERS(
      List.of(THREE),
      List.of(RATE, P99, CPU),
      callers(Workload.PUT, 1, 4, 16, 64, 256, 1_024),
      callers(Workload.GET, 1, 4, 16, 64, 256, 1_024)),
  BY_MEMBERS(List.of(ONE, THREE, FIVE), List.of(RATE, P99, CPU), callers(Workload.PUT, 1, 64));

  private static final int GROWTH_CALLERS = 16;

  private final List<Target> targets;
  private final List<Figure> metrics;
  private final List<Run> runs;

  @SafeVarargs
  Table(List<Target> targets, List<Figure> metrics, List<Run>... runs) {
    this.targets = targets;
    this.metrics = metrics;
    List<Run> all = new ArrayList<>();
    for (List<Run> part : runs) {
      all.addAll(part);
    }
    this.runs = List.copyOf(all);
  }

  /** The cost of reads and writes as one dimension grows. */
  Table(Target target, IntFunction<Shape> shape, int... sizes) {
    this(
        List.of(target),
        List.of(RATE, CPU),
        Stream.of(Workload.PUT, Workload.LOCAL_GET, Workload.RANGE)
            .flatMap(workload -> shapes(workload, GROWTH_CALLERS, shape, sizes).stream())
            .toList());
  }

  private static Shape fewKeys(int valueBytes) {
    return USUAL.keys(100).valueBytes(valueBytes);
  }

  private static List<Run> callers(Workload workload, int... counts) {
    return IntStream.of(counts).mapToObj(callers -> new Run(workload, callers, USUAL)).toList();
  }

  private static List<Run> shapes(
      Workload workload, int callers, IntFunction<Shape> shape, int... sizes) {
    return IntStream.of(sizes)
        .mapToObj(size -> new Run(workload, callers, shape.apply(size)))
        .toList();
  }

  String targetNames() {
    return targets.stream().map(Target::name).collect(Collectors.joining(","));
  }

  List<Figure> metrics() {
    return metrics;
  }

  List<Run> runs() {
    return runs;
  }
}
