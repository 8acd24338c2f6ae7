package io.replistore.core.testing;

import static java.time.Duration.ofSeconds;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.registry.ServiceInstance;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** A blocking call of each recipe that needs the leader. */
final class RecipeCalls {
  private RecipeCalls() {}

  static Stream<Named<Consumer<ReplicatedStore>>> all() {
    return Stream.of(
        of("openSession", c -> c.openSession()),
        of("tryLock", c -> c.lock("try").tryLock()),
        of("lock", c -> c.lock("wait").lock(ofSeconds(9))),
        of("readLock", c -> c.readWriteLock("rw").readLock().lock(ofSeconds(9))),
        of("semaphore", c -> c.semaphore("s", 2).tryAcquire()),
        of("leader", c -> c.election("e").leader()),
        of("queue add", c -> c.queue("q").add("x")),
        of("queue poll", c -> c.queue("q").consumer().poll()),
        of("counter", c -> c.counter("c").addAndGet(1)),
        of("sequence", c -> c.sequence("s").next()),
        of("barrier", c -> c.barrier("b").hold()),
        of("publish", c -> c.topic("t", Codec.utf8()).publish("x")),
        of("ephemeralKey", c -> c.ephemeralKey("/live/a", "up")),
        of("register", c -> c.registry("r").register(ServiceInstance.of("orders", "host:1"))));
  }

  static Candidacy join(ReplicatedStore store) {
    return store
        .coordination()
        .election("e")
        .join(
            store.cluster().self().name(),
            new CandidateListener() {
              @Override
              public void onElected(Leadership leadership) {}

              @Override
              public void onRevoked(LossReason reason) {}
            });
  }

  private static Named<Consumer<ReplicatedStore>> of(String name, Consumer<Coordination> call) {
    return Named.of(name, store -> call.accept(store.coordination()));
  }
}
