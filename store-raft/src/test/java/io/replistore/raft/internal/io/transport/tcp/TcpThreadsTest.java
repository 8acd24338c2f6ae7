package io.replistore.raft.internal.io.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.shaded.netty.channel.IoEventLoop;
import io.replistore.raft.shaded.netty.channel.IoRegistration;
import io.replistore.raft.shaded.netty.channel.nio.NioIoOps;
import io.replistore.raft.shaded.netty.channel.nio.NioSelectableChannelIoHandle;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TcpThreadsTest {
  private final ThreadFailures failures = new ThreadFailures();

  private TcpThreads open() {
    return failures.whileOpening(() -> new TcpThreads("a"));
  }

  @Test
  void loop_endsAfterError_failsTheMember() throws Exception {
    Pipe pipe = Pipe.open();
    try (TcpThreads threads = open();
        Pipe.SinkChannel sink = pipe.sink();
        Pipe.SourceChannel _ = pipe.source()) {
      sink.configureBlocking(false);
      NioSelectableChannelIoHandle<SelectableChannel> failing =
          new NioSelectableChannelIoHandle<>(sink) {
            @Override
            protected void handle(SelectableChannel channel, SelectionKey key) {
              throw new OutOfMemoryError("on purpose");
            }
          };
      IoEventLoop loop = (IoEventLoop) threads.loop().next();
      IoRegistration registration = loop.register(failing).get();
      loop.execute(() -> registration.submit(NioIoOps.WRITE));

      await().until(() -> failures.first() instanceof MemoryExhaustedException);
    }
  }

  @Test
  void execute_taskThrowsError_failsTheMember() {
    try (TcpThreads threads = open()) {
      threads.execute(() -> {
        throw new OutOfMemoryError("on purpose");
      });

      await().until(() -> failures.first() instanceof OutOfMemoryError);
    }
  }

  @Test
  void close_isNotAFailure() {
    try (TcpThreads threads = open()) {
      threads.execute(() -> {});
    }

    assertThat(failures.first()).isNull();
  }

  @Test
  void close_interrupted_continuesWaitingForItsThreads() throws Exception {
    TcpThreads threads = new TcpThreads("a");
    CountDownLatch busy = new CountDownLatch(1);
    threads
        .loop()
        .execute(() -> {
          try {
            busy.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    AtomicBoolean isInterrupted = new AtomicBoolean();
    Thread closing =
        new Thread(() -> {
          threads.close();
          isInterrupted.set(Thread.currentThread().isInterrupted());
        });
    closing.start();
    await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);

    closing.interrupt();
    await()
        .until(() -> !closing.isInterrupted() && closing.getState() == Thread.State.TIMED_WAITING);
    busy.countDown();
    closing.join();

    assertThat(threads.loop().isTerminated()).isTrue();
    assertThat(isInterrupted).isTrue();
  }
}
