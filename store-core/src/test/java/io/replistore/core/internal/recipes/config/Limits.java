package io.replistore.core.internal.recipes.config;

import io.replistore.api.config.ConfigValues;

/** A configuration for tests: the rate must be positive and not above the ceiling. */
record Limits(int rate, int ceiling, String mode) {
  Limits {
    if (rate < 1 || rate > ceiling) {
      throw new IllegalArgumentException("rate must be 1 to " + ceiling);
    }
  }

  static Limits read(ConfigValues values) {
    return new Limits(
        values.integer("rate", 100), values.integer("ceiling", 1_000), values.text("mode", "fast"));
  }
}
