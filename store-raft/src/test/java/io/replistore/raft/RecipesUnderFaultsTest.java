package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.Attempt;
import io.replistore.core.internal.recipes.election.RecordingCandidate;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The leader, which also holds one of each recipe, fails temporarily or permanently. */
class RecipesUnderFaultsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration TTL = Duration.ofSeconds(1);

  private enum Fault {
    KILLED {
      @Override
      void begin(TestCluster cluster, TestMember member) {
        member.kill();
      }

      @Override
      void end(TestCluster cluster, TestMember member) {
        member.restart();
      }
    },
    PAUSED {
      @Override
      void begin(TestCluster cluster, TestMember member) {
        member.pause();
      }

      @Override
      void end(TestCluster cluster, TestMember member) {
        member.resume();
      }
    },
    PARTITIONED {
      @Override
      void begin(TestCluster cluster, TestMember member) {
        cluster.network().isolate(member);
      }

      @Override
      void end(TestCluster cluster, TestMember member) {
        cluster.network().heal();
      }
    };

    abstract void begin(TestCluster cluster, TestMember member);

    abstract void end(TestCluster cluster, TestMember member);
  }

  private final RecordingCandidate second = new RecordingCandidate();

  @ParameterizedTest
  @EnumSource(Fault.class)
  void holderFails_waitersAcquireAndItsGuardsFail(Fault fault) {
    try (TestCluster cluster =
        TestCluster.open(
            o -> o.config(c -> c.limits(StoreLimits.builder().leaseTtlMin(TTL).build())))) {
      TestMember leader = cluster.leader();
      ReplicatedStore other = cluster.followers().get(0).store();
      Holder holder = Holder.of(leader.store());
      List<Attempt<? extends Fenced>> waiters = waitForAll(other.coordination());
      eventually(() -> waiting(other, holder.session) == holder.held.size());

      fault.begin(cluster, leader);

      for (int i = 0; i < holder.held.size(); i++) {
        Fenced lost = holder.held.get(i);
        Fenced now = waiters.get(i).value();
        // No wait is needed: the old holder detects the loss before a new one can acquire.
        assertThat(lost.isHeld()).isFalse();
        assertThat(now.token()).isGreaterThan(lost.token());
        eventually(() -> !write(other, lost));
      }
      fault.end(cluster, leader);
      if (fault != Fault.KILLED) {
        eventually(() -> holder.losses.size() == holder.held.size());
        eventually(() -> !holder.candidate.leads());
      }
      holder.held.forEach(lost -> eventually(() -> !write(leader.store(), lost)));
      assertThat(holder.losses).hasSizeLessThanOrEqualTo(holder.held.size());
      assertThat(holder.candidate.calls()).hasSizeLessThanOrEqualTo(2);
    }
  }

  /** Waits for {@code condition}, also while the members elect a leader. */
  private static void eventually(Callable<Boolean> condition) {
    await()
        .atMost(LONG)
        .ignoreExceptionsInstanceOf(UnavailableException.class)
        .ignoreExceptionsInstanceOf(IndeterminateException.class)
        .until(condition);
  }

  /** A client that holds one of each recipe. */
  private static final class Holder {
    final Session session;
    final List<Fenced> held = new ArrayList<>();
    final RecordingCandidate candidate = new RecordingCandidate();
    final Queue<LossReason> losses = new ConcurrentLinkedQueue<>();

    private Holder(ReplicatedStore store) {
      session = store.coordination().openSession(o -> o.ttl(TTL));
      held.add(session.lock("l").lock(LONG));
      held.add(session.readWriteLock("rw").writeLock().lock(LONG));
      held.add(session.semaphore("s", 2).acquire(2, LONG));
      session.election("e").join("first", candidate);
      eventually(() -> candidate.leads() || !session.isAlive());
      session.lossReason().ifPresent(this::isTooLate);
      held.add(candidate.leadership());
      held.forEach(one -> one.onLost(losses::add));
    }

    private void isTooLate(LossReason reason) {
      throw new HoldLostException(reason);
    }

    /** Retries until a holder has all of them at once; a slow machine may exceed the TTL. */
    static Holder of(ReplicatedStore store) {
      while (true) {
        try {
          return new Holder(store);
        } catch (HoldLostException e) {
          // The session expired; retry with a new one.
        }
      }
    }
  }

  private List<Attempt<? extends Fenced>> waitForAll(Coordination recipes) {
    return List.of(
        Attempt.of(() -> recipes.lock("l").lock(LONG)),
        Attempt.of(() -> recipes.readWriteLock("rw").readLock().lock(LONG)),
        Attempt.of(() -> recipes.semaphore("s", 2).acquire(LONG)),
        Attempt.of(() -> {
          recipes.election("e").join("second", second);
          eventually(second::leads);
          return second.leadership();
        }));
  }

  /** The number of queue positions held by sessions other than {@code session}. */
  private static long waiting(ReplicatedStore store, Session session) {
    return store.kv().range(KeyRange.prefix("/coordination/")).keyValues().stream()
        .filter(key -> !key.lease().isNone() && !key.lease().equals(session.lease()))
        .count();
  }

  private static boolean write(ReplicatedStore store, Fenced fenced) {
    return store
        .txn()
        .when(fenced.guard())
        .then(Op.put(Bytes.utf8("guarded"), Bytes.utf8(fenced.token().toString())))
        .commit()
        .succeeded();
  }
}
