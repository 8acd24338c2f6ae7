package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.HoldLostException;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.OwnThread;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A member fails while its consumer holds an item and its participant is in a barrier. Another
 * member gets the item and leaves the barrier, and the returning member learns that it has lost
 * both.
 */
@Simulated(seeds = 1)
@NeedsProcesses
class RaftRecipeFaultTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TTL = Duration.ofMillis(1_500);

  private TestCluster cluster;

  @BeforeEach
  void open() {
    cluster = TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(30))));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /**
   * What two members hold. The victim uses its own session, with a short TTL.
   *
   * @param name of the queue and the barrier
   * @param claim the victim's claim
   * @param barrier the victim's place in the barrier
   * @param other the other member's place in the barrier
   */
  private record Held(String name, Claim claim, DoubleBarrier barrier, DoubleBarrier other) {
    static Held by(String name, Coordination going, Coordination staying) {
      Session session = going.openSession(o -> o.ttl(TTL));
      DoubleBarrier barrier = session.doubleBarrier(name, 2);
      DoubleBarrier other = staying.doubleBarrier(name, 2);
      staying.queue(name).add("item");
      Claim claim = session.queue(name).consumer().poll().orElseThrow();
      CompletableFuture<Boolean> entering = OwnThread.call(() -> other.enter(TIMEOUT));
      assertThat(barrier.enter(TIMEOUT)).isTrue();
      assertThat(entering).succeedsWithin(TIMEOUT).isEqualTo(true);
      return new Held(name, claim, barrier, other);
    }

    void assertLost() {
      assertThat(claim.isHeld()).isFalse();
      assertThatThrownBy(claim::complete).isInstanceOf(HoldLostException.class);
      assertThatThrownBy(() -> barrier.leave(TIMEOUT)).isInstanceOf(HoldLostException.class);
    }
  }

  /**
   * Applies {@code fault} to {@code victim}, and checks that {@code other} continues without it.
   */
  private static Held lose(TestMember victim, TestMember other, Runnable fault) {
    Held held = Held.by("work", victim.store().coordination(), other.store().coordination());

    fault.run();

    SharedQueue queue = other.store().coordination().queue(held.name());
    try (QueueConsumer consumer = queue.consumer()) {
      Claim again = consumer.take(TIMEOUT).orElseThrow();
      assertThat(again.utf8()).isEqualTo("item");
      assertThat(again.token()).isGreaterThan(held.claim().token());
      again.complete();
    }
    assertThat(held.other().leave(TIMEOUT)).isTrue();
    assertThat(queue.size()).isZero();
    return held;
  }

  private TestMember follower(int number) {
    return cluster.followers().get(number);
  }

  @Test
  void killed_othersResume() {
    TestMember victim = follower(0);

    Held held = lose(victim, follower(1), victim::kill);

    assertThat(held.claim().isHeld()).isFalse();
    assertThat(victim.restart().coordination().queue(held.name()).size()).isZero();
  }

  @Test
  void leaderPausedBeyondItsTtl_othersResume() {
    TestMember victim = cluster.leader();

    Held held = lose(victim, follower(0), victim::pause);

    victim.resume();
    held.assertLost();
  }

  @Test
  void partitioned_othersResume() {
    TestMember victim = follower(0);

    Held held = lose(victim, follower(1), () -> cluster.network().isolate(victim));

    assertThat(held.claim().isHeld()).isFalse();
    cluster.network().heal();
    held.assertLost();
  }
}
