package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * On a partitioned member, a waiting call ends at its own timeout, not at the request timeout,
 * which is longer than a test may take. It reports that there is no leader, not that other callers
 * were faster.
 */
@Simulated(seeds = 1)
@NeedsProcesses
class WaitingWithoutLeaderTest {
  private static final Duration SHORT = Duration.ofMillis(50);

  private TestCluster cluster;
  private Coordination recipes;
  private Session session;
  private final List<AutoCloseable> open = new ArrayList<>();

  @BeforeEach
  void partitioned() {
    cluster = TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofHours(1))));
    TestMember lonely = cluster.followers().get(0);
    ReplicatedStore store = lonely.store();
    recipes = store.coordination();
    session = recipes.openSession(o -> o.ttl(Duration.ofMinutes(10)));
    openAll();
    cluster.network().isolate(lonely);
    await().until(() -> store.cluster().leader().isEmpty());
  }

  private void openAll() {
    Candidacy candidacy = recipes.election("e").join("me", new Silent());
    await().until(() -> candidacy.leadership().isPresent());
    open.add(candidacy);
    open.add(recipes.lock("held").lock(Duration.ofMinutes(1)));
    open.add(recipes.registry("r").register(ServiceInstance.of("s", "here")));
    recipes.queue("held").add("item");
    open.add(recipes.queue("held").consumer().poll().orElseThrow());
    open.add(recipes.openSession());
  }

  private static final class Silent implements CandidateListener {
    @Override
    public void onElected(Leadership leadership) {}

    @Override
    public void onRevoked(LossReason reason) {}
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static void assertReportsIt(ThrowingCallable call) {
    long begin = System.nanoTime();
    assertThatThrownBy(call).isInstanceOf(NoLeaderException.class);
    assertEndedPromptly(begin);
  }

  private static void assertEndedPromptly(long begin) {
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(3));
  }

  @Test
  void closing_takesASecondOrTwo() throws Exception {
    for (AutoCloseable one : open) {
      long begin = System.nanoTime();
      one.close();
      assertEndedPromptly(begin);
    }
  }

  @Test
  void lock() {
    assertReportsIt(() -> recipes.lock("l").lock(SHORT));
    assertReportsIt(() -> session.lock("l").lock(SHORT));
    assertReportsIt(() -> session.readWriteLock("l").readLock().lock(SHORT));
  }

  @Test
  void semaphore() {
    assertReportsIt(() -> recipes.semaphore("s", 2).acquire(SHORT));
    assertReportsIt(() -> session.semaphore("s", 2).acquire(SHORT));
  }

  @Test
  void queue() {
    assertReportsIt(() -> recipes.queue("q").consumer().take(SHORT));
    assertReportsIt(() -> session.queue("q").consumer().take(SHORT));
  }

  @Test
  void barriers() {
    assertReportsIt(() -> recipes.latch("l").await(SHORT));
    assertReportsIt(() -> recipes.barrier("b").await(SHORT));
    assertReportsIt(() -> recipes.doubleBarrier("b", 2).enter(SHORT));
    assertReportsIt(() -> session.doubleBarrier("b", 2).enter(SHORT));
  }
}
