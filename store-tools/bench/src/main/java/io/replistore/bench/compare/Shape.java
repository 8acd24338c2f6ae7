package io.replistore.bench.compare;

import java.util.Locale;

/**
 * The store's contents during a run.
 *
 * @param keys the number of 32-byte keys
 * @param valueBytes the length of each value
 * @param versions how often each key was written
 * @param watchers watchers of one key that only {@link Workload#FAN_OUT} writes
 * @param leases the number of active leases
 */
record Shape(int keys, int valueBytes, int versions, int watchers, int leases) {
  /** The default shape. */
  static final Shape USUAL = new Shape(100_000, 256, 1, 0, 0);

  /** What differs from {@link #USUAL}, as text to append. */
  String unusual() {
    return unusual(keys, USUAL.keys, "keys")
        + unusual(valueBytes, USUAL.valueBytes, "bytes a value")
        + unusual(versions, USUAL.versions, "versions a key")
        + unusual(watchers, USUAL.watchers, "watchers")
        + unusual(leases, USUAL.leases, "leases");
  }

  private static String unusual(int count, int usual, String what) {
    return count == usual ? "" : String.format(Locale.ROOT, ", %,d %s", count, what);
  }

  Shape keys(int count) {
    return new Shape(count, valueBytes, versions, watchers, leases);
  }

  Shape valueBytes(int length) {
    return new Shape(keys, length, versions, watchers, leases);
  }

  Shape versions(int count) {
    return new Shape(keys, valueBytes, count, watchers, leases);
  }

  Shape watchers(int count) {
    return new Shape(keys, valueBytes, versions, count, leases);
  }

  Shape leases(int count) {
    return new Shape(keys, valueBytes, versions, watchers, count);
  }
}
