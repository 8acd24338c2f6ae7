package io.replistore.core.internal.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Leader;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.election.RecordingCandidate;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Recipes in namespaces, in read-only views, and when the store closes. */
class RecipeScopesTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final RecordingCandidate candidate = new RecordingCandidate();

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void namespaces_haveSeparateLocksOnOneSession() {
    ReplicatedStore a = store.namespace("/a/");
    ReplicatedStore b = store.namespace("/b/");
    HeldLock inA = a.coordination().lock("l").lock(LONG);
    HeldLock inB = b.coordination().lock("l").lock(LONG);
    HeldLock inAll = store.coordination().lock("l").lock(LONG);

    assertThat(inA.isHeld() && inB.isHeld() && inAll.isHeld()).isTrue();
    assertThat(store.leases().list().leases()).hasSize(1);
    assertThat(store.namespace("/a/").coordination().lock("l").tryLock()).isEmpty();
    assertThat(a.txn().when(inA.guard()).then(Op.put("x", "1")).commit().succeeded()).isTrue();
    assertThat(store.kv().get("/a/x").utf8()).isEqualTo("1");
    inA.close();
    assertThat(a.txn().when(inA.guard()).then(Op.put("x", "2")).commit().succeeded()).isFalse();
    assertThat(a.coordination().lock("l").tryLock()).isPresent();
  }

  @Test
  void readOnly_rejectsWritesAndAllowsReads() {
    Candidacy leading = store.coordination().election("e").join("a", candidate);
    int leases = store.leases().list().leases().size();
    Coordination view = store.readOnly().coordination();

    assertRejected("lock", () -> view.lock("l").lock(LONG));
    assertRejected("tryLock", () -> view.lock("l").tryLock());
    assertRejected("lock", () -> view.readWriteLock("l").writeLock().lock(LONG));
    assertRejected("acquire", () -> view.semaphore("s", 1).acquire(LONG));
    assertRejected("tryAcquire", () -> view.semaphore("s", 1).tryAcquire());
    assertRejected("join", () -> view.election("e").join("b", candidate));
    List<Optional<Leader>> reported = new ArrayList<>();
    view.election("e").observe(reported::add);

    assertThat(view.election("e").leader()).isPresent();
    assertThat(reported).containsExactly(view.election("e").leader());
    assertThat(store.leases().list().leases()).hasSize(leases);
    leading.close();
    assertThat(reported).hasSize(2);
  }

  private static void assertRejected(String operation, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            NotPermittedException.class, e -> assertThat(e.operation()).isEqualTo(operation));
  }

  @Test
  void readOnlyView_doesNotOpenTheDefaultSession() {
    assertRejected("lock", () -> store.readOnly().coordination().lock("l").lock(LONG));

    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void storeClosed_notifiesWaitersAndHolders() {
    HeldLock held = store.coordination().lock("l").lock(LONG);
    List<String> losses = new ArrayList<>();
    held.onLost(reason -> losses.add(reason.name()));
    Attempt<HeldLock> waiter = Attempt.of(() -> store.coordination().lock("l").lock(LONG));
    RecipeContract.eventually(
        () -> store.kv().range(KeyRange.all(), o -> o.countOnly()).count() == 2);
    Candidacy candidacy = store.coordination().election("e").join("a", candidate);

    store.close();

    assertThat(waiter.failure()).isInstanceOf(StoreClosedException.class);
    assertThat(losses).containsExactly("STORE_CLOSED");
    assertThat(held.isHeld()).isFalse();
    assertThat(candidate.calls()).containsExactly("elected", "revoked STORE_CLOSED");
    held.close();
    candidacy.close();
    assertThat(candidate.calls()).hasSize(2);
    assertThatThrownBy(() -> store.coordination().lock("l").tryLock())
        .isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> store.coordination().election("e").join("a", candidate))
        .isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> store.coordination().election("e").observe(leader -> {}))
        .isInstanceOf(StoreClosedException.class);
  }
}
