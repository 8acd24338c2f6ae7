package io.replistore.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.gateway.shaded.netty.channel.IoEventLoop;
import io.replistore.gateway.shaded.netty.channel.IoRegistration;
import io.replistore.gateway.shaded.netty.channel.nio.NioIoOps;
import io.replistore.gateway.shaded.netty.channel.nio.NioSelectableChannelIoHandle;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GatewayThreadsTest {
  /** Inheritable, as in security frameworks, so that the child threads of a request have it too. */
  private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

  @Test
  void timer_periodicTaskThrowsError_closesConnectionsAndRunsAgain() throws InterruptedException {
    CountDownLatch closed = new CountDownLatch(2);
    try (GatewayThreads threads = new GatewayThreads()) {
      threads.afterError(closed::countDown);
      var _ =
          threads
              .timer()
              .scheduleWithFixedDelay(GatewayThreadsTest::fail, 0, 1, TimeUnit.MILLISECONDS);

      assertThat(closed.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void eventLoop_errorDuringIo_closesConnectionsAndContinues() throws Exception {
    CountDownLatch closed = new CountDownLatch(1);
    Pipe pipe = Pipe.open();
    try (GatewayThreads threads = new GatewayThreads();
        Pipe.SinkChannel sink = pipe.sink();
        Pipe.SourceChannel _ = pipe.source()) {
      threads.afterError(closed::countDown);
      sink.configureBlocking(false);
      IoEventLoop loop = (IoEventLoop) threads.newAcceptingLoop().next();
      var failing =
          new NioSelectableChannelIoHandle<Pipe.SinkChannel>(sink) {
            @Override
            protected void handle(Pipe.SinkChannel channel, SelectionKey key) {
              key.cancel();
              fail();
            }
          };
      IoRegistration registration = loop.register(failing).get();
      loop.execute(() -> registration.submit(NioIoOps.WRITE));

      assertThat(closed.await(30, TimeUnit.SECONDS)).isTrue();
      assertThat(loop.submit(loop::isShuttingDown).get()).isFalse();
    }
  }

  private static void fail() {
    throw new OutOfMemoryError("on purpose");
  }

  @Test
  void threads_doNotInheritTheContextOfTheirCreator() {
    ClassLoader ofOpener = Thread.currentThread().getContextClassLoader();
    try (GatewayThreads threads = new GatewayThreads()) {
      Executor connections = threads.newConnectionLoops();
      USER.set("ann");
      Thread.currentThread().setContextClassLoader(null);
      for (Executor pool : List.of(threads.responses(), connections, threads.timer())) {
        assertThat(CompletableFuture.supplyAsync(USER::get, pool).join()).isNull();
        assertThat(
                CompletableFuture.supplyAsync(
                        () -> Thread.currentThread().getContextClassLoader(), pool)
                    .join())
            .isSameAs(ofOpener);
      }
    } finally {
      USER.remove();
      Thread.currentThread().setContextClassLoader(ofOpener);
    }
  }
}
