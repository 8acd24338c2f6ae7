package io.replistore.core.internal.recipes.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.coordination.PartitionOwnersListener;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Participants whose requests or listeners fail, and what they leave behind. */
class PartitionFaultTest extends ScriptedFixture {
  private final PartitionGroup group = recipes.partitions("g", 2);
  private final RecordingParticipant a = new RecordingParticipant();
  private final List<LossReason> losses = new ArrayList<>();

  private void assertLeaves(Participation participation) {
    assertThat(participation.withdraw()).isCompleted();
    assertThat(participation.partitions()).isEmpty();
    assertThat(keys("partitions")).isEmpty();
    assertNoLeaks();
  }

  @ParameterizedTest
  @ValueSource(strings = {"async.leases.grant", "async.txn", "watch.view.await"})
  void join_duringAnOutage_isRetriedSilently(String call) {
    script.reject(call, new NoLeaderException());
    Participation joined = group.join("a", a);
    assertThat(a.calls).isEmpty();

    clock.advance(BACKOFF);
    assertThat(joined.partitions()).hasSize(2);
    assertThat(a.rejections).isEmpty();
    assertLeaves(joined);
  }

  @Test
  void withdraw_whileNoSessionCanBeOpened_leavesNoTimer() {
    script.reject("async.leases.grant", new NoLeaderException());
    assertLeaves(group.join("a", a));
  }

  @Test
  void join_fencedByARollback_isRetriedAtOnce() {
    script.before("async.txn", this::moveFence);
    Participation joined = group.join("a", a);
    assertThat(a.held).hasSize(2);
    assertLeaves(joined);
  }

  @Test
  void join_arrivesAfterTheWithdrawal_createsNoMember() {
    Runnable arrival = script.delayRequest("async.txn");
    assertThat(group.join("a", a).withdraw()).isCompleted();
    arrival.run();
    assertThat(keys("partitions")).isEmpty();
    assertNoLeaks();
  }

  @Test
  void join_leaseIsGoneUndetected_takesANewSession() {
    store.leases().revoke(defaultSession().lease());
    Participation joined = group.join("a", a);
    assertThat(a.held).hasSize(2);
    assertLeaves(joined);
  }

  @Test
  void join_readOnlyOrWithAClosedSession_throws() {
    assertThatThrownBy(() -> store.readOnly().coordination().partitions("g", 2).join("a", a))
        .isInstanceOf(NotPermittedException.class);
    Session session = recipes.openSession();
    session.close();
    assertThatThrownBy(() -> session.partitions("g", 2).join("a", a))
        .isInstanceOf(SessionLostException.class);
  }

  @Test
  void claim_responseLost_assignsEachPartitionOnce() {
    script.pass("async.txn");
    script.loseResponse("async.txn");
    Participation joined = group.join("a", a);
    clock.advance(BACKOFF);
    assertThat(a.calls).containsExactly("assigned 0", "assigned 1");
    assertLeaves(joined);
  }

  @Test
  void claim_failsAfterASuccess_backoffStartsAnew() {
    Participation joined = group.join("a", a);
    for (int i = 0; i < 3; i++) {
      script.reject("async.txn", new NoLeaderException());
      store.kv().delete(keys("partitions/g/owners").get(0).key());
      clock.advance(BACKOFF);
      assertThat(joined.partitions()).hasSize(2);
    }
  }

  @Test
  void release_rejected_isReportedAndRetried() {
    Participation joined = group.join("a", a);
    script.reject("async.txn", new NotPermittedException("txn", "a role"));
    try (Participation next =
        store.coordination().partitions("g", 2).join("b", new RecordingParticipant())) {
      assertThat(registry.blocked().describe()).contains("group \"g\"", "a role");
      clock.advance(BACKOFF);
      assertThat(next.partitions()).hasSize(1);
      assertThat(joined.partitions()).hasSize(1);
      assertThat(registry.blocked().describe()).isEmpty();
    }
    assertThat(a.rejections).singleElement().isInstanceOf(NotPermittedException.class);
    assertLeaves(joined);
  }

  @Test
  void withdraw_rejected_deletesItsKeysWithoutRetrying() {
    Participation joined = group.join("a", a);
    script.reject("async.txn", new NotPermittedException("txn", "a role"));
    assertLeaves(joined);
  }

  @Test
  void sessionEnds_beforeItsKeysAreDeleted_losesAllAtOnce() {
    var _ = recipes.openSession().partitions("g", 2).join("a", a);
    a.held.get(0).onLost(losses::add);
    registry.loseAll();
    assertThat(losses).containsExactly(LossReason.EXPIRED);
    assertThat(a.count("lost")).isEqualTo(2);
    assertThat(a.rejections).isEmpty();
    assertNoLeaks();
  }

  @Test
  void onAssigned_throws_isRetriedOnlyAfterABackoff() {
    AtomicInteger attempts = new AtomicInteger();
    RecordingParticipant failing =
        new RecordingParticipant() {
          @Override
          public void onAssigned(HeldPartition partition) {
            if (attempts.incrementAndGet() == 1) {
              throw new IllegalStateException("not ready");
            }
          }
        };
    Participation joined = group.join("a", failing);
    assertThat(group.owners()).containsOnlyKeys(1);

    clock.advance(BACKOFF);
    assertThat(joined.partitions()).hasSize(2);
    assertLeaves(joined);
  }

  @Test
  void close_waitsForTheHandOver_alsoOnAThreadThatHasCalledTheListener() {
    CompletableFuture<Void> handOver = new CompletableFuture<>();
    a.handOver = partition -> handOver;
    Attempt<?> closing =
        Attempt.of(() -> {
          group.join("a", a).close();
          return group.owners();
        });
    closing.awaitWaiting();
    handOver.complete(null);
    assertThat(closing.value()).isEqualTo(Map.of());
  }

  @Test
  void owners_foreignKeys_areIgnored() {
    PartitionKeys keys = new PartitionKeys("g", 300);
    for (String name : List.of("00299", "00300", "0000x", "1")) {
      store
          .kv()
          .put(
              Bytes.utf8("/coordination/partitions/g/owners/" + name),
              keys.memberValue(Shares.UNLIMITED, Bytes.empty()));
    }
    assertThat(recipes.partitions("g", 300).owners()).containsOnlyKeys(299);
  }

  @Test
  void handOver_fails_releasesWithoutALoss() {
    CompletableFuture<Void> handOver = new CompletableFuture<>();
    a.handOver = partition -> handOver;
    Participation joined = group.join("a", a);
    a.held.get(0).onLost(losses::add);
    assertThat(joined.withdraw()).isNotDone();
    assertThat(joined.partitions()).isEmpty();
    assertThat(group.owners()).hasSize(2);

    handOver.completeExceptionally(new IllegalStateException("no checkpoint"));
    assertThat(losses).isEmpty();
    assertLeaves(joined);
  }

  @Test
  void withdraw_beforeTheListenerHasRun_startsNoWork() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    listeners = tasks::add;
    Participation joined = group.join("a", a);
    assertThat(joined.partitions()).isEmpty();
    assertThat(joined.withdraw()).isNotDone();

    listeners = Runnable::run;
    tasks.forEach(Runnable::run);
    assertThat(a.calls).isEmpty();
    assertLeaves(joined);
  }

  @Test
  void close_interruptedDuringTheHandOver_returnsWithTheFlagSet() {
    a.handOver = partition -> new CompletableFuture<>();
    Participation joined = group.join("a", a);
    Thread.currentThread().interrupt();
    joined.close();
    assertThat(Thread.interrupted()).isTrue();
    clock.advance(LONG);
    assertLeaves(joined);
  }

  @Test
  void observe_storeCloses_reportsTheEnd() {
    List<Object> calls = new ArrayList<>();
    group.observe(
        new PartitionOwnersListener() {
          @Override
          public void onOwners(Map<Integer, PartitionOwner> owners) {
            calls.add(owners);
          }

          @Override
          public void onClosed(StoreException failure) {
            calls.add("closed");
          }
        });
    store.close();
    assertThat(calls).containsExactly(Map.of(), "closed");
  }
}
