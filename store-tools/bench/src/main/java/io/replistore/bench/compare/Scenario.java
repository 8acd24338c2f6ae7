package io.replistore.bench.compare;

import java.util.List;

/** The conditions and rows of a {@link DeploymentTable}, in the order that needs least warm-up. */
enum Scenario {
  /** JVMs that have had little load. */
  COLD_DEPLOYMENT,
  DEPLOYMENT,
  /** Many keys came and went under the measured prefixes, and a writer runs beside the callers. */
  AGED_DEPLOYMENT,
  /** Every connection passes through a {@link DelayedLink}. */
  DELAYED_DEPLOYMENT,
  QUEUE_WORKERS,
  TTL_PUTS;

  /**
   * One measurement.
   *
   * @param callers those of one instance
   * @param isBesideWriter whether the other follower writes meanwhile, at a fixed rate
   */
  record Row(Workload workload, int callers, boolean isEverywhere, boolean isBesideWriter) {
    Row(Workload workload, int callers, boolean isEverywhere) {
      this(workload, callers, isEverywhere, false);
    }

    String title() {
      return workload.title()
          + ", "
          + (isEverywhere ? "3 x " : "")
          + callers
          + (isBesideWriter ? ", beside a writer" : "");
    }

    /** Its name in an option, such as {@code PUT:64}, {@code PUT:3x1} or {@code GET:1+WRITER}. */
    String name() {
      return workload
          + ":"
          + (isEverywhere ? "3x" : "")
          + callers
          + (isBesideWriter ? "+WRITER" : "");
    }
  }

  /** Whether it needs a store of its own, because it changes the network or adds data. */
  boolean needsOwnStore() {
    return this != COLD_DEPLOYMENT && this != DEPLOYMENT;
  }

  Row row(String name) {
    List<String> names = rows().stream().map(Row::name).toList();
    if (!names.contains(name)) {
      throw new IllegalArgumentException(this + " has no row \"" + name + "\"; it has " + names);
    }
    return rows().get(names.indexOf(name));
  }

  List<Row> rows() {
    return switch (this) {
      case TTL_PUTS ->
          List.of(
              new Row(Workload.CREATE, 64, false),
              new Row(Workload.CREATE_TTL, 64, false),
              new Row(Workload.PUT, 64, false),
              new Row(Workload.PUT_TTL, 64, false));
      case QUEUE_WORKERS ->
          List.of(
              new Row(Workload.QUEUE, 1, false),
              new Row(Workload.WORKER, 1, false),
              new Row(Workload.WORKERS, 16, false));
      default ->
          List.of(
              new Row(Workload.PUT, 1, false),
              new Row(Workload.PUT, 64, false),
              new Row(Workload.GET, 1, false),
              new Row(Workload.GET, 1, false, true),
              new Row(Workload.LIST, 1, false),
              new Row(Workload.LOCK, 1, false),
              new Row(Workload.SHARED_LOCK, 8, false),
              new Row(Workload.COUNTER, 8, false),
              new Row(Workload.QUEUE, 1, false),
              new Row(Workload.PUT, 1, true),
              new Row(Workload.PUT, 21, true),
              new Row(Workload.SHARED_LOCK, 3, true));
    };
  }
}
