package io.replistore.core.internal.engine.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.core.internal.store.mvcc.ObservedCompaction;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** No request waits for the removal of old versions, however many there are. */
class LongCompactionTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final CountDownLatch begun = new CountDownLatch(1);
  private final CompletableFuture<Void> resume = new CompletableFuture<>();

  @Test
  void view_whileACompactionStalls_becomesReady() throws Exception {
    OrderedStorage storage =
        ObservedCompaction.in(
            new InMemoryStorage(),
            () -> {
              begun.countDown();
              resume.join();
            });
    ReplicatedStore store = LocalStore.open(storage, StoreLimits.DEFAULT, Optional.empty());
    try {
      store.kv().put("a", "1");
      store.kv().compact(store.kv().put("a", "2").revision());
      begun.await();

      assertThat(store.watch().view(KeyRange.all()).ready()).succeedsWithin(TIMEOUT);
    } finally {
      resume.complete(null);
      store.close();
    }
  }
}
