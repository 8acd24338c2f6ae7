package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceRegistry;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Many registrations on three members, through a leader change and a pause longer than their TTL.
 * {@code -Dreplistore.full=true} runs 30,000 on disk with the default timeouts, pauses for 20 s,
 * and also pauses the whole cluster. Each phase prints its measurements.
 */
class RegistryAtScaleTest {
  private static final boolean FULL = Boolean.getBoolean("replistore.full");
  private static final int COUNT = FULL ? 30_000 : 900;
  private static final Duration TTL = Duration.ofSeconds(FULL ? 15 : 3);
  private static final Duration PAUSE = Duration.ofSeconds(FULL ? 20 : 3);
  private static final Duration TIMEOUT = Duration.ofMinutes(FULL ? 5 : 2);

  private final ExecutorService application = Executors.newFixedThreadPool(48);
  private final Queue<Registration> registrations = new ConcurrentLinkedQueue<>();
  private final AtomicInteger losses = new AtomicInteger();
  private final AtomicInteger leasesMax = new AtomicInteger();
  private TestCluster cluster;

  @BeforeEach
  void open(@TempDir Path directory) {
    cluster =
        TestCluster.open(o ->
            (FULL ? o.directory(directory) : o)
                .awaitTimeout(TIMEOUT)
                .config(c -> c.requestTimeout(Duration.ofSeconds(5))));
  }

  @AfterEach
  void close() {
    application.shutdownNow();
    cluster.close();
  }

  @Test
  void leaderChangeAndPause_allRegistrationsRecover_andNoLeasesPileUp() throws Exception {
    registerAll();
    awaitRecovery("registering");

    changeLeader();
    awaitRecovery("leader change");
    if (FULL) {
      Thread.sleep(TTL.multipliedBy(2).toMillis()); // Losses would only show after a TTL.
      awaitRecovery("two TTLs later");
    }

    pause(List.of(cluster.leader()));
    awaitRecovery("leader paused");
    if (FULL) {
      pause(cluster.members());
      awaitRecovery("all members paused");
    }
  }

  private static ServiceRegistry registry(TestMember member) {
    return member.store().coordination().registry("main");
  }

  private void registerAll() {
    List<TestMember> members = cluster.members();
    for (int i = 0; i < COUNT; i++) {
      ServiceRegistry registry = registry(members.get(i % members.size()));
      ServiceInstance instance = ServiceInstance.of("orders", "10.0.0.1:8080").id("i" + i);
      application.execute(() -> {
        Registration registration = registry.register(instance, o -> o.ttl(TTL).retrying());
        registration.addListener(state -> losses.addAndGet(state == State.REJOINING ? 1 : 0));
        registrations.add(registration);
      });
    }
  }

  private void changeLeader() {
    TestMember old = cluster.leader();
    MemberId target = MemberId.of(cluster.followers().get(0).name());
    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsMatching(RegistryAtScaleTest::isTransient)
        .until(() -> {
          old.store().cluster().transferLeadership(target);
          return true;
        });
    cluster.leaderOtherThan(old);
  }

  private static void pause(List<TestMember> members) throws InterruptedException {
    members.forEach(TestMember::pause);
    Thread.sleep(PAUSE.toMillis()); // The length of the fault, not a wait for its effect.
    members.forEach(TestMember::resume);
  }

  /** Waits until every instance is registered and no other lease is left. */
  private void awaitRecovery(String phase) {
    long begin = System.nanoTime();
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(FULL ? 500 : 100))
        .ignoreExceptionsMatching(RegistryAtScaleTest::isTransient)
        .untilAsserted(() -> {
          int leases = countLeases();
          assertThat(registrations.stream().filter(r -> r.state() == State.REGISTERED).count())
              .as("registered after: %s", phase)
              .isEqualTo(COUNT);
          assertThat(registry(cluster.leader()).discover("orders").size()).isEqualTo(COUNT);
          assertThat(leases).as("leases after: %s", phase).isEqualTo(COUNT);
        });
    System.out.printf(
        "%s: %d registered after %.1f s; lost meanwhile: %d; leases at most: %d%n",
        phase, COUNT, (System.nanoTime() - begin) / 1e9, losses.getAndSet(0), leasesMax.get());
    // Each instance may have a lost lease that has not expired yet, and a grant in flight.
    assertThat(leasesMax.getAndSet(0)).isLessThanOrEqualTo(3 * COUNT);
  }

  private int countLeases() {
    int leases = cluster.leader().store().leases().list().leases().size();
    leasesMax.accumulateAndGet(leases, Math::max);
    return leases;
  }

  private static boolean isTransient(Throwable failure) {
    return failure instanceof UnavailableException || failure instanceof IndeterminateException;
  }
}
