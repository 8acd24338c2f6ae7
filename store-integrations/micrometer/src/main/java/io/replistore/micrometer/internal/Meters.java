package io.replistore.micrometer.internal;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

/** Removes stale meters from a registry. */
public final class Meters {
  private Meters() {}

  /**
   * Removes the meter with exactly this name and these tags. Otherwise the registry would keep it
   * instead of its replacement, and report the last values of a closed store forever.
   */
  public static void remove(MeterRegistry registry, String name, Tags tags) {
    registry.removeByPreFilterId(new Meter.Id(name, tags, null, null, Meter.Type.OTHER));
  }
}
