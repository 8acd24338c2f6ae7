package io.replistore.gateway.service;

import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Per-method counts of started and finished calls, with status codes and latencies. */
public final class CallCounts {
  /** etcd's bucket bounds, in seconds. */
  private static final double[] BOUNDS = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};

  private final Map<MethodDescriptor<?, ?>, LongAdder> begun = new ConcurrentHashMap<>();
  private final Map<Key, LongAdder> ended = new ConcurrentHashMap<>();
  private final Map<MethodDescriptor<?, ?>, Histogram> times = new ConcurrentHashMap<>();

  /**
   * The labels of a counter.
   *
   * @param method the call
   * @param code its status code
   */
  public record Key(MethodDescriptor<?, ?> method, Status.Code code) {}

  /**
   * Counters start at 0, so that dashboards can subtract them before the first call.
   *
   * @param calls all calls
   */
  public CallCounts(List<Call<?, ?>> calls) {
    for (Call<?, ?> call : calls) {
      begun.put(call.method(), new LongAdder());
      ended.put(new Key(call.method(), Status.Code.OK), new LongAdder());
      times.put(call.method(), new Histogram(BOUNDS));
    }
  }

  Running begin(Call<?, ?> call) {
    begun.computeIfAbsent(call.method(), method -> new LongAdder()).increment();
    return new Running(call.method(), System.nanoTime());
  }

  /** A call in progress. */
  final class Running {
    private final MethodDescriptor<?, ?> method;
    private final long begunNanos;

    private Running(MethodDescriptor<?, ?> method, long begunNanos) {
      this.method = method;
      this.begunNanos = begunNanos;
    }

    /** To be called once. */
    void end(Status status) {
      times
          .computeIfAbsent(method, key -> new Histogram(BOUNDS))
          .add(System.nanoTime() - begunNanos);
      ended.computeIfAbsent(new Key(method, status.getCode()), key -> new LongAdder()).increment();
    }
  }

  public Map<MethodDescriptor<?, ?>, Long> begun() {
    return sums(begun);
  }

  /** The number of finished calls, by status code. */
  public Map<Key, Long> ended() {
    return sums(ended);
  }

  /** The number of calls of {@code method} that are in progress. */
  public long running(MethodDescriptor<?, ?> method) {
    // Read the finished calls first, so that they never exceed the started ones.
    long finished =
        ended.entrySet().stream()
            .filter(count -> count.getKey().method().equals(method))
            .mapToLong(count -> count.getValue().sum())
            .sum();
    return begun().getOrDefault(method, 0L) - finished;
  }

  /** The latencies of finished calls. */
  public Map<MethodDescriptor<?, ?>, Histogram> times() {
    return Map.copyOf(times);
  }

  private static <K> Map<K, Long> sums(Map<K, LongAdder> counts) {
    return counts.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, count -> count.getValue().sum()));
  }
}
