package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigView;
import java.time.Duration;

/** The limits that all instances share. */
record Limits(int rate, Duration maxWait) {
  Limits {
    if (rate < 1) {
      throw new IllegalArgumentException("rate must be at least 1");
    }
  }

  static ConfigView<Limits> open(ReplicatedStore store) {
    return store.coordination().config("/config/", Limits::read);
  }

  private static Limits read(ConfigValues values) {
    int rate = values.integer("rate", 100); // the key /config/rate; 100 is the default
    return new Limits(rate, values.duration("max-wait", Duration.ofSeconds(10)));
  }
}
