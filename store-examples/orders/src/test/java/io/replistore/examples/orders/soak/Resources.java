package io.replistore.examples.orders.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Samples what the instances use. */
final class Resources implements AutoCloseable {
  private static final double MIB = 1 << 20;

  /** Twice the TTL of the idempotency keys. */
  private static final Duration WARM_UP = Duration.ofMinutes(10);

  private final Fleet fleet;
  private final Duration diskWarmUp;
  private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(2);
  private final NavigableMap<Instant, Double> nativeMemory = new ConcurrentSkipListMap<>();
  private final NavigableMap<Instant, Double> threads = new ConcurrentSkipListMap<>();
  private final NavigableMap<Instant, Double> disk = new ConcurrentSkipListMap<>();
  private final NavigableMap<Instant, Double> heap = new ConcurrentSkipListMap<>();
  private final Map<Instance, Double> latestHeap = new HashMap<>();
  private final NavigableMap<Instant, Double> used = new ConcurrentSkipListMap<>();
  private final NavigableMap<Instant, Double> retained = new ConcurrentSkipListMap<>();
  private final Map<Instance, CHeap> latestCHeap = new HashMap<>();
  private final List<FullCollection> collections = new CopyOnWriteArrayList<>();
  private final Map<Instance, Usage> usages = new ConcurrentHashMap<>();
  private int turn;

  private static final class Usage {
    final NavigableMap<Instant, Double> heap = new ConcurrentSkipListMap<>();
    final NavigableMap<Instant, Double> threads = new ConcurrentSkipListMap<>();
  }

  Resources(Fleet fleet, Retention retention) {
    this.fleet = fleet;
    this.diskWarmUp = Duration.ofMinutes(Math.max(WARM_UP.toMinutes(), retention.minutes()));
    var _ = clock.scheduleAtFixedRate(this::sample, 0, 10, TimeUnit.SECONDS);
    Future<?> alsoUnused = clock.scheduleWithFixedDelay(this::sampleHeap, 5, 20, TimeUnit.SECONDS);
  }

  /** One instance at a time, because the collection pauses it. */
  private void sampleHeap() {
    List<Instance> running = fleet.inService();
    Instance instance = running.get(turn++ % running.size());
    latestHeap.keySet().retainAll(running);
    try {
      instance
          .collectGarbage()
          .ifPresent(collection -> {
            collections.add(collection);
            usageOf(instance).heap.put(Instant.now(), collection.heapMib());
            latestHeap.put(instance, collection.heapMib());
            heap.put(Instant.now(), Collections.max(latestHeap.values()));
          });
      sampleCHeap(instance, running);
    } catch (IOException e) {
      // A restart is replacing the GC log.
    }
  }

  private void sampleCHeap(Instance instance, List<Instance> running) throws IOException {
    latestCHeap.keySet().retainAll(running);
    instance.cHeap().ifPresent(sample -> latestCHeap.put(instance, sample));
    Instant now = Instant.now();
    for (CHeap sample : latestCHeap.values()) {
      used.merge(now, sample.usedMib(), Math::max);
      retained.merge(now, sample.retainedMib(), Math::max);
    }
  }

  void reportCollections(Verdict verdict) {
    long longest =
        collections.stream()
            .mapToLong(FullCollection::pauseMillis)
            .max()
            .orElseThrow(() -> new AssertionError("no collection could be forced; see jcmd.txt"));
    verdict.report(
        "forced collections: %d; longest pause %d ms".formatted(collections.size(), longest));
  }

  private void sample() {
    Instant now = Instant.now();
    disk.put(now, fleet.diskBytesMax() / MIB);
    for (Instance instance : fleet.inService()) {
      try {
        String status = Files.readString(Path.of("/proc/" + instance.pid() + "/status"));
        nativeMemory.merge(now, field(status, "RssAnon") / 1024 - Image.HEAP_MIB, Math::max);
        threads.merge(now, field(status, "Threads"), Math::max);
        usageOf(instance).threads.put(now, field(status, "Threads"));
      } catch (IOException e) {
        // It has just exited.
      }
    }
  }

  private static double field(String status, String name) {
    Matcher field = Pattern.compile(name + ":\\s*(\\d+)").matcher(status);
    return field.find() ? Double.parseDouble(field.group(1)) : 0;
  }

  private Usage usageOf(Instance instance) {
    return usages.computeIfAbsent(instance, any -> new Usage());
  }

  NavigableMap<Instant, Double> diskMib() {
    return disk;
  }

  /** The curves of each running instance, because the fleet's maximum hides a client's leak. */
  List<Curve> curvesByInstance(Prometheus prometheus, Timeline timeline) {
    List<Curve> curves = new ArrayList<>();
    for (Instance instance : fleet.inService()) {
      Usage usage = usageOf(instance);
      String files = "max(process_files_open_files{instance='127.0.0.1:" + instance.port + "'})";
      curves.add(
          new Curve(instance.name + " heap after collections, MiB", usage.heap, WARM_UP, 1.3));
      curves.add(new Curve(instance.name + " threads", usage.threads, WARM_UP, 1.3));
      curves.add(
          new Curve(
              instance.name + " descriptors",
              prometheus.series(files, timeline.start),
              WARM_UP,
              1.3));
    }
    return curves;
  }

  /** Each resource's curve has the highest value of any instance. */
  List<Curve> curves(Prometheus prometheus, Traffic traffic, Timeline timeline) {
    NavigableMap<Instant, Double> p99 = new TreeMap<>();
    traffic.callsWithoutFault().stream()
        .collect(Collectors.groupingBy(call -> call.end().truncatedTo(ChronoUnit.MINUTES)))
        .forEach((end, calls) -> p99.put(end, (double) Traffic.quantile(calls, 0.99)));
    return List.of(
        new Curve("heap after collections, MiB", heap, WARM_UP, 1.3),
        new Curve("native memory, MiB", nativeMemory, WARM_UP, 1.3),
        new Curve("native memory in use (malloc), MiB", used, WARM_UP, 1.3),
        // Falls and rises as RocksDB frees and reuses its buffers. The total above is judged.
        new Curve("native memory retained by glibc, MiB", retained, WARM_UP, Double.MAX_VALUE),
        new Curve("threads", threads, WARM_UP, 1.3),
        new Curve(
            "descriptors",
            prometheus.series("max(process_files_open_files)", timeline.start),
            WARM_UP,
            1.3),
        new Curve("disk, MiB", disk, diskWarmUp, 1.3),
        new Curve("p99 outside faults, ms", p99, WARM_UP, 2));
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }
}
