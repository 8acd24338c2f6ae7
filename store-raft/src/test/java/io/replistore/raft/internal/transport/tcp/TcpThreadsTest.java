package io.replistore.raft.internal.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.core.util.ThreadFailures;
import io.replistore.raft.shaded.netty.channel.nio.NioEventLoop;
import io.replistore.raft.shaded.netty.channel.nio.NioTask;
import java.io.IOException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TcpThreadsTest {
  private final ThreadFailures failures = new ThreadFailures();

  private TcpThreads open() {
    try (ThreadFailures.Scope unused = failures.enter()) {
      return new TcpThreads("a");
    }
  }

  @Test
  @SuppressWarnings("deprecation") // Netty 4.2 still supports its former event loop API.
  void loop_endsAfterError_failsTheMember() throws IOException {
    Pipe pipe = Pipe.open();
    try (TcpThreads threads = open();
        Pipe.SinkChannel sink = pipe.sink();
        Pipe.SourceChannel unused = pipe.source()) {
      sink.configureBlocking(false);
      NioTask<SelectableChannel> failing =
          new NioTask<>() {
            @Override
            public void channelReady(SelectableChannel channel, SelectionKey key) {
              throw new OutOfMemoryError("on purpose");
            }

            @Override
            public void channelUnregistered(SelectableChannel channel, Throwable cause) {}
          };
      ((NioEventLoop) threads.loop().next()).register(sink, SelectionKey.OP_WRITE, failing);

      await().until(() -> failures.first() instanceof MemoryExhaustedException);
    }
  }

  @Test
  void execute_taskThrowsError_failsTheMember() {
    try (TcpThreads threads = open()) {
      threads.execute(
          () -> {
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
        .execute(
            () -> {
              try {
                busy.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    AtomicBoolean isInterrupted = new AtomicBoolean();
    Thread closing =
        new Thread(
            () -> {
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
