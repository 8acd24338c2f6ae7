package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.CapturedOutput;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NamedPorts;
import io.replistore.examples.guide.AdminGuide;
import io.replistore.examples.guide.AsyncGuide;
import io.replistore.examples.guide.ClusterOfThree;
import io.replistore.examples.guide.ConfigCache;
import io.replistore.examples.guide.DataModelGuide;
import io.replistore.examples.guide.ErrorsGuide;
import io.replistore.examples.guide.KeyValueGuide;
import io.replistore.examples.guide.LeasesGuide;
import io.replistore.examples.guide.RecipesGuide;
import io.replistore.examples.guide.TransactionsGuide;
import io.replistore.examples.guide.WatchesGuide;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippets of the README and docs/guide, and checks the output their comments state. */
class GuideTest {
  @Test
  void admin_releasesTheLockAndFencesItsHolder() {
    try (ReplicatedStore store = InMemoryStore.create();
        HeldLock held = store.coordination().lock("invoices").tryLock().orElseThrow()) {
      assertThat(AdminGuide.releaseInvoices(store)).isTrue();
      assertThat(store.txn().when(held.guard()).commit().succeeded()).isFalse();
    }
  }

  @Test
  void admin_changesTheConfiguration() {
    try (ReplicatedStore store = InMemoryStore.create();
        ConfigView<Integer> rate =
            store.coordination().config("/config/", values -> values.integer("rate", 100))) {
      rate.await(AdminGuide.lowerRate(store)).join();
      assertThat(rate.value()).isEqualTo(50);
    }
  }

  @Test
  void clusterOfThree_readsOnEveryMember(@TempDir Path directory) {
    String[] args = {directory.toString()};
    try (DatagramSocket ports = NamedPorts.take(7400)) {
      assertThat(CapturedOutput.ofMain(_ -> ClusterOfThree.main(args)))
          .containsExactly("100", "100");
    }
  }

  @Test
  void dataModel_readsTheHistory() {
    assertThat(CapturedOutput.ofMain(DataModelGuide::main)).containsExactly("green", "2", "4", "2");
  }

  @Test
  void keyValue_printsWhatTheCommentsState() {
    assertThat(String.join(" ", CapturedOutput.ofMain(KeyValueGuide::main)))
        .isEqualTo("100 false /users/ann /users/bob true 3 2 /users/eve 1 2 admin 200 7 7");
  }

  @Test
  void transactions_takeTheExpectedBranches() {
    assertThat(CapturedOutput.ofMain(TransactionsGuide::main))
        .containsExactly("already owned by ann", "1");
  }

  @Test
  void compareAndSwapLoop_concurrentClients_loseNoIncrement() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      IntStream.range(0, 200).parallel().forEach(i -> TransactionsGuide.increment(store, "/n"));

      assertThat(store.kv().get("/n").utf8()).isEqualTo("200");
    }
  }

  @Test
  void watches_deliverEveryChange() {
    assertThat(CapturedOutput.ofMain(WatchesGuide::main))
        .containsExactly(
            "PUT /config/rate 2", "DELETE /config/rate 3", "/config/mode", "/config/limit", "200");
  }

  @Test
  void configCache_historyAvailable_replaysIt() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      Revision next = store.kv().put("/config/old", "1").revision().next();
      store.kv().delete("/config/old");
      store.kv().put("/config/rate", "100");

      ConfigCache cache = ConfigCache.resume(store, Map.of("/config/old", "1"), next);

      await().until(cache::values, Map.of("/config/rate", "100")::equals);
    }
  }

  @Test
  void configCache_historyCompacted_reloadsAndKeepsWatching() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      Revision next = store.kv().put("/config/old", "1").revision().next();
      store.kv().delete("/config/old");
      store.kv().compact(store.kv().put("/config/rate", "100").revision());

      ConfigCache cache = ConfigCache.resume(store, Map.of("/config/old", "1"), next);
      await().until(cache::values, Map.of("/config/rate", "100")::equals);

      store.kv().put("/config/rate", "200");
      await().until(cache::values, Map.of("/config/rate", "200")::equals);
    }
  }

  @Test
  void leases_expireUnlessRenewed() {
    assertThat(CapturedOutput.ofMain(LeasesGuide::main))
        .containsExactly(
            "false",
            "true",
            "PT10S",
            "false",
            "true",
            "session ended: CLOSED",
            "exporting file 0",
            "exporting file 1",
            "exporting file 2");
  }

  @Test
  void errors_repeatedPayment_isAppliedOnce() {
    List<String> output =
        CapturedOutput.ofMain(args -> {
          try {
            ErrorsGuide.main(args);
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        });

    assertThat(output).containsExactly("true", "false");
  }

  @Test
  void retry_repeatsTransientFailuresOnly() {
    AtomicInteger attempts = new AtomicInteger();
    Supplier<String> request =
        () -> {
          throw switch (attempts.incrementAndGet()) {
            case 1, 2 -> new UnavailableException("no leader");
            default -> new EmptyKeyException();
          };
        };

    assertThatThrownBy(() -> ErrorsGuide.retry(5, request)).isInstanceOf(EmptyKeyException.class);
    assertThat(attempts).hasValue(3);
  }

  @Test
  void async_completesEveryFuture() {
    assertThat(CapturedOutput.ofMain(AsyncGuide::main)).containsExactly("100", "500");
  }

  @Test
  void recipes_printWhatTheCommentsState() {
    assertThat(CapturedOutput.ofMain(RecipesGuide::main))
        .containsExactly("true", "1 1", "10.0.0.1:8080");
  }
}
