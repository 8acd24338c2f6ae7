package io.replistore.core.internal.recipes.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.PartitionCountMismatchException;
import io.replistore.core.internal.recipes.RecipeContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The guarantees of partition groups, on any store. */
public abstract class PartitionContract extends RecipeContract {
  private final RecordingParticipant a = new RecordingParticipant();
  private final RecordingParticipant b = new RecordingParticipant();
  private final RecordingParticipant c = new RecordingParticipant();
  private final List<Participation> joined = new ArrayList<>();

  @AfterEach
  void withdrawAll() {
    joined.forEach(one -> {
      var _ = one.withdraw();
    });
  }

  private PartitionGroup group(int count) {
    return recipes().partitions("g", count);
  }

  /** Returns once the participant owns {@code share} partitions. */
  private Participation join(
      PartitionGroup group, String value, RecordingParticipant listener, int share) {
    return track(group.join(value, listener), listener, share);
  }

  private Participation track(
      Participation participation, RecordingParticipant listener, int share) {
    joined.add(participation);
    eventually(() -> listener.held.size() == share);
    return participation;
  }

  private void eventuallyOverTime(Callable<Boolean> condition) {
    eventually(() -> {
      letPass(Duration.ofMillis(50));
      return condition.call();
    });
  }

  @Test
  void join_alone_ownsAllUntilItCloses() {
    Participation first = join(group(70), "a", a, 70);
    HeldPartition held = a.held.get(69);

    assertThat(first.partitions()).containsExactlyElementsOf(a.held.values());
    assertThat(group(70).owners())
        .hasSize(70)
        .containsEntry(69, new PartitionOwner(Bytes.utf8("a"), held.token()));
    assertThat(held.name()).isEqualTo("g");
    assertThat(canWrite(held)).isTrue();

    first.close();
    first.close();

    assertThat(a.count("revoked")).isEqualTo(70);
    assertLost(held);
    assertThat(first.partitions()).isEmpty();
    assertThat(queue("partitions/g")).isEmpty();
  }

  @Test
  void joinAndLeave_balanceAndMoveTheMinimum() {
    join(group(10), "a", a, 10);
    Participation second = join(group(10), "b", b, 5);
    join(group(10), "c", c, 3);

    assertThat(List.of(a.held.size(), b.held.size())).containsExactly(4, 3);
    assertThat(List.of(a.count("revoked"), b.count("revoked"), c.count("revoked")))
        .containsExactly(6L, 2L, 0L);

    second.close();
    eventually(() -> a.held.size() == 5 && c.held.size() == 5);

    assertThat(List.of(a.count("revoked"), c.count("revoked"))).containsExactly(6L, 0L);
  }

  @Test
  void join_moreParticipantsThanPartitions_theRestStandBy() {
    Participation first = join(group(1), "a", a, 1);
    join(group(1), "b", b, 0);
    awaitQueue("partitions/g/members", 2);
    assertThat(b.calls).isEmpty();

    first.close();

    eventually(() -> b.held.size() == 1);
  }

  @Test
  void handOver_oldOwnerWritesItsCheckpointBeforeTheNextStarts() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    a.handOver = held -> stopped;
    join(group(2), "a", a, 2);
    HeldPartition old = a.held.get(1);
    join(group(2), "b", b, 0);
    eventually(() -> a.count("revoked") == 1);

    assertThat(old.isHeld()).isTrue();
    assertThat(canWrite(old)).isTrue();
    assertThat(b.calls).isEmpty();

    stopped.complete(null);
    eventually(() -> b.held.size() == 1);

    assertLost(old);
    assertThat(b.held.get(1).token()).isGreaterThan(old.token());
    assertThat(a.count("lost")).isZero();
  }

  @Test
  void handOver_neverCompletes_endsAtTheTimeout() {
    a.handOver = held -> new CompletableFuture<>();
    track(group(2).join("a", a, o -> o.handOverTimeout(Duration.ofMillis(200))), a, 2);
    HeldPartition old = a.held.get(1);
    List<LossReason> losses = new CopyOnWriteArrayList<>();
    old.onLost(losses::add);

    join(group(2), "b", b, 0);
    eventuallyOverTime(() -> b.held.size() == 1 && !losses.isEmpty());

    assertLost(old);
    assertThat(losses).containsExactly(LossReason.CLOSED);
  }

  @Test
  void onRevoked_throws_thePartitionMoves() {
    a.handOver =
        held -> {
          throw new IllegalStateException("expected");
        };
    join(group(2), "a", a, 2);

    join(group(2), "b", b, 1);

    assertThat(a.count("lost")).isZero();
  }

  @Test
  void onAssigned_throws_isRetriedWithANewToken() {
    List<HeldPartition> rejected = new CopyOnWriteArrayList<>();
    RecordingParticipant flaky =
        new RecordingParticipant() {
          @Override
          public void onAssigned(HeldPartition partition) {
            if (partition.number() == 0 && rejected.size() < 2) {
              rejected.add(partition);
              throw new IllegalStateException("expected");
            }
            super.onAssigned(partition);
          }
        };

    joined.add(group(2).join("a", flaky));
    eventuallyOverTime(() -> flaky.held.size() == 2);

    rejected.forEach(this::assertLost);
    assertThat(flaky.calls).containsExactlyInAnyOrder("assigned 0", "assigned 1");
  }

  @Test
  void onAssigned_keepsFailing_theOthersTakeOverUntilItRecovers() {
    a.failsFor = partition -> true;
    join(group(6), "a", a, 0);
    eventually(() -> a.count("failed") > 0);
    joined.add(group(6).join("b", b));
    eventuallyOverTime(() -> b.held.size() == 6);

    a.failsFor = partition -> false;

    eventuallyOverTime(() -> a.held.size() == 3 && b.held.size() == 3);
  }

  @Test
  void identity_ofALiveParticipant_isReplacedOnceWithAHandOver() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    a.handOver = held -> stopped;
    track(group(4).join("a", a, o -> o.identity("pod/0")), a, 4);
    HeldPartition old = a.held.get(0);
    joined.add(group(4).join("b", b, o -> o.identity("pod/0")));
    eventually(() -> a.count("revoked") == 4);
    assertThat(queue("partitions/g/members")).hasSize(1);
    assertThat(canWrite(old)).isTrue();
    assertThat(b.calls).isEmpty();

    stopped.complete(null);

    eventually(() -> a.held.size() == 2 && b.held.size() == 2);
    assertThat(queue("partitions/g/members")).hasSize(2);
    assertThat(a.count("revoked")).isEqualTo(4);
    assertLost(old);
  }

  @Test
  void ownSessionLost_theOthersTakeOverAndItEnds() {
    Session session = recipes().openSession();
    Participation first = join(session.partitions("g", 4), "a", a, 4);
    join(group(4), "b", b, 2);
    HeldPartition old = a.held.get(0);

    store().leases().revoke(session.lease());
    eventually(() -> b.held.size() == 4 && a.held.isEmpty());

    assertLost(old);
    assertThat(a.count("lost")).isEqualTo(2);
    first.close();
    assertThat(queue("partitions/g/members")).hasSize(1);
  }

  @Test
  void keysDeleted_areRecreated() {
    join(group(2), "a", a, 2);

    store().kv().delete(queue("partitions/g/owners").get(0).key());
    eventually(() -> a.count("assigned") == 3);
    assertThat(a.count("lost")).isEqualTo(1);

    store().kv().delete(queue("partitions/g/members").get(0).key());
    eventually(() -> a.count("assigned") == 5);
    assertThat(a.count("revoked")).isEqualTo(2);
  }

  @Test
  void join_otherCount_isRejectedUntilTheGroupIsEmpty() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    a.handOver = held -> stopped;
    Participation first = join(group(2), "a", a, 2);

    join(group(258), "b", b, 0);
    eventually(() -> !b.rejections.isEmpty());

    assertThat(b.rejections).hasSize(1);
    assertThat(b.rejections.get(0))
        .isInstanceOf(PartitionCountMismatchException.class)
        .hasMessageContaining("has 2 partitions, not 258");
    assertThatThrownBy(group(258)::owners).isInstanceOf(PartitionCountMismatchException.class);
    var _ = first.withdraw();
    awaitQueue("partitions/g/members", 0);
    assertThat(b.calls).as("a still owns partitions of the old count").isEmpty();

    stopped.complete(null);
    eventually(() -> b.held.size() == 258);
  }

  @Test
  void observe_reportsTheOwners() {
    List<Map<Integer, PartitionOwner>> seen = new CopyOnWriteArrayList<>();
    try (Subscription observing = group(2).observe(seen::add)) {
      eventually(() -> seen.size() == 1);
      join(group(2), "a", a, 2);
      join(group(2), "b/1", b, 1);

      eventually(() -> seen.get(seen.size() - 1).equals(group(2).owners()));
      assertThat(seen.get(0)).isEmpty();
      assertThat(group(2).owners().values())
          .extracting(owner -> owner.value().utf8())
          .containsExactly("a", "b/1");
    }
  }

  @Test
  void close_inTheListener_doesNotWaitForItself() {
    CompletableFuture<Participation> self = new CompletableFuture<>();
    a.handOver =
        held -> {
          self.join().close();
          return CompletableFuture.completedFuture(null);
        };
    self.complete(join(group(2), "a", a, 2));

    join(group(2), "b", b, 2);

    assertThat(a.count("revoked")).isEqualTo(2);
  }

  @Test
  void partitionOf_isTheCrc32cModuloTheCount() {
    assertThat(group(1_000).partitionOf("123456789")).isEqualTo((int) (0xE3069283L % 1_000));
  }

  @Test
  void invalidArguments_areRejected() {
    assertThatThrownBy(() -> group(0)).isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> group(4_097)).hasMessageContaining("4096");
    assertThatThrownBy(() -> group(1).join("x".repeat(1_025), a)).hasMessageContaining("1024");
    assertThatThrownBy(() -> group(1).join("a", a, o -> o.handOverTimeout(Duration.ZERO)))
        .hasMessageContaining("handOverTimeout");
    assertThatThrownBy(() -> store().readOnly().coordination().partitions("g", 1).join("a", a))
        .isInstanceOf(NotPermittedException.class);
  }
}
