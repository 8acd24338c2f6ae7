package io.replistore.core.internal.frontend.scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.InMemoryStore;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guards and operations that recipes supply, in other scopes and other stores. */
class BoundPartsTest {
  @AutoClose private final ReplicatedStore store = InMemoryStore.create();
  private final ReplicatedStore tenant = store.namespace("/a/");
  private final List<ReplicatedStore> scopes =
      List.of(store, tenant, tenant.namespace("b/"), store.namespace("/z/"));

  private static boolean holds(ReplicatedStore scope, Compare guard) {
    return scope.txn().when(guard).commit().succeeded();
  }

  private static HeldLock lock(ReplicatedStore scope) {
    return scope.coordination().lock("l").tryLock().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "leadership", "claim", "job", "partition"})
  void guard_holdsInEveryScopeUntilItIsLost_S5_18(String kind) throws Exception {
    for (ReplicatedStore origin : List.of(store, tenant)) {
      CompletableFuture<Fenced> held = new CompletableFuture<>();
      CountDownLatch checked = new CountDownLatch(1);
      try (Session session = origin.coordination().openSession()) {
        try {
          acquire(kind, session, held, checked);
          Compare guard = held.get(1, TimeUnit.MINUTES).guard();
          assertThat(scopes).allMatch(s -> holds(s, guard) && holds(s.readOnly(), guard));

          store
              .leases()
              .revoke(origin.kv().get(guard.range().start()).find().orElseThrow().lease());

          assertThat(scopes).noneMatch(scope -> holds(scope, guard));
        } finally {
          checked.countDown();
        }
      }
    }
  }

  private static void acquire(
      String kind, Session session, CompletableFuture<Fenced> held, CountDownLatch checked) {
    switch (kind) {
      case "lock" -> held.complete(session.lock("l").tryLock().orElseThrow());
      case "leadership" ->
          session
              .election("e")
              .worker(won -> {
                held.complete(won);
                checked.await();
              });
      case "claim" -> {
        session.queue("q").add("item");
        held.complete(session.queue("q").consumer().poll().orElseThrow());
      }
      case "job" ->
          session.schedule(
              "j",
              Schedule.every(Duration.ofMillis(10)),
              run -> {
                held.complete(run);
                checked.await();
              });
      default ->
          session
              .partitions("p", 1)
              .join(
                  "",
                  new PartitionListener() {
                    @Override
                    public void onAssigned(HeldPartition partition) {
                      held.complete(partition);
                    }

                    @Override
                    public CompletionStage<?> onRevoked(HeldPartition partition) {
                      return CompletableFuture.completedFuture(null);
                    }

                    @Override
                    public void onLost(HeldPartition partition, LossReason reason) {}
                  });
    }
  }

  @Test
  void queueOperations_reachTheirQueueFromEveryScope_S5_18() {
    for (ReplicatedStore origin : scopes) {
      SharedQueue queue = origin.coordination().queue("q", o -> o.sizeMax(10));
      for (ReplicatedStore scope : scopes) {
        scope.kv().put("k", "old");
        QueueAddition addition = queue.addition("item");
        Op add = Op.nested(TxnRequest.when(addition.guard()).then(addition.operations()));
        scope.async().txn(TxnRequest.when().then(add)).join();
        Claim claim = queue.consumer().poll().orElseThrow();

        TxnResult result =
            scope
                .txn()
                .when(claim.guard())
                .then(claim.completion())
                .then(Op.put("k", "new", PutOptions::withPrevious))
                .commit();

        assertThat(queue.size()).isZero();
        assertThat(result.results().subList(0, 3)).hasOnlyElementsOfType(DeleteResult.class);
        assertThat(((PutResult) result.results().get(3)).previous().key()).hasToString("k");
      }
    }
  }

  @Test
  void queueOperations_countAsOneEach_andAreWrites() {
    List<Op> add = store.coordination().queue("q").addition("item").operations();
    List<Op> reads = Collections.nCopies(StoreLimits.DEFAULT.txnOpsMax() - add.size(), Op.get("k"));

    assertThatThrownBy(() -> tenant.readOnly().txn().then(add).commit())
        .isInstanceOf(NotPermittedException.class);
    assertThat(tenant.txn().then(add).then(reads).commit().succeeded()).isTrue();
  }

  @Test
  void duplicateKeyOutsideTheNamespace_isReportedWhole() {
    List<Op> add = store.coordination().queue("q").addition("item").operations();

    assertThatThrownBy(() -> tenant.txn().then(add).then(add).commit())
        .isInstanceOf(DuplicateKeyException.class)
        .hasMessageContaining("/coordination/");
  }

  @Test
  void rebuiltParts_stayInTheNamespaceOrAreRejected() {
    record Negated(KeyRange range, Operator operator) implements Compare.Guard {}
    Compare guard = lock(store).guard();
    Op put = store.coordination().queue("q").addition("item").operations().getFirst();
    Op altered = Op.nested(((Op.Nested) put).request().then(Op.put("k", "v")));

    assertThat(holds(tenant, Compare.exists(guard.range()))).isFalse();
    assertThatThrownBy(() -> holds(tenant, new Negated(guard.range(), Compare.Operator.NOT_EQUAL)))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> tenant.txn().then(altered).commit())
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void partsOfAnotherStore_areRejected_S5_18() {
    try (TestStore other = TestStore.open()) {
      Coordination recipes = other.store().coordination();
      QueueAddition addition = recipes.queue("q").addition("item");

      assertThatThrownBy(() -> tenant.txn().when(addition.guard()).commit())
          .isInstanceOf(InvalidArgumentException.class)
          .hasMessageContaining("guard belongs to another store");
      assertThatThrownBy(() -> store.txn().orElse(addition.operations()).commit())
          .hasMessageContaining("operation belongs to another store");
      assertThat(holds(other.instance("b").store(), lock(other.store()).guard())).isTrue();
    }
  }
}
