package io.replistore.bench.growth;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What all Java threads have used, except those of the JIT compiler and the garbage collector. */
record Cost(double nanos, double bytes, double requests) {
  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private static final long SAMPLE_NANOS = 12_000_000;

  /** Repeats {@code call} for a short time, and returns its cost per unit of result. */
  static Cost sample(Row.Call call, Deployment deployment) throws Exception {
    Map<Long, Long> before = cpuByThread();
    long requests = deployment.requests();
    long bytes = THREADS.getTotalThreadAllocatedBytes();
    long start = System.nanoTime();
    double units = 0;
    do {
      units += call.run();
    } while (System.nanoTime() - start < SAMPLE_NANOS);
    bytes = THREADS.getTotalThreadAllocatedBytes() - bytes;
    requests = deployment.requests() - requests;
    Row.one(units > 0);
    // By thread, because a sum would lose the whole time of a thread that has ended.
    long nanos =
        cpuByThread().entrySet().stream()
            .mapToLong(now -> Math.max(0, now.getValue() - before.getOrDefault(now.getKey(), 0L)))
            .sum();
    if (nanos == 0) {
      throw new IllegalStateException("the clock of CPU time is too coarse for a sample");
    }
    return new Cost(nanos / units, bytes / units, requests / units);
  }

  private static Map<Long, Long> cpuByThread() {
    return Arrays.stream(THREADS.getAllThreadIds())
        .boxed()
        .collect(Collectors.toMap(id -> id, THREADS::getThreadCpuTime));
  }

  /** Noise only adds CPU time, so that is the minimum. The means include occasional scans. */
  static Cost of(List<Cost> samples) {
    return new Cost(
        samples.stream().mapToDouble(Cost::nanos).min().orElseThrow(),
        samples.stream().mapToDouble(Cost::bytes).average().orElseThrow(),
        samples.stream().mapToDouble(Cost::requests).average().orElseThrow());
  }

  /** How many times {@code smaller} each cost is. Amounts that are next to nothing are equal. */
  Cost over(Cost smaller) {
    return new Cost(
        nanos / smaller.nanos,
        (bytes + 8) / (smaller.bytes + 8),
        (requests + 1e-3) / (smaller.requests + 1e-3));
  }

  double max() {
    return Math.max(nanos, Math.max(bytes, requests));
  }
}
