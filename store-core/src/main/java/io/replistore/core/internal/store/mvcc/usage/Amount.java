package io.replistore.core.internal.store.mvcc.usage;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Usage;

/** Keys and quota bytes. Estimates are fractional; exact counts stay far below 2^53. */
record Amount(double keys, double current, double history) {
  static final Amount ZERO = new Amount(0, 0, 0);

  Amount plus(Amount other) {
    return new Amount(keys + other.keys, current + other.current, history + other.history);
  }

  Amount times(double factor) {
    return new Amount(keys * factor, current * factor, history * factor);
  }

  Amount atMost(Amount limit) {
    return new Amount(
        Math.min(keys, limit.keys),
        Math.min(current, limit.current),
        Math.min(history, limit.history));
  }

  double bytes() {
    return current + history;
  }

  Usage.Part toPart(Bytes prefix) {
    return new Usage.Part(prefix, Math.round(keys), Math.round(current), Math.round(history));
  }
}
