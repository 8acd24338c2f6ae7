package io.replistore.core.internal.recipes.stm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.ConflictException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.testing.TestStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StoreStmTest {
  private static StmScope scopeOf(ReplicatedStore store) {
    return ((StmScope.Provider) store.coordination()).stmScope();
  }

  @Test
  void getAll_hundredKeys_takeOneRequest() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      List<String> calls = new ArrayList<>();
      ReplicatedStore counted =
          Proxies.of(
              ReplicatedStore.class,
              store,
              (method, arguments) -> {
                calls.add(method.getName());
                return Proxies.call(store, method, arguments);
              });
      StmScope scope = scopeOf(store);
      StoreStm stm = new StoreStm(new StmScope(counted, scope.origin(), _ -> {}), 128);
      KeySpace<Long, Long> space =
          store.coordination().keySpace("/n/", Codec.int64(), Codec.int64());
      List<Long> keys = LongStream.range(0, 100).boxed().toList();
      keys.forEach(key -> space.put(key, key));

      stm.run(tx -> {
        assertThat(tx.getAll(space, keys).values()).containsExactlyElementsOf(keys);
        assertThat(tx.getAll(space, keys)).hasSize(100);
        assertThat(tx.get(space, 7L)).contains(7L);
      });

      assertThat(calls).containsExactly("txn");
    }
  }

  @Test
  void keySpace_ofAnotherMemberOfTheCluster_isTranslated() {
    try (TestStore test = TestStore.open()) {
      ReplicatedStore tenant = test.instance("b").store().namespace("/t/");
      KeySpace<String, String> space =
          tenant.coordination().keySpace("s/", Codec.utf8(), Codec.utf8());

      test.store().coordination().stm().run(tx -> tx.put(space, "1", "x"));

      assertThat(tenant.kv().get("s/1").utf8()).isEqualTo("x");
    }
  }

  @Test
  void conflicts_pauseBetweenAttemptsAndNotAfterTheLast() {
    List<Long> pauses = new ArrayList<>();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      StoreStm stm = new StoreStm(scopeOf(store), 128, pauses::add);

      assertThatThrownBy(() ->
              stm.run(
                  o -> o.attemptsMax(12),
                  tx -> {
                    tx.put("/b", tx.get("/a").orElse(""));
                    store.kv().put("/a", "x");
                  }))
          .isInstanceOf(ConflictException.class);
    }
    assertThat(pauses).hasSize(3);
  }

  /** After a backoff, an attempt must not reuse values read before it. */
  @Test
  void othersChangeTheKeyInEachPause_doesNotStarve() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      List<Long> pauses = new ArrayList<>();
      StoreStm stm =
          new StoreStm(
              scopeOf(store),
              128,
              nanos -> {
                pauses.add(nanos);
                store.kv().put("/a", "pause " + pauses.size());
              });

      stm.run(tx -> {
        tx.put("/b", tx.get("/a").orElse(""));
        if (pauses.isEmpty()) {
          store.kv().put("/a", "x");
        }
      });

      assertThat(pauses).hasSize(1);
      assertThat(store.kv().get("/b").utf8()).isEqualTo("pause 1");
    }
  }
}
