package io.replistore.bench.compare;

import java.util.function.ToDoubleFunction;

/** A metric that a table can show. */
enum Figure {
  RATE("Operations per second", "%,.0f", Measurement::perSecond),
  CPU("CPU time per operation, us", "%,.1f", m -> m.cpuSeconds() * 1e6 / m.operations()),
  P50("Median latency, ms", "%,.2f", m -> m.p50Micros() / 1e3),
  P99("p99 latency, ms", "%,.2f", m -> m.p99Micros() / 1e3),
  MAX("Maximum latency, ms", "%,.0f", m -> m.maxMicros() / 1e3),
  FLUSHES("Disk flushes per operation", "%,.2f", m -> m.flushes() / m.operations()),
  MEMORY("Resident memory, MiB", "%,.0f", m -> m.memoryBytes() / 1048576.0),
  DISK("Disk, MiB", "%,.0f", m -> m.diskBytes() / 1048576.0);

  private final String title;
  private final String format;
  private final ToDoubleFunction<Measurement> of;

  Figure(String title, String format, ToDoubleFunction<Measurement> of) {
    this.title = title;
    this.format = format;
    this.of = of;
  }

  String title() {
    return title;
  }

  /** For {@link String#format}. */
  String format() {
    return format;
  }

  double of(Measurement measurement) {
    return of.applyAsDouble(measurement);
  }
}
