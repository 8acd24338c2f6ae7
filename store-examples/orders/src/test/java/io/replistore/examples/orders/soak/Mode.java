package io.replistore.examples.orders.soak;

/** Whether the instances are restarted during a run. */
enum Mode {
  /** Rolling deployments and kills, so that no process lives long. */
  RESTARTS,
  /** The same processes serve the whole run, so that a leak adds up. */
  STEADY;

  static Mode configured() {
    String name = System.getProperty("soak.mode", "restarts");
    return switch (name) {
      case "restarts" -> RESTARTS;
      case "steady" -> STEADY;
      default ->
          throw new IllegalArgumentException(
              "soak.mode must be 'restarts' or 'steady', but is '" + name + "'");
    };
  }
}
