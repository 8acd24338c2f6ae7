package io.replistore.simulator.fidelity;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.view.LiveView;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * Calls from several threads of each instance, whose results together are the same in any order.
 */
final class Burst {
  private static final int THREADS = 4;
  private static final int ROUNDS = 3;

  private final Queue<String> results = new ConcurrentLinkedQueue<>();

  private Burst() {}

  static String run(Deployment deployment) {
    Burst burst = new Burst();
    List<CompletableFuture<Void>> instances =
        Script.INSTANCES.stream()
            .map(name -> {
              ReplicatedStore store = deployment.store(name);
              return deployment.call(name, () -> burst.start(store, name));
            })
            .toList();
    instances.forEach(CompletableFuture::join);
    return burst.results.stream().sorted().toList().toString();
  }

  private CompletableFuture<Void> start(ReplicatedStore store, String instance) {
    LiveView view = store.watch().view(KeyRange.prefix("/burst/"));
    return CompletableFuture.allOf(
            IntStream.range(0, THREADS)
                .mapToObj(thread ->
                    CompletableFuture.runAsync(
                        () -> work(store, view, "/burst/" + instance + thread),
                        task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new))
        .thenRun(view::close);
  }

  private void work(ReplicatedStore store, LiveView view, String key) {
    Coordination recipes = store.coordination();
    CompletableFuture<Boolean> locked = new CompletableFuture<>();
    try (var _ =
        store
            .watch()
            .key(
                key,
                signal -> signal.events().forEach(_ -> locked.complete(isFree(recipes, key))))) {
      Revision written = store.kv().put(key, "").revision();
      results.add("view " + view.await(written).join().get(key).isPresent());
      results.add("listener " + locked.join());
    }
    for (int round = 0; round < ROUNDS; round++) {
      results.add("counter " + recipes.counter("burst").addAndGet(1).value());
      results.add("sequence " + recipes.sequence("burst").reserve(1).first());
      try (var _ = recipes.lock("burst").lock(Duration.ofSeconds(30))) {
        results.add("lock " + store.kv().get("/burst/locked").find().map(entry -> entry.version()));
        store.kv().put("/burst/locked", "");
      }
    }
  }

  private static boolean isFree(Coordination recipes, String name) {
    try (var session = recipes.openSession()) {
      return session.lock(name).tryLock().isPresent();
    }
  }
}
