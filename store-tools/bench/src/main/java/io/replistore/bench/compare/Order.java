package io.replistore.bench.compare;

/**
 * A request to a {@link Host}.
 *
 * @param run what to do
 * @param warmUpMillis how long callers work before they are measured
 * @param millis how long they are measured
 */
record Order(Run run, long warmUpMillis, long millis) {}
