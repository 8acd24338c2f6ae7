package io.replistore.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Problem;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.HoldLostException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Process;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.integration.leader.AbstractCandidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/** Both initiators when a leader yields, stops, fails, or is partitioned or paused. */
class LeaderHandoverTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> mayRevoke = new CompletableFuture<>();

  private enum Outage {
    PARTITION,
    PAUSE
  }

  /** Does the leader's work inside onGranted. */
  private class Worker extends AbstractCandidate {
    final CompletableFuture<Context> context = new CompletableFuture<>();

    Worker(String id) {
      super(id, "billing");
    }

    @Override
    public void onGranted(Context granted) throws InterruptedException {
      context.complete(granted);
      try {
        new CountDownLatch(1).await();
      } finally {
        calls.add(getId() + " interrupted");
      }
    }

    @Override
    public void onRevoked(Context revoked) {
      mayRevoke.join();
    }
  }

  @AfterEach
  void close() {
    mayRevoke.complete(null);
    store.close();
  }

  private ReplistoreLeaderInitiator start(SessionRecipes recipes, AbstractCandidate candidate) {
    ReplistoreLeaderInitiator initiator = new ReplistoreLeaderInitiator(recipes, candidate);
    initiator.setApplicationEventPublisher(
        event -> calls.add(candidate.getId() + " " + event.getClass().getSimpleName()));
    initiator.start();
    return initiator;
  }

  private String leader() {
    return store.coordination().election("billing").leader().orElseThrow().value().utf8();
  }

  private void outlastTheSession(Process process, Outage outage) {
    if (outage == Outage.PAUSE) {
      process.ticker.pause();
    }
    process.network.setUnreachable(true);
    clock.advance(Duration.ofSeconds(20));
    if (outage == Outage.PAUSE) {
      process.network.heal();
      process.ticker.wakeUp();
    }
  }

  @ParameterizedTest
  @EnumSource
  void sessionIsLost_interruptsOnGranted(Outage outage) {
    mayRevoke.complete(null);
    try (Process process = new Process(store, clock)) {
      Worker a = new Worker("a");
      start(process.recipes(), a);
      Context context = a.context.join();
      start(store.coordination(), new Worker("b"));

      outlastTheSession(process, outage);

      await().until(() -> calls.contains("a OnRevokedEvent"));
      assertThat(calls).containsSubsequence("a interrupted", "a OnRevokedEvent");
      assertThat(context.isLeader()).isFalse();
      assertThat(leader()).isEqualTo("b");
    }
  }

  @Test
  void yield_releasesAfterTheRevocationIsPublished() {
    assertOrderlyHandover((initiator, context) -> context.yield());
  }

  @Test
  void stop_releasesAfterTheRevocationIsPublished() {
    assertOrderlyHandover((initiator, context) -> initiator.stop(() -> {}));
  }

  private void assertOrderlyHandover(BiConsumer<ReplistoreLeaderInitiator, Context> transfer) {
    Worker a = new Worker("a");
    ReplistoreLeaderInitiator initiator = start(store.coordination().openSession(), a);
    Context context = a.context.join();
    start(store.coordination().openSession(), new Worker("b"));

    transfer.accept(initiator, context);

    await().until(() -> calls.contains("a interrupted"));
    assertThat(context.isLeader()).isFalse();
    assertThat(leader()).isEqualTo("a");
    mayRevoke.complete(null);
    await().until(() -> calls.size() == 4);
    assertThat(calls)
        .containsExactly(
            "a OnGrantedEvent", "a interrupted", "a OnRevokedEvent", "b OnGrantedEvent");
  }

  @Test
  void onGranted_throws_nextCandidateLeads() {
    Worker failing =
        new Worker("a") {
          @Override
          public void onGranted(Context granted) {
            throw new IllegalStateException("injected");
          }
        };
    start(store.coordination().openSession(), failing);
    start(store.coordination().openSession(), new Worker("b"));
    mayRevoke.complete(null);

    await().until(() -> calls.contains("b OnGrantedEvent"));
    assertThat(calls).containsExactly("a OnGrantedEvent", "a OnRevokedEvent", "b OnGrantedEvent");
  }

  @Test
  void start_storeRejectsTheCandidate_publishesTheFailure() {
    String id = "x".repeat(10_000_000);
    start(store.coordination(), new DefaultCandidate(id, "billing"));

    assertThat(calls.stream().map(call -> call.substring(id.length() + 1)))
        .containsExactly("OnFailedToAcquireMutexEvent");
  }

  @ParameterizedTest
  @EnumSource
  void lockAgain_sessionIsLost_throwsAndKeepsTheHoldCount(Outage outage) {
    try (Process process = new Process(store, clock)) {
      Lock lock = new ReplistoreLockRegistry(process.recipes()).obtain("a");
      assertThat(lock.tryLock()).isTrue();

      outlastTheSession(process, outage);

      assertThatThrownBy(lock::tryLock).isInstanceOf(HoldLostException.class);
      assertThatThrownBy(lock::lock).isInstanceOf(HoldLostException.class);
      assertThatThrownBy(lock::unlock).isInstanceOf(HoldLostException.class);
      assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }
  }

  @Test
  void springsInitiator_lockIsLost_revokesAndCanLeadAgain() {
    try (ReplicatedStore shared = InMemoryStore.create()) {
      LockRegistryLeaderInitiator a = springsInitiator(shared);
      await().until(() -> a.getContext().isLeader());
      var other = shared.coordination().openSession().lock("billing");

      await()
          .until(() -> {
            shared.kv().delete(KeyRange.prefix("/coordination/lock/billing/"));
            return other.tryLock().isPresent();
          });
      await().until(() -> !a.getContext().isLeader());

      shared.kv().delete(KeyRange.prefix("/coordination/lock/billing/"));
      await().until(() -> a.getContext().isLeader());
      a.destroy(); // which interrupts the thread that then unlocks
      await().until(() -> other.tryLock().isPresent());
    }
  }

  @Test
  void springsInitiator_holdsNoStuckLock_butExcludesOtherUsersOfThatLock() {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore shared = InMemoryStore.create(o -> o.ticker(clock))) {
      LockRegistryLeaderInitiator a = springsInitiator(shared);
      await().until(() -> a.getContext().isLeader());
      assertThat(shared.coordination().lock("billing").tryLock()).isEmpty();
      assertThat(new ReplistoreLockRegistry(shared.coordination()).obtain("other").tryLock())
          .isTrue();

      for (int i = 0; i < 120; i++) {
        clock.advance(Duration.ofSeconds(1));
      }

      assertThat(shared.coordination().admin().problems())
          .map(Problem::name)
          .containsExactly("other");
      assertThat(a.getContext().isLeader()).isTrue();
      a.destroy();
    }
  }

  private static LockRegistryLeaderInitiator springsInitiator(ReplicatedStore store) {
    LockRegistryLeaderInitiator initiator =
        new LockRegistryLeaderInitiator(
            new ReplistoreLockRegistry(store.coordination()), new DefaultCandidate("a", "billing"));
    initiator.setHeartBeatMillis(20);
    initiator.start();
    return initiator;
  }

  @Test
  void tryLock_threadIsInterrupted_locksAndKeepsTheFlag() {
    try (ReplicatedStore shared = InMemoryStore.create()) {
      Lock lock = new ReplistoreLockRegistry(shared.coordination()).obtain("a");
      Thread.currentThread().interrupt();
      try {
        assertThat(lock.tryLock()).isTrue();
      } finally {
        assertThat(Thread.interrupted()).isTrue();
      }
    }
  }
}
