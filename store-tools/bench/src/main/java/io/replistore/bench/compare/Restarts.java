package io.replistore.bench.compare;

import org.HdrHistogram.Histogram;

/** Measures the time from opening a target to its first write, in a warm JVM. */
final class Restarts {
  private static final int COUNT = 5;

  private Restarts() {}

  /** Opens what is at {@code place} again and again; it must be closed. */
  static Measurement measure(Target target, Run run, Place place) throws Exception {
    Histogram nanos = new Histogram(ClosedLoop.DIGITS);
    for (int i = 1; ; i++) {
      long begin = System.nanoTime();
      try (Stage stage = new Stage(target, place, run.shape())) {
        run.workload().prepare(stage, 0).run();
        nanos.recordValue(System.nanoTime() - begin);
        if (i == COUNT) {
          double seconds = nanos.getMean() * COUNT / 1e9;
          return Measurement.of(run, stage, nanos, new Measurement.Effort(seconds, 0, 0, 0));
        }
      }
    }
  }
}
