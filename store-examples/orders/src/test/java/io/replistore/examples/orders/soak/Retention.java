package io.replistore.examples.orders.soak;

import java.util.List;

/**
 * How long the members keep history. The disk grows for that time, so a short run can only judge it
 * with less than the default.
 */
record Retention(long minutes) {
  private static final long DEFAULT_MINUTES = 60;
  private static final long DEFAULT_SNAPSHOT_ENTRIES = 100_000;

  Retention {
    if (minutes < 1) {
      throw new IllegalArgumentException("soak.history must be at least 1 minute: " + minutes);
    }
  }

  static Retention configured() {
    String minutes = System.getProperty("soak.history");
    return new Retention(minutes == null ? DEFAULT_MINUTES : Long.parseLong(minutes));
  }

  /** The Raft log also takes time to reach its full size, so it is scaled by the same factor. */
  List<String> memberOptions() {
    return minutes == DEFAULT_MINUTES
        ? List.of()
        : List.of(
            "--replistore.history=" + minutes + "m",
            "--replistore.snapshot-entries="
                + DEFAULT_SNAPSHOT_ENTRIES * minutes / DEFAULT_MINUTES);
  }
}
