package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** In-memory queues on a manual clock. */
abstract class QueueFixture {
  static final Duration PATIENCE = Duration.ofSeconds(60);
  static final Duration TIMEOUT = Duration.ofHours(1);
  static final Duration TTL = SessionOptions.DEFAULT.ttl();

  final ManualTicker clock = new ManualTicker();
  final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  final SharedQueue queue = store.coordination().queue("q");
  final QueueConsumer consumer = queue.consumer();

  @AfterEach
  void close() {
    store.close();
  }

  /** How many keys the queue has. */
  final long keys() {
    return store.kv().range(KeyRange.prefix("/coordination/queue/q/")).count();
  }

  /** Starts a take on another thread, and waits until it blocks or has an item. */
  static Taking taking(QueueConsumer from) {
    Taking taking = new Taking(from);
    taking.waiter.awaitWaiting();
    return taking;
  }

  /** A consumer that waits for an item. */
  static final class Taking {
    final Attempt<Boolean> waiter;
    private volatile @Nullable Claim claim;

    Taking(QueueConsumer from) {
      waiter =
          Attempt.of(() -> {
            claim = from.take(TIMEOUT).orElse(null);
            return claim != null;
          });
    }

    CompletableFuture<Boolean> result() {
      return waiter.result();
    }

    /** Waits for its result. */
    Claim claim() {
      assertThat(result()).succeedsWithin(PATIENCE).isEqualTo(true);
      return Objects.requireNonNull(claim);
    }
  }
}
