package io.replistore.core.internal.recipes.admin;

import static io.replistore.api.admin.LockKind.LOCK;
import static io.replistore.api.admin.QueueKind.FIFO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.internal.recipes.IdleListener;
import io.replistore.core.internal.recipes.RecipeContract;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The views and repairs of locks, partitions and queues, on any store. */
public abstract class AdminContract extends RecipeContract {
  private Admin admin() {
    return recipes().admin();
  }

  private LockStatus status(LockKind kind, String name) {
    return admin().lock(kind, name).orElseThrow();
  }

  @Test
  void rerun_ofAListedFailure_isRequestedOnce() {
    String id = JobKeys.id(false, "e", "Billing.settle");
    Instant due = Instant.ofEpochSecond(60);
    JobRecord missed =
        JobRecord.first(due)
            .adopted(1, 1, due)
            .withFailures(Failures.NONE.withMissed(List.of(due), "a"));
    store().kv().put(JobKeys.record(RecipeKind.JOB.keys(id), 0), missed.encode());

    assertThat(admin().jobs(o -> o).items().get(0).lastFailure().orElseThrow().due())
        .isEqualTo(due);
    assertThat(admin().rerun(id, due)).isTrue();
    assertThat(admin().rerun(id, due)).isFalse();
  }

  @Test
  void release_passesOneLockToItsWaiter_andFencesItsHolder() {
    try (Session session = recipes().openSession()) {
      HeldLock stuck = session.lock("a/b").lock(LONG);
      HeldLock other = session.lock("other").lock(LONG);
      CompletableFuture<HeldLock> waiter = session.lock("a/b").lockAsync(LONG);
      eventually(() -> status(LOCK, "a/b").waiterCount() == 1);
      LockStatus shown = status(LOCK, "a/b");
      assertThat(shown.holders())
          .extracting("instance", "lease", "token")
          .containsExactly(tuple(store().cluster().self().name(), session.lease(), stuck.token()));

      assertThat(admin().release(LOCK, "a/b", shown.waiters().get(0).token())).isFalse();
      assertThat(admin().release(LOCK, "a/b", other.token())).isFalse();
      assertThat(admin().release(LOCK, "a/b", stuck.token())).isTrue();
      assertThat(admin().release(LOCK, "a/b", stuck.token())).isFalse();

      assertLost(stuck);
      stuck.close();
      assertThat(canWrite(waiter.join())).isTrue();
      assertThat(canWrite(other)).isTrue();
    }
  }

  @Test
  void release_withTheTokenOfAFormerHolder_keepsTheReusedKey() {
    HeldLock former = recipes().lock("a").lock(LONG);
    former.close();
    assertThat(admin().lock(LOCK, "a")).isEmpty();
    try (HeldLock next = recipes().lock("a").lock(LONG)) {
      assertThat(admin().release(LOCK, "a", former.token())).isFalse();
      assertThat(canWrite(next)).isTrue();
    }
  }

  @Test
  void release_ofALeadership_makesTheLeaderTheLastCandidate() {
    try (Session session = recipes().openSession()) {
      session.election("e").join(Bytes.utf8("first"), new IdleListener());
      awaitQueue("election/e", 1);
      Candidacy second = session.election("e").join(Bytes.utf8("second"), new IdleListener());
      awaitQueue("election/e", 2);

      admin()
          .release(LockKind.ELECTION, "e", status(LockKind.ELECTION, "e").holders().get(0).token());

      eventually(() -> second.leadership().isPresent());
      awaitQueue("election/e", 2);
      assertThat(status(LockKind.ELECTION, "e").waiters())
          .extracting("instance")
          .containsExactly("first");
    }
  }

  @Test
  void sharedHolders_areToldFromWaiters() {
    try (Session session = recipes().openSession()) {
      for (int i = 0; i < 2; i++) {
        session.readWriteLock("s").readLock().lock(LONG);
        session.semaphore("s", 5).acquire(2, LONG);
      }
      CompletableFuture<?> writer = session.readWriteLock("s").writeLock().lockAsync(LONG);
      CompletableFuture<?> third = session.semaphore("s", 5).acquireAsync(2, LONG);

      for (LockKind kind : List.of(LockKind.READ_WRITE_LOCK, LockKind.SEMAPHORE)) {
        eventually(() -> status(kind, "s").waiterCount() == 1);
        assertThat(status(kind, "s").holders())
            .hasSize(2)
            .allMatch(holder -> admin().release(kind, "s", holder.token()));
      }
      assertThat(CompletableFuture.allOf(writer, third)).succeedsWithin(LONG);
    }
  }

  @Test
  void pages_haveEachNameOnce_andSkipForeignKeys() {
    List<String> names = List.of("a", "a b", "a/b", "a%2Fb", "a0", "b\n", "ü");
    List.of("", "/x", "a", "%zz/1")
        .forEach(key -> store().kv().put("/coordination/lock/" + key, ""));
    try (Session session = recipes().openSession()) {
      names.forEach(name -> session.lock(name).lock(LONG));

      assertThat(all(page -> admin().locks(LOCK, page)))
          .extracting(LockStatus::name)
          .containsExactlyInAnyOrderElementsOf(names);
      assertThat(admin().locks(LOCK, o -> o.prefix("a/")).items())
          .extracting(LockStatus::name)
          .containsExactly("a/b");
      assertThat(admin().locks(LOCK, o -> o.prefix("a").after("z")).items()).isEmpty();
    }
  }

  @Test
  void partitionGroups_showTheShares() {
    try (Session session = recipes().openSession()) {
      session.partitions("p", 3).join("owner", new IdleListener());
      awaitQueue("partitions/p/owners", 3);

      assertThat(admin().partitionGroups(o -> o).items())
          .containsExactly(
              new PartitionGroupStatus(
                  "p", 3, 1, List.of(new PartitionGroupStatus.Share("owner", List.of(0, 1, 2)))));
    }
  }

  @Test
  void queue_showsItemsClaimsAndDeadLetters() {
    SharedQueue queue = withDeadLetters(recipes(), "x".repeat(2_000));
    queue.add("claimed");
    queue.add("waiting");
    try (QueueConsumer consumer = queue.consumer();
        Claim claim = consumer.take(LONG).orElseThrow()) {
      assertThat(admin().queues(FIFO, o -> o).items())
          .extracting("name", "depth", "claims", "deadLetters")
          .containsExactly(tuple("q", 2L, 1L, 1L));
      assertThat(admin().claims(FIFO, "q", o -> o).items())
          .extracting("instance", "deliveries")
          .containsExactly(tuple(store().cluster().self().name(), claim.deliveries()));
      DeadItem dead = admin().deadLetters(FIFO, "q", o -> o).items().get(0);
      assertThat(dead.reason().orElseThrow().error()).isEqualTo("declined");
      assertThat(dead.valueBytes()).isEqualTo(2_000);
      assertThat(dead.valueStart().length()).isEqualTo(DeadItem.VALUE_BYTES_MAX);
    }
  }

  @Test
  void redriveAndDiscard_applyOnce_andSkipClaimedDeadLetters() {
    SharedQueue queue = withDeadLetters(recipes(), "claimed", "redriven", "discarded");
    List<String> ids =
        all(page -> admin().deadLetters(FIFO, "q", page)).stream().map(DeadItem::id).toList();
    try (QueueConsumer dead = queue.deadLetters().consumer();
        QueueConsumer consumer = queue.consumer()) {
      Claim claimed = dead.take(LONG).orElseThrow();

      assertThat(admin().redrive(FIFO, "q", ids.subList(0, 2))).isOne();
      assertThat(admin().discard(FIFO, "q", ids)).isOne();
      assertThat(admin().redrive(FIFO, "q", ids)).isZero();

      claimed.complete();
      Claim again = consumer.take(LONG).orElseThrow();
      assertThat(again.utf8()).isEqualTo("redriven");
      assertThat(again.deliveries()).isOne();
      again.complete();
    }
    awaitQueue("queue/q", 0);
  }

  /** The queue {@code q}, after each value has failed. */
  static SharedQueue withDeadLetters(Coordination recipes, String... values) {
    SharedQueue queue = recipes.queue("q", o -> o.deliveriesMax(1));
    try (QueueConsumer consumer = queue.consumer()) {
      for (String value : values) {
        queue.add(value);
        consumer.take(LONG).orElseThrow().release(Duration.ZERO, "declined");
      }
    }
    eventually(() -> queue.deadLetters().size() == values.length);
    return queue;
  }

  /** Follows pages of two items. */
  static <T> List<T> all(Function<UnaryOperator<PageOptions>, Page<T>> view) {
    List<T> items = new ArrayList<>();
    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      String after = next.get();
      Page<T> page = view.apply(o -> o.limit(2).after(after));
      assertThat(page.items()).hasSizeBetween(1, 2);
      items.addAll(page.items());
      next = page.next();
    }
    return items;
  }
}
