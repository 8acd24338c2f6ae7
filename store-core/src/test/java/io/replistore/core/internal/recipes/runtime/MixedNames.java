package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.ReplicatedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Key names as a mix of writers creates them: fast and slow ones, and those of older versions. */
public final class MixedNames {
  private final ReplicatedStore store;
  private final Random random;
  private final int unstampedPercent;
  private final List<String> stamps = new ArrayList<>();

  public MixedNames(ReplicatedStore store, Random random, int unstampedPercent) {
    this.store = store;
    this.random = random;
    this.unstampedPercent = unstampedPercent;
  }

  public String next() {
    stamps.add(RevisionStamps.next(store.status().revision().value()));
    String unique = "%016x-%016x".formatted(random.nextLong(), stamps.size());
    if (random.nextInt(100) < unstampedPercent) {
      return unique;
    }
    int lag = random.nextInt(random.nextInt(10) == 0 ? stamps.size() : Math.min(8, stamps.size()));
    return stamps.get(stamps.size() - 1 - lag) + unique;
  }
}
