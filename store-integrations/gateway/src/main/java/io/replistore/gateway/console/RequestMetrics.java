package io.replistore.gateway.console;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.TimingListener;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** This member's request metrics for the last minutes, from gateway clients and the application. */
public final class RequestMetrics implements TimingListener {
  /** The sampling period: the time between two calls of {@link #sample}. */
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final int SAMPLES_MAX = 120;
  private static final double NANOS_IN_MILLI = 1e6;
  private static final double NANOS_IN_SECOND = 1e9;

  private final Latencies reads = new Latencies();
  private final Latencies changes = new Latencies();
  private final Latencies syncs = new Latencies();

  /** When the current period began. Used only by the sampling thread. */
  private long begunNanos = System.nanoTime();

  /** The oldest first. */
  @GuardedBy("this")
  private final Deque<Sample> samples = new ArrayDeque<>();

  /**
   * The metrics of one period. Latencies are p99.
   *
   * @param reads reads per second
   * @param changes writes per second
   * @param readMillis read latency
   * @param changeMillis write latency
   * @param syncMillis log sync latency
   * @param bytes the data size at the end, as counted against the quota
   */
  record Sample(
      double reads,
      double changes,
      double readMillis,
      double changeMillis,
      double syncMillis,
      long bytes) {}

  @Override
  public void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {
    switch (operation) {
      case GET, RANGE -> reads.add(nanos);
      case PUT, DELETE, TXN -> changes.add(nanos);
      default -> {}
    }
  }

  @Override
  public void onLogStep(LogStep step, long nanos) {
    if (step == LogStep.SYNC) {
      syncs.add(nanos);
    }
  }

  /** Ends a period. */
  public void sample(ReplicatedStore store) {
    LastBackup.publish(store);
    long now = System.nanoTime();
    // On a busy machine a period may be longer.
    double seconds = (now - begunNanos) / NANOS_IN_SECOND;
    begunNanos = now;
    Latencies.Summary read = reads.take();
    Latencies.Summary changed = changes.take();
    add(
        new Sample(
            read.count() / seconds,
            changed.count() / seconds,
            read.nanos() / NANOS_IN_MILLI,
            changed.nanos() / NANOS_IN_MILLI,
            syncs.take().nanos() / NANOS_IN_MILLI,
            store.status().liveBytes()));
  }

  private synchronized void add(Sample sample) {
    samples.addLast(sample);
    if (samples.size() > SAMPLES_MAX) {
      samples.removeFirst();
    }
  }

  synchronized List<Sample> all() {
    return List.copyOf(samples);
  }
}
