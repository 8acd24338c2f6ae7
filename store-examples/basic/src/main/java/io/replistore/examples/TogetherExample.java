package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Synchronizes an import in three parts with a latch and barriers. */
public final class TogetherExample {
  private static final int WORKERS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private TogetherExample() {}

  /** Prints the progress of the import. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      SharedBarrier migration = store.coordination().barrier("migration");
      SharedLatch loaded = store.coordination().latch("loaded");
      migration.hold();
      loaded.trySetCount(WORKERS);
      List<CompletableFuture<Void>> workers =
          IntStream.range(0, WORKERS)
              .mapToObj(part -> CompletableFuture.runAsync(() -> work(store, part)))
              .toList();

      store.kv().put("/schema", "2");
      System.out.println("before the release, left: " + loaded.count().orElseThrow());
      migration.release();
      System.out.println("all are loaded: " + loaded.await(TIMEOUT));
      workers.forEach(CompletableFuture::join);
      System.out.println("left: " + loaded.count().orElseThrow());
    }
  }

  private static void work(ReplicatedStore store, int part) {
    store.coordination().barrier("migration").await(TIMEOUT);
    // Each worker is one participant: all start together and finish together.
    DoubleBarrier together = store.coordination().doubleBarrier("import", WORKERS);
    if (together.enter(TIMEOUT)) {
      store.kv().put("/parts/" + part, "loaded");
      store.coordination().latch("loaded").countDown();
      together.leave(TIMEOUT);
    }
  }
}
