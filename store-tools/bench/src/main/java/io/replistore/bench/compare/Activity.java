package io.replistore.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What each thread of a process has done until {@code atNanos}, from Linux's {@code /proc}. */
record Activity(long atNanos, Map<Path, Counters> threads) {
  /** A thread's CPU time, how often it has gone to sleep, and whether it is a JIT compiler. */
  record Counters(long cpuNanos, long sleeps, boolean isCompiler) {
    long cpuNanosWithoutJit() {
      return isCompiler ? 0 : cpuNanos;
    }
  }

  private static final Counters NONE = new Counters(0, 0, false);

  static Activity of(ProcessHandle process) throws IOException {
    Map<Path, Counters> threads = new HashMap<>();
    try (Stream<Path> tasks = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
      for (Path task : tasks.toList()) {
        try {
          threads.put(task, counters(task));
        } catch (IOException e) {
          if (Files.exists(task)) { // otherwise the thread has just exited
            throw e;
          }
        }
      }
    }
    return new Activity(System.nanoTime(), threads);
  }

  private static Counters counters(Path task) throws IOException {
    String cpuNanos = Files.readString(task.resolve("schedstat")).split(" ", 2)[0];
    List<String> status = Files.readAllLines(task.resolve("status"));
    boolean isCompiler = status.getFirst().contains("CompilerThre"); // Linux truncates the name
    String sleeps =
        status.stream()
            .filter(line -> line.startsWith("voluntary_ctxt_switches:"))
            .findFirst()
            .orElseThrow(() -> new IOException("no context switch count in " + task));
    return new Counters(
        Long.parseLong(cpuNanos), Long.parseLong(sleeps.replaceAll("\\D", "")), isCompiler);
  }

  /** How fast a counter has grown since {@code earlier}, summed over the threads that exist now. */
  double perSecondSince(Activity earlier, ToLongFunction<Counters> counter) {
    return since(earlier, counter) * 1e9 / (atNanos - earlier.atNanos);
  }

  /** How much a counter has grown in several processes together. */
  static double growth(
      List<Activity> before, List<Activity> after, ToLongFunction<Counters> counter) {
    return IntStream.range(0, after.size())
        .mapToDouble(i -> after.get(i).since(before.get(i), counter))
        .sum();
  }

  /** How much a counter has grown since {@code earlier}, in the threads that exist now. */
  double since(Activity earlier, ToLongFunction<Counters> counter) {
    long growth = 0;
    for (Map.Entry<Path, Counters> thread : threads.entrySet()) {
      growth +=
          counter.applyAsLong(thread.getValue())
              - counter.applyAsLong(earlier.threads.getOrDefault(thread.getKey(), NONE));
    }
    return growth;
  }
}
