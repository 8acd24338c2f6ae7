package io.replistore.core.internal.recipes.stm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Compare;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.stm.Isolation;
import io.replistore.api.stm.Stm;
import io.replistore.api.stm.StmAction;
import io.replistore.api.stm.StmCommit;
import io.replistore.api.stm.StmFunction;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Transaction functions with namespaces, key spaces and guards, on any store. */
public abstract class StmScopeContract extends StmFixture {
  @Test
  void namespace_transaction_staysInside() {
    Stm team = on(store.namespace("/team/"));
    put("a", "outside");

    team.run(tx -> tx.put("a", tx.get("a").orElse("none") + "!"));

    assertThat(value("/team/a")).isEqualTo("none!");
    assertThat(value("a")).isEqualTo("outside");
  }

  @Test
  void readOnly_reads_butDoesNotWrite() {
    put("/a", "1");
    Stm reader = on(store.readOnly());

    assertThat(reader.call(tx -> tx.get("/a").orElseThrow()).value()).isEqualTo("1");
    assertThatThrownBy(() -> reader.run(tx -> tx.put("/a", "2")))
        .isInstanceOf(NotPermittedException.class);
    assertThat(value("/a")).isEqualTo("1");
  }

  @Test
  void keySpace_insideTheScope_meansItsOwnKeys_S5_19() {
    ReplicatedStore tenants = store.namespace("/t/");
    KeySpace<String, String> ofA = space(tenants.namespace("a/"), "s/");
    KeySpace<String, String> ofB = space(store, "/t/b/s/");
    ofA.put("1", "data");

    on(tenants)
        .run(tx -> {
          tx.put(ofB, "1", tx.get(ofA, "1").orElseThrow());
          tx.delete(ofA, "1");
          assertThat(tx.getAll(space(store, "/t/"), List.of("a/s/1", "b/s/1")))
              .containsOnlyKeys("b/s/1");
        });

    assertThat(store.kv().range(KeyRange.prefix("/t/")).keyValues())
        .extracting(KeyValue::keyUtf8, KeyValue::valueUtf8)
        .containsExactly(tuple("/t/b/s/1", "data"));
  }

  @Test
  void keySpace_ofAnotherTenantOrATemplate_isRejectedWithTheRemedy_S5_19() {
    ReplicatedStore a = store.namespace("/t/a/");
    space(a, "s/").put("1", "of a");

    for (var outside : List.of(space(store.namespace("/t/b/"), "s/"), space(store, "s/"))) {
      List<StmAction<RuntimeException>> uses =
          List.of(
              tx -> tx.get(outside, "1"),
              tx -> tx.getAll(outside, List.of("1")),
              tx -> tx.put(outside, "1", "x"),
              tx -> tx.delete(outside, "1"));
      for (var use : uses) {
        assertThatThrownBy(() -> on(a).run(use))
            .isInstanceOf(InvalidArgumentException.class)
            .hasMessageContainingAll("/t/a/", "call keySpace(...) on that namespace");
      }
    }
    assertThat(on(a).call(tx -> tx.get(space(a, "s/"), "1")).value()).contains("of a");
  }

  @Test
  void keySpace_ofAnotherStore_isRejected_S5_19() {
    try (ReplicatedStore other = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      assertThatThrownBy(() -> stm.run(tx -> tx.put(space(other, "/s/"), "1", "x")))
          .isInstanceOf(InvalidArgumentException.class)
          .hasMessageContaining("another store");
    }
  }

  @Test
  void keySpace_ofAReadOnlyView_canOnlyBeRead_S5_19() {
    put("/t/s/1", "old");

    for (ReplicatedStore view :
        List.of(store.readOnly().namespace("/t/"), store.namespace("/t/").readOnly())) {
      KeySpace<String, String> space = space(view, "s/");
      stm.run(tx -> tx.put("/copy", tx.get(space, "1").orElseThrow()));
      assertThatThrownBy(() -> stm.run(tx -> tx.put(space, "1", "new")))
          .isInstanceOf(NotPermittedException.class);
      assertThatThrownBy(() -> stm.run(tx -> tx.delete(space, "1")))
          .isInstanceOf(NotPermittedException.class);
      assertThatThrownBy(() -> space.update("1", _ -> "new"))
          .isInstanceOf(NotPermittedException.class);
    }
    assertThat(value("/t/s/1")).isEqualTo("old");
    assertThat(value("/copy")).isEqualTo("old");
  }

  /** Frameworks inject such proxies, for example for a lazy bean. */
  @Test
  @SuppressWarnings("unchecked")
  void keySpace_behindAProxy_isTranslated() {
    KeySpace<String, String> target = space(store.namespace("/t/"), "s/");
    KeySpace<String, String> proxy =
        Proxies.of(KeySpace.class, target, (method, args) -> Proxies.call(target, method, args));

    stm.run(tx -> tx.put(proxy, "1", "x"));

    assertThat(value("/t/s/1")).isEqualTo("x");
  }

  @ParameterizedTest
  @EnumSource
  void when_guardIsLost_throwsWithoutARetry_S5_20(Isolation isolation) {
    put("/owner", "me");
    List<String> runs = new ArrayList<>();
    StmAction<RuntimeException> action =
        tx -> {
          tx.when(Compare.value("/owner").isEqualTo("me"));
          runs.add(tx.get("/a").orElse("none"));
          put("/a", "theirs");
          put("/owner", "another");
          tx.put("/a", "mine");
        };

    assertThatThrownBy(() -> stm.run(o -> o.isolation(isolation), action))
        .isInstanceOf(GuardFailedException.class);

    assertThat(runs).containsExactly("none");
    assertThat(value("/a")).isEqualTo("theirs");
  }

  @Test
  void when_guardOfALockOutsideTheNamespace_holdsUntilItIsReleased() {
    HeldLock held = store.coordination().lock("l").tryLock().orElseThrow();
    Compare guard = held.guard();
    Stm tenant = on(store.namespace("/t/"));
    StmAction<RuntimeException> append =
        tx -> {
          tx.when(guard);
          tx.put("a", tx.get("a").orElse("") + "x");
        };

    tenant.run(append);
    held.close();

    assertThatThrownBy(() -> tenant.run(append)).isInstanceOf(GuardFailedException.class);
    assertThat(value("/t/a")).isEqualTo("x");
  }

  @Test
  void when_functionOnlyReads_checksTheGuard_S5_20() {
    StmFunction<Boolean, RuntimeException> read =
        tx -> {
          tx.when(Compare.exists("/owner"));
          return tx.get("/a").isEmpty();
        };

    assertThatThrownBy(() -> stm.call(read)).isInstanceOf(GuardFailedException.class);
    put("/owner", "me");
    assertThat(on(store.readOnly()).call(read).value()).isTrue();
  }

  @Test
  void when_guardHoldsWithAsManyKeysAsAllowed_retriesAConflict_S5_20() {
    KeySpace<String, String> space = space(store, "/s/");
    List<String> keys = IntStream.range(0, 127).mapToObj(Integer::toString).toList();
    Runnable others = once(() -> space.put("5", "theirs"));

    StmCommit done =
        stm.run(tx -> {
          tx.when(Compare.notExists("/stop"));
          Map<String, String> seen = tx.getAll(space, keys);
          others.run();
          keys.forEach(key -> tx.put(space, key, seen.getOrDefault(key, "") + "!"));
          assertThatThrownBy(() -> tx.get("/more")).isInstanceOf(LimitExceededException.class);
        });

    assertThat(done.attempts()).isEqualTo(2);
    assertThat(value("/s/5")).isEqualTo("theirs!");
    assertThat(space.get("5").orElseThrow().modRevision()).isEqualTo(done.revision());
  }

  @Test
  void typedPutWithATtl_thenUpdate_keepsTheLease() {
    KeySpace<String, String> space = space(store.namespace("/t/"), "s/");
    stm.run(tx -> {
      tx.when(Compare.notExists("/stop"));
      tx.put(space, "a", "1", o -> o.ttl(LEASE_TTL));
    });
    LeaseId lease = space.get("a").orElseThrow().lease();

    assertThat(space.update("a", value -> value.orElseThrow() + "2")).isEqualTo("12");

    assertThat(lease.isNone()).isFalse();
    assertThat(space.get("a").orElseThrow().lease()).isEqualTo(lease);
  }

  @Test
  void update_missingKeyOrConcurrentWrite_appliesTheFunctionToTheCurrentValue() {
    KeySpace<String, String> space = space(store, "/s/");
    Runnable others = once(() -> space.put("a", "theirs"));

    assertThat(space.update("a", value -> value.orElse("new"))).isEqualTo("new");
    space.update(
        "a",
        value -> {
          others.run();
          return value.orElseThrow() + "!";
        });

    assertThat(value("/s/a")).isEqualTo("theirs!");
  }
}
