package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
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
  void workers_drainTogether_inThePlaceOfTheOneThatIsAPart() {
    CountDownLatch leading = new CountDownLatch(2);
    CountDownLatch draining = new CountDownLatch(2);
    LeaderHandler handler =
        leadership -> {
          try {
            leading.countDown();
            new CountDownLatch(1).await();
          } finally {
            draining.countDown();
            events.add(draining.await(10, TimeUnit.SECONDS) ? "together" : "alone");
          }
        };
    Coordination coordination = service.store().coordination();
    coordination.election("a").worker(handler);
    service.closeFirst(() -> events.add("database"));
    service.closeFirst(coordination.election("b").worker(handler));
    service.closeFirst(() -> events.add("web server"));
    service.closeFirst(() -> Thread.currentThread().interrupt());
    await().until(() -> leading.getCount() == 0);

    service.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(events).containsExactly("web server", "together", "together", "database");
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
