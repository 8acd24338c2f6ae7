package io.replistore.core.internal.recipes.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.ElasticPool;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.recipes.RecipeContract;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartitionLimitsTest {
  private final ManualTicker ticker = new ManualTicker();
  private final RecordingParticipant a = new RecordingParticipant();
  private final RecordingParticipant b = new RecordingParticipant();

  private static void fill(ReplicatedStore store) {
    for (int bytes : new int[] {50_000, 10}) {
      assertThatThrownBy(() ->
              IntStream.range(0, 10_000)
                  .forEach(i -> store.kv().put("/fill/" + i, "v".repeat(bytes))))
          .isInstanceOf(NoSpaceException.class);
    }
  }

  @Test
  void fullStore_rejectsJoinsButStillRebalances() {
    try (ReplicatedStore store =
        InMemoryStore.create(o ->
            o.ticker(ticker)
                .autoCompaction(AutoCompaction.off())
                .limits(StoreLimits.builder().quotaBytes(1 << 20).build()))) {
      PartitionGroup group = store.coordination().partitions("g", 4);
      Participation first = group.join("a", a);
      var unused = group.join("b", b);
      fill(store);

      first.close();
      assertThat(b.held).hasSize(4);
      fill(store);
      unused = group.join("a", a);
      ticker.advance(Duration.ofSeconds(10));
      assertThat(a.rejections).singleElement().isInstanceOf(NoSpaceException.class);

      store.kv().compact(store.kv().delete(KeyRange.prefix("/fill/")).revision());
      ticker.advance(Duration.ofSeconds(10));
      assertThat(a.held).hasSize(2);
    }
  }

  @Test
  void close_duringABackoff_doesNotWaitForIt() {
    try (ReplicatedStore store =
        InMemoryStore.create(o ->
            o.ticker(ticker)
                .autoCompaction(AutoCompaction.off())
                .limits(StoreLimits.builder().quotaBytes(1 << 20).build()))) {
      PartitionGroup group = store.coordination().openSession().partitions("g", 4);
      fill(store);
      Participation rejected = group.join("a", a);
      assertThat(a.rejections).singleElement().isInstanceOf(NoSpaceException.class);

      assertThat(rejected.withdraw()).isDone();
    }
  }

  @Test
  void foreignKeyBehindTheMembers_rejectsTheJoinUntilItIsDeleted() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      PartitionGroup group = store.coordination().partitions("g", 2);
      var unused = group.join("a", a);
      RecipeContract.eventually(() -> a.held.size() == 2);
      store.kv().put("/coordination/partitions/g/typo", "x");

      unused = group.join("b", b);
      RecipeContract.eventually(() -> b.rejections.size() == 1);

      store.kv().delete("/coordination/partitions/g/typo");
      RecipeContract.eventually(() -> b.held.size() == 1);
    }
  }

  @Test
  void fullGroup_admitsTheNextWhenOneLeaves() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker))) {
      PartitionGroup group = store.coordination().partitions("g", 1);
      Participation first = group.join("a", a);
      for (int i = 1; i < PartitionGroup.PARTICIPANTS_MAX; i++) {
        var _ = group.join("other", new RecordingParticipant());
      }

      var _ = group.join("b", b);
      assertThat(b.rejections).singleElement().asString().contains("participants", "256");

      first.close();
      assertThat(store.kv().range(KeyRange.prefix("/coordination/partitions/g/members/")).count())
          .isEqualTo(256);
    }
  }

  @Test
  void onAssignedBlocks_theHandOverTimesOutAndTheLossIsReportedLater() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      CompletableFuture<Void> unblocked = new CompletableFuture<>();
      RecordingParticipant blocked =
          new RecordingParticipant() {
            @Override
            public void onAssigned(HeldPartition partition) {
              super.onAssigned(partition);
              unblocked.join();
            }
          };
      PartitionGroup group = store.coordination().partitions("g", 2);
      var unused = group.join("a", blocked, o -> o.handOverTimeout(Duration.ofMillis(100)));
      RecipeContract.eventually(() -> blocked.held.size() == 2);

      unused = group.join("b", b);
      RecipeContract.eventually(() -> b.held.size() == 1);
      unblocked.complete(null);

      RecipeContract.eventually(() -> blocked.calls.contains("lost 1"));
      assertThat(blocked.count("revoked")).isZero();
    }
  }

  @Test
  void defaultSessionLost_rejoins() {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(ticker))) {
      var _ = store.coordination().partitions("g", 3).join("a", a);
      HeldPartition old = a.held.get(0);

      store.leases().revoke(store.leases().list().leases().get(0));
      ticker.advance(Duration.ofSeconds(1));

      assertThat(a.count("lost")).isEqualTo(3);
      assertThat(a.held.get(0).token()).isGreaterThan(old.token());
    }
  }

  @Test
  void allListenerThreadsBlocked_theHandOverStillTimesOut() {
    CompletableFuture<Void> unblocked = new CompletableFuture<>();
    try (ReplicatedStore store = InMemoryStore.create()) {
      RecordingParticipant blocked =
          new RecordingParticipant() {
            @Override
            public void onAssigned(HeldPartition partition) {
              unblocked.join();
            }
          };
      PartitionGroup group = store.coordination().partitions("g", 2 * ElasticPool.BLOCKED_MAX);
      try {
        var _ = group.join("a", blocked, o -> o.handOverTimeout(Duration.ofMillis(100)));
        RecipeContract.eventually(() -> group.owners().size() == group.count());

        store
            .kv()
            .put(
                keysOf(group).members().key("other"),
                keysOf(group).memberValue(Shares.UNLIMITED, Bytes.empty()));

        RecipeContract.eventually(() -> group.owners().size() == group.count() / 2);
      } finally {
        unblocked.complete(null);
      }
    }
  }

  @Test
  void onAssignedBlocksInALargeGroup_delaysNoWatchAndNoHandOver() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      CompletableFuture<Void> unblocked = new CompletableFuture<>();
      AtomicInteger blocked = new AtomicInteger();
      a.failsFor =
          partition -> {
            if (partition > 0) {
              blocked.incrementAndGet();
              unblocked.join();
            }
            return false;
          };
      PartitionGroup group = store.coordination().partitions("g", 2 * ElasticPool.BLOCKED_MAX);
      try {
        Participation joined = group.join("a", a, o -> o.handOverTimeout(Duration.ofHours(1)));
        RecipeContract.eventually(() ->
            group.owners().size() == group.count() && blocked.get() >= ElasticPool.BLOCKED_MAX);
        AtomicInteger events = new AtomicInteger();
        var _ = store.watch().prefix("other", signal -> events.addAndGet(signal.events().size()));
        store.kv().put("other", "");
        RecipeContract.eventually(() -> events.get() == 1);

        var _ = joined.withdraw();

        RecipeContract.eventually(() -> group.owners().size() == ElasticPool.BLOCKED_MAX);
        assertThat(a.calls).containsExactly("assigned 0", "revoked 0");
      } finally {
        unblocked.complete(null);
      }
    }
  }

  private static PartitionKeys keysOf(PartitionGroup group) {
    return new PartitionKeys(group.name(), group.count());
  }

  @Test
  void viewFails_claimsThatItMissedAreReleased() {
    MemoryBudget small = new MemoryBudget(60_000, 1_000, 0, 0);
    try (ReplicatedStore store =
        LocalStore.open(
            new InMemoryStorage(),
            StoreLimits.builder().build(),
            Optional.of(ticker),
            AutoCompaction.off(),
            small)) {
      PartitionGroup group = store.coordination().partitions("g", PartitionGroup.COUNT_MAX);

      var _ = group.join("a", a);

      assertThat(a.rejections).singleElement().isInstanceOf(LimitExceededException.class);
      assertThat(a.count("lost")).isPositive().isEqualTo(a.count("assigned"));
      assertThat(store.kv().range(keysOf(group).all()).count()).isZero();
    }
  }

  @Test
  void storeCloses_partitionsAreHandedOver() {
    ReplicatedStore store = InMemoryStore.create();
    Participation first = store.coordination().partitions("g", 2).join("a", a);
    RecipeContract.eventually(() -> a.held.size() == 2);

    store.close();
    assertThat(a.count("revoked")).isEqualTo(2);

    first.close();
    assertThat(a.count("revoked")).isEqualTo(2);
    assertThat(a.count("lost")).isZero();
  }
}
