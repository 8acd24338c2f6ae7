package io.replistore.bench.compare;

import java.io.IOException;
import org.HdrHistogram.Histogram;

/**
 * The result of a {@link Run}.
 *
 * @param target the measured system
 * @param run the run
 * @param operations completed operations
 * @param seconds elapsed time
 * @param cpuSeconds CPU time of all of the target's processes, clients included
 * @param p50Micros median latency
 * @param p99Micros p99 latency
 * @param maxMicros maximum latency
 * @param failures attempts that failed and were retried; included in the latencies
 * @param flushes disk cache flushes; 0 if the OS does not report them
 * @param memoryBytes resident memory of the processes that hold the data, including the client if
 *     it is one of them
 * @param diskBytes total size of all members' files
 */
record Measurement(
    Target target,
    Run run,
    double operations,
    double seconds,
    double cpuSeconds,
    double p50Micros,
    double p99Micros,
    double maxMicros,
    long failures,
    long flushes,
    long memoryBytes,
    long diskBytes) {

  /** Adds the metrics that are read from the stage after the run. */
  static Measurement of(Run run, Stage stage, Histogram nanos, Effort effort) throws IOException {
    return new Measurement(
        stage.target(),
        run,
        nanos.getTotalCount(),
        effort.seconds(),
        effort.cpuSeconds(),
        nanos.getValueAtPercentile(50) / 1e3,
        nanos.getValueAtPercentile(99) / 1e3,
        nanos.getMaxValue() / 1e3,
        effort.failures(),
        effort.flushes(),
        SystemMetrics.residentBytes(stage.client().processes()),
        SystemMetrics.diskBytes(stage.place().directory()));
  }

  /** Totals over all operations, named as above. */
  record Effort(double seconds, double cpuSeconds, long failures, long flushes) {}

  double perSecond() {
    return operations / seconds;
  }
}
