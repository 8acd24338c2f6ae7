package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.core.internal.recipes.runtime.RecipeStore;
import java.util.BitSet;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The name under which a {@link JobHost} joins elections: normally the member name. Further hosts
 * that share the store, as in tests, get {@code NAME#2} and so on, so that each can distinguish the
 * others' leadership from its own.
 */
final class CandidateName {
  /** The numbers in use for each store. Guards itself, its values and {@link #released}. */
  private static final Map<Object, BitSet> IN_USE = new WeakHashMap<>();

  private final RecipeStore store;
  private final BitSet numbers;
  private final int number;
  private boolean released;

  CandidateName(JobSite site) {
    this.store = site.store();
    synchronized (IN_USE) {
      numbers = IN_USE.computeIfAbsent(site.identity(), key -> new BitSet());
      number = numbers.nextClearBit(1);
      numbers.set(number);
    }
  }

  String value() {
    return store.cluster().self().name() + (number == 1 ? "" : "#" + number);
  }

  /** Makes the name available to a later context. Idempotent. */
  void release() {
    synchronized (IN_USE) {
      if (!released) {
        released = true;
        numbers.clear(number);
      }
    }
  }
}
