package io.replistore.raft.internal.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TcpThreadsTest {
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
