package io.replistore.simulator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.StoreException;
import io.replistore.simulator.Fault;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Simulated tests that other tests run. Most of them fail on purpose. */
final class Examples {
  private static final List<byte[]> LEAKED = new ArrayList<>();
  private static final Random STATIC_RANDOM = new Random();
  private static final AtomicInteger STATIC_COUNTER = new AtomicInteger();
  private static int earlierSeeds;

  static String id(String method) {
    return "[engine:junit-jupiter]/[class:%s]/[method:%s(%s)]"
        .formatted(Examples.class.getName(), method, Simulation.class.getName());
  }

  @Simulated
  void clusterWithFaults(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o ->
            o.config(config -> config.snapshotEntries(10))
                .application(store -> {
                  while (true) {
                    try (HeldLock held =
                        store.coordination().lock("job").lock(Duration.ofSeconds(2))) {
                      store.kv().put("/k", UUID.randomUUID() + " " + held.token());
                    } catch (StoreException e) {
                      simulation.note(e.getClass().getSimpleName());
                    }
                    Thread.sleep(500);
                  }
                }));
    cluster.injectFaults(Duration.ofSeconds(15));
    simulation.note("value " + cluster.leader().store().kv().get("/k").utf8());
  }

  @Simulated
  void randomValues(Simulation simulation) {
    simulation.note(
        List.of(
                new Random().nextLong(),
                STATIC_RANDOM.nextLong(),
                STATIC_COUNTER.incrementAndGet(),
                new SecureRandom().nextLong(),
                ThreadLocalRandom.current().nextLong(),
                Math.random(),
                UUID.randomUUID(),
                Instant.now(),
                new Object().hashCode(),
                Set.of("a", "b", "c", "d", "e"))
            .toString());
    IntStream.range(0, 8).parallel().forEach(i -> simulation.note("element " + i));
  }

  @Simulated
  void lostUpdate(Simulation simulation) throws InterruptedException {
    AtomicInteger counter = new AtomicInteger();
    Thread other = new Thread(() -> counter.set(counter.get() + 1));
    other.start();
    Thread.sleep(0);
    counter.set(counter.get() + 1);
    other.join();
    simulation.note("both have ended");
    assertThat(counter).hasValue(2);
  }

  /** Only static atomic counters are reset between seeds. */
  @Simulated
  void dependsOnEarlierSeeds(Simulation simulation) {
    simulation.sleep(Duration.ofSeconds(++earlierSeeds));
    assertThat(simulation.seed()).isEqualTo(1);
  }

  @Simulated
  void failsOnceKilled(Simulation simulation) {
    AtomicInteger starts = new AtomicInteger();
    SimulatedCluster cluster =
        simulation.cluster(
            o -> o.size(1).application(store -> assertThat(starts.incrementAndGet()).isOne()));
    cluster.injectFaults(Duration.ofSeconds(30), Fault.CLOCK_SKEW);
    cluster.injectFaults(Duration.ofSeconds(30), Fault.KILL_ALL);
  }

  /** Each event happens without a random fault. */
  @Simulated
  void applicationEvents(Simulation simulation) {
    SimulatedCluster cluster =
        simulation.cluster(o -> o.config(config -> config.sessionTtl(Duration.ofSeconds(3))));
    SimulatedMember leader = cluster.leader();
    ReplicatedStore store = leader.store();
    SharedQueue queue = store.coordination().queue("jobs");
    queue.add("job");
    var _ = leader.call(() -> queue.consumer().take(Duration.ofSeconds(5)));
    simulation.network().isolate(leader);
    leader.call(() -> catchThrowable(() -> store.kv().put("k", "v")));
    simulation.sleep(Duration.ofSeconds(4));
  }

  @Simulated
  void assertionInATask(Simulation simulation) {
    var _ = Executors.newCachedThreadPool().submit(() -> assertThat(1).isEqualTo(2));
    simulation.sleep(Duration.ofSeconds(1));
  }

  @Simulated
  void assertionInAFuture(Simulation simulation) {
    var _ = CompletableFuture.runAsync(() -> assertThat(1).isEqualTo(2));
    simulation.sleep(Duration.ofSeconds(1));
  }

  @Simulated
  void leak(Simulation simulation) {
    LEAKED.add(new byte[150 << 20]);
  }

  @Simulated
  void deadlock(Simulation simulation) throws InterruptedException {
    new CountDownLatch(1).await();
  }

  @Simulated
  void endless(Simulation simulation) throws InterruptedException {
    while (true) {
      Thread.sleep(1_000);
    }
  }

  @Simulated
  void socket(Simulation simulation) throws IOException {
    new ServerSocket(0, 1, InetAddress.getLoopbackAddress()).close();
  }

  @Simulated
  void nativeWait(Simulation simulation) throws IOException {
    Pipe.open().source().read(ByteBuffer.allocate(1));
  }

  @Simulated
  void uncaught(Simulation simulation) {
    simulation.process("p", self -> new Thread(() -> List.of().get(0), "worker").start());
    simulation.sleep(Duration.ofSeconds(1));
  }

  /** The executor swallows what unwinds its task, and then waits for the next one. */
  @Simulated
  void failInExecutor(Simulation simulation) {
    var _ = Executors.newScheduledThreadPool(1).submit(() -> simulation.fail("a violation"));
    simulation.sleep(Duration.ofSeconds(1));
  }

  /** A thread of a static initializer is not simulated. */
  private static final class Outside {
    static final Thread THREAD = new Thread(LockSupport::park, "static");

    static {
      THREAD.start();
    }
  }

  @Simulated
  void realThread(Simulation simulation) throws InterruptedException {
    LockSupport.unpark(Outside.THREAD);
    new CountDownLatch(1).await();
  }
}
