package io.replistore.examples.guide;

import io.replistore.api.AsyncStore;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.CounterValue;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.PutResult;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The snippets of docs/guide/async.md. */
public final class AsyncGuide {
  private AsyncGuide() {}

  /** Runs the snippets in the order of the page. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      chain(store);
      pipeline(store);
      recipes(store);
    }
  }

  static void chain(ReplicatedStore store) {
    AsyncStore async = store.async();
    CompletableFuture<GetResult> rate =
        async.kv().put("/config/rate", "100").thenCompose(put -> async.kv().get("/config/rate"));
    System.out.println(rate.join().utf8()); // 100
  }

  static void pipeline(ReplicatedStore store) {
    List<CompletableFuture<PutResult>> batch = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      batch.add(store.async().kv().put("/items/" + i, "new"));
    }
    batch.forEach(CompletableFuture::join); // before submitting the next batch
    System.out.println(store.kv().range(KeyRange.prefix("/items/"), o -> o.countOnly()).count());
  }

  static void recipes(ReplicatedStore store) {
    FencedLock lock = store.coordination().lock("reports");
    SharedCounter runs = store.coordination().counter("runs");
    CompletableFuture<CounterValue> run =
        lock.withLockAsync(Duration.ofSeconds(5), held -> runs.incrementAndGetAsync());
    run.join();
  }
}
