package io.replistore.bench.write;

import com.sun.management.OperatingSystemMXBean;
import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Puts per second through three members of one JVM, over loopback TCP and on disk, from closed-loop
 * clients. For comparing two builds: alternate them, in short rounds.
 *
 * <pre>WriteLoad [seconds for each line [callers, as in 1,16,64,256]]</pre>
 */
public final class WriteLoad {
  private static final int KEYS = 100_000;
  private static final int VALUE_BYTES = 256;

  private WriteLoad() {}

  /** Prints a line for each number of callers at the leader, and at a follower. */
  public static void main(String[] args) throws IOException, InterruptedException {
    double seconds = args.length > 0 ? Double.parseDouble(args[0]) : 3;
    int[] callers =
        Arrays.stream((args.length > 1 ? args[1] : "1,16,64,256").split(","))
            .mapToInt(Integer::parseInt)
            .toArray();
    try (ThreeMembers members = new ThreeMembers()) {
      // The first puts mostly measure the JIT. On a slow machine, pass more seconds.
      measure(members.leader(), 64, 2 * seconds);
      measure(members.follower(), 64, seconds);
      for (int count : callers) {
        print("leader", count, measure(members.leader(), count, seconds));
        print("follower", count, measure(members.follower(), count, seconds));
      }
    }
  }

  /**
   * The result of one round.
   *
   * @param cpuMicros CPU time per put, of all members and clients
   * @param entries log entries per put; a count, which other load on the machine hardly affects
   */
  private record Round(
      double perSecond, double cpuMicros, double entries, double medianMicros, double p99Micros) {}

  private static void print(String where, int callers, Round round) {
    System.out.printf(
        Locale.ROOT,
        "%-8s %4d callers %8.0f puts/s  cpu %6.1f us  %4.2f entries  p50 %7.0f us  p99 %7.0f us%n",
        where,
        callers,
        round.perSecond,
        round.cpuMicros,
        round.entries,
        round.medianMicros,
        round.p99Micros);
  }

  private static Round measure(ReplicatedStore store, int callers, double seconds)
      throws InterruptedException {
    long cpuBefore = cpuNanos();
    long indexBefore = store.metrics().appliedIndex();
    long begin = System.nanoTime();
    long end = begin + (long) (seconds * 1e9);
    List<Caller> all = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      all.add(new Caller(store, end));
    }
    all.forEach(Thread::start);
    for (Caller caller : all) {
      caller.join();
    }
    double took = (System.nanoTime() - begin) / 1e9;
    long[] nanos = all.stream().flatMapToLong(c -> Arrays.stream(c.nanos, 0, c.count)).toArray();
    Arrays.sort(nanos);
    return new Round(
        nanos.length / took,
        (cpuNanos() - cpuBefore) / 1e3 / nanos.length,
        (double) (store.metrics().appliedIndex() - indexBefore) / nanos.length,
        nanos[nanos.length / 2] / 1e3,
        nanos[(int) (nanos.length * 0.99)] / 1e3);
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  /** Puts sequentially until the deadline. */
  private static final class Caller extends Thread {
    private final ReplicatedStore store;
    private final long end;
    private long[] nanos = new long[1 << 10];
    private int count;

    Caller(ReplicatedStore store, long end) {
      this.store = store;
      this.end = end;
    }

    @Override
    public void run() {
      byte[] value = new byte[VALUE_BYTES];
      ThreadLocalRandom random = ThreadLocalRandom.current();
      for (long begin = System.nanoTime(); begin < end; ) {
        random.nextBytes(value);
        Bytes key = Bytes.utf8(String.format(Locale.ROOT, "/bench/%025d", random.nextInt(KEYS)));
        store.kv().put(key, Bytes.of(value));
        long now = System.nanoTime();
        if (count == nanos.length) {
          nanos = Arrays.copyOf(nanos, 2 * count);
        }
        nanos[count++] = now - begin;
        begin = now;
      }
    }
  }
}
