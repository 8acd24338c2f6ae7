package io.replistore.bench.compare;

/**
 * A request to a {@link Host}.
 *
 * @param run what to do
 * @param warmUpMillis how long callers work before they are measured
 * @param millis how long they are measured
 * @param perSecond the arrival rate of an {@link OpenLoop}; 0 for a {@link ClosedLoop}
 */
record Order(Run run, long warmUpMillis, long millis, int perSecond) {
  /** An order for a closed loop. */
  Order(Run run, long warmUpMillis, long millis) {
    this(run, warmUpMillis, millis, 0);
  }
}
