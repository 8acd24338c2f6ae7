package io.replistore.bench.compare;

/**
 * One benchmark run.
 *
 * @param workload the operation
 * @param callers concurrent clients, each on its own thread unless the workload is asynchronous
 * @param shape the store's contents
 */
record Run(Workload workload, int callers, Shape shape) {
  private static final int MANY = 64;

  /** The same run with enough clients to saturate the CPUs, if the workload allows it. */
  Run withManyCallers() {
    return workload.warmsUpWithMany() ? new Run(workload, Math.max(MANY, callers), shape) : this;
  }

  /** Describes the client count and any non-default shape. */
  String size() {
    return (callers == 1 ? "1 client" : callers + " clients") + shape.unusual();
  }
}
