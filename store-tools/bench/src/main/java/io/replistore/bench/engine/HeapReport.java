package io.replistore.bench.engine;

import io.replistore.api.ReplicatedStore;
import java.lang.management.ManagementFactory;

/**
 * Prints heap usage at increasing key counts. It should be bounded by the cache size, and not grow
 * with the number of keys.
 */
public final class HeapReport {
  private static final int[] STEPS = {1_000, 10_000, 100_000, 1_000_000};

  private HeapReport() {}

  public static void main(String[] args) {
    try (ScratchDirectory directory = new ScratchDirectory();
        ReplicatedStore store = Stores.open(directory)) {
      System.out.println("|      keys | heap, MiB |");
      System.out.println("|----------:|----------:|");
      int key = 0;
      for (int step : STEPS) {
        for (; key < step; key++) {
          store.kv().put(Dataset.key(key), Dataset.value(key));
        }
        System.out.printf("| %,9d | %9.1f |%n", step, usedHeapMiB());
      }
    }
  }

  private static double usedHeapMiB() {
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1048576.0;
  }
}
