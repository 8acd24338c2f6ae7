package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The order in which a {@link RaftService} closes its parts. */
@NeedsSockets
@Timeout(120)
class ServiceDrainTest {
  private static final Duration LONGER_THAN_THE_TEST = Duration.ofHours(1);

  private final List<String> events = new CopyOnWriteArrayList<>();
  private RaftService service;

  @BeforeEach
  void open(@TempDir Path root) throws IOException {
    service =
        RaftService.open(
            Files.writeString(
                root.resolve("settings"), "replistore.cluster=a\nreplistore.member=a"),
            Map.of(
                "replistore.address",
                "127.0.0.1:" + LoopbackPorts.free(),
                "replistore.data-directory",
                root.resolve("data")));
  }

  @AfterEach
  void close() {
    service.close();
  }

  @Test
  void adjacentJobsAndWorkers_drainTogether_andOtherPartsKeepTheirOrder() {
    CountDownLatch draining = new CountDownLatch(3);
    service.closeFirst((QueueWorker) () -> events.add("last worker"));
    service.closeFirst(() -> events.add("database"));
    service.closeFirst((QueueWorker) () -> meet(draining));
    service.closeFirst((LeaderWorker) () -> meet(draining));
    service.closeFirst((ScheduledJob) () -> meet(draining));
    service.closeFirst(() -> events.add("web server"));

    service.close();

    assertThat(events)
        .containsExactly(
            "web server", "together", "together", "together", "database", "last worker");
  }

  private void meet(CountDownLatch all) {
    all.countDown();
    try {
      events.add(all.await(10, TimeUnit.SECONDS) ? "together" : "alone");
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void interruptedCaller_cutsEveryDrainShort() {
    Coordination coordination = service.store().coordination();
    for (String name : List.of("a", "b")) {
      coordination.queue(name).add("item");
      service.closeFirst(
          coordination
              .queue(name)
              .worker(
                  claim -> {
                    events.add(name);
                    new CountDownLatch(1).await();
                  },
                  o -> o.drainTimeout(LONGER_THAN_THE_TEST)));
    }
    await().until(() -> events.size() == 2);
    service.closeFirst(() -> Thread.currentThread().interrupt());

    service.close();

    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void interruptedCaller_stillWaitsForALeaderWorker() {
    CountDownLatch cutShort = new CountDownLatch(2);
    service.closeFirst(
        (QueueWorker)
            () -> {
              assertThatThrownBy(new CountDownLatch(1)::await)
                  .isInstanceOf(InterruptedException.class);
              cutShort.countDown();
            });
    service.closeFirst((LeaderWorker) () -> meet(cutShort));
    service.closeFirst(() -> Thread.currentThread().interrupt());

    service.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(events).containsExactly("together");
  }

  @Test
  void errorOfAPart_isThrownAfterAllPartsAreClosed() {
    Error first = new AssertionError("first");
    service.closeFirst(() -> events.add("database"));
    service.closeFirst(() -> {
      throw new AssertionError("second");
    });
    service.closeFirst(
        (QueueWorker)
            () -> {
              throw first;
            });

    assertThatThrownBy(service::close).isSameAs(first);
    assertThat(events).containsExactly("database");
  }

  @Test
  void threadCannotStart_theCallerClosesThePart() {
    ThreadFactory exhausted =
        work ->
            new Thread(work) {
              @Override
              public synchronized void start() {
                throw new OutOfMemoryError("unable to create native thread");
              }
            };
    List<AutoCloseable> parts =
        List.of(
            (LeaderWorker) () -> events.add("leader " + Thread.currentThread().isInterrupted()),
            (QueueWorker) () -> events.add("queue " + Thread.currentThread().isInterrupted()));

    Thread.currentThread().interrupt();
    new ServiceParts(exhausted).close(new ArrayDeque<>(parts));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(events).containsExactly("leader false", "queue true");
  }

  @Test
  void handlerClosesTheService_isNotWaitedFor() throws Exception {
    SharedQueue queue = service.store().coordination().queue("a");
    CompletableFuture<Void> closed = new CompletableFuture<>();
    service.closeFirst(
        queue.worker(
            claim -> {
              service.close();
              closed.complete(null);
            },
            o -> o.drainTimeout(LONGER_THAN_THE_TEST)));

    var _ = CompletableFuture.runAsync(() -> queue.add("item"));

    closed.get();
  }
}
