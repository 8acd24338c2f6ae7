package io.replistore.bench.compare;

import io.replistore.bench.compare.Deployment.Kind;
import io.replistore.bench.compare.Instance.Command;
import io.replistore.bench.compare.PacedPuts.Call;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The CPU time and latency of puts by one caller on a follower, at a fixed rate.
 *
 * @param warmUpPuts how many back-to-back puts each system gets first. A fixed time would leave the
 *     slower system with less compiled code
 * @param millis the length of each turn
 */
record LowRateTable(long warmUpPuts, long perSecond, long turns, long millis) {
  static final String NAME = "LOW_RATE";

  private static final long WARM_UP_STEP_MILLIS = 200;

  /** Measures with each of the {@code tls} settings, and returns the tables in Markdown. */
  String measure(List<Kind> kinds, List<Boolean> tls, DelayedLink link) throws Exception {
    Turns results = new Turns(kinds);
    for (boolean hasTls : tls) {
      Map<Kind, Deployment> running = new EnumMap<>(Kind.class);
      try {
        for (Kind kind : kinds) {
          Deployment deployment = new Deployment(kind, Scenario.DEPLOYMENT, link, hasTls);
          running.put(kind, deployment);
          warmUp(deployment.follower());
          cost(deployment); // warms up the code that only a low rate runs
        }
        String prefix = hasTls ? "TLS, " : "plaintext, ";
        results.take(turns, prefix, running, this::cost);
        // Watchers come last, so that no system's CPU time includes one.
        results.take(turns, prefix, running, this::watchDelay);
      } finally {
        for (Deployment deployment : running.values()) {
          deployment.close();
        }
      }
    }
    return results.markdown("%.2f");
  }

  private void warmUp(ChildProcess caller) throws Exception {
    for (long done = 0; done < warmUpPuts; done += successfulCalls(caller).size()) {
      put(caller, Integer.MAX_VALUE, WARM_UP_STEP_MILLIS);
    }
  }

  private Map<String, Double> cost(Deployment deployment) throws Exception {
    ChildProcess caller = deployment.follower();
    List<Activity> before = deployment.activities();
    put(caller, perSecond, millis);
    List<Activity> after = deployment.activities();
    List<Call> calls = successfulCalls(caller);
    double cpuNanos = Activity.growth(before, after, Activity.Counters::cpuNanos);
    double withoutJit = Activity.growth(before, after, Activity.Counters::cpuNanosWithoutJit);
    Map<String, Double> rows = new LinkedHashMap<>();
    rows.put("CPU per put, ms", cpuNanos / 1e6 / calls.size());
    rows.put("CPU per put without JIT, ms", withoutJit / 1e6 / calls.size());
    rows.putAll(percentiles("latency", calls.stream().mapToDouble(Call::millis)));
    return rows;
  }

  /** From the start of a put until its event on the other follower. */
  private Map<String, Double> watchDelay(Deployment deployment) throws Exception {
    ChildProcess caller = deployment.follower();
    ChildProcess watcher = deployment.otherFollower();
    Command.WATCH.query(watcher, "");
    put(caller, perSecond, millis);
    List<Call> calls = successfulCalls(caller);
    long[] seen = Command.EVENTS.query(watcher, calls.size(), long[].class);
    return percentiles(
        "watch delay",
        IntStream.range(0, seen.length).mapToDouble(i -> (seen[i] - calls.get(i).begin()) / 1e6));
  }

  private static void put(ChildProcess caller, long perSecond, long millis) throws Exception {
    Command.START_PUTS.query(caller, perSecond);
    Thread.sleep(millis);
    Command.STOP_PUTS.query(caller, "");
  }

  private static List<Call> successfulCalls(ChildProcess caller) throws IOException {
    List<Call> calls = PacedPuts.callsOf(caller);
    if (calls.stream().anyMatch(Call::failed)) {
      throw new IllegalStateException("puts failed; see the output above");
    }
    return calls;
  }

  private static Map<String, Double> percentiles(String title, DoubleStream millis) {
    double[] sorted = millis.sorted().toArray();
    Map<String, Double> rows = new LinkedHashMap<>();
    for (int percent : List.of(50, 99)) {
      rows.put("p" + percent + " " + title + ", ms", sorted[(sorted.length * percent - 1) / 100]);
    }
    return rows;
  }
}
