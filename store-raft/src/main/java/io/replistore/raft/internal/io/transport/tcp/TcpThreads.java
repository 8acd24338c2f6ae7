package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.shaded.netty.channel.EventLoopGroup;
import io.replistore.raft.shaded.netty.channel.MultiThreadIoEventLoopGroup;
import io.replistore.raft.shaded.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** The daemon threads of one member's connections; all have exited when closing returns. */
final class TcpThreads implements AutoCloseable {
  private static final Log log = Slf4jLog.of(TcpThreads.class);
  private static final int NAMES_MAX = 4;
  private static final int HANDSHAKES_MAX = 2;
  private static final long END_SECONDS_MAX = 10;

  private final List<Thread> started = new CopyOnWriteArrayList<>();
  private final EventLoopGroup loop;
  private final ExecutorService names;
  private final ExecutorService handshakes;
  private final ThreadFailures failures = ThreadFailures.current();

  /** Created in advance, because there is no memory when it is needed. */
  private final MemoryExhaustedException loopEnded =
      new MemoryExhaustedException(
          "the network thread ended after an Error, most likely OutOfMemoryError", null);

  private volatile boolean closed;

  TcpThreads(String member) {
    String prefix = "replistore-" + member + "-";
    ThreadFactory factory = DaemonThreadFactory.named(prefix + "network");
    ThreadFactory tracked = work -> track(factory.newThread(() -> runLoop(work)));
    loop = new MultiThreadIoEventLoopGroup(1, tracked, NioIoHandler.newFactory());
    names = DaemonThreads.pool(prefix + "names", NAMES_MAX);
    handshakes = DaemonThreads.pool(prefix + "handshake", HANDSHAKES_MAX);
  }

  /** Netty ends its loop after an {@link Error}, and passes the error only to its logger. */
  private void runLoop(Runnable work) {
    work.run();
    if (!closed) {
      failures.report(loopEnded);
    }
  }

  private Thread track(Thread thread) {
    started.add(thread);
    return thread;
  }

  /** Reads and writes; never blocked. */
  EventLoopGroup loop() {
    return loop;
  }

  /** Runs the member's own tasks on {@link #loop}, which would only log their errors. */
  void execute(Runnable task) {
    loop.execute(failures.guard(task));
  }

  void schedule(Duration delay, Runnable task) {
    var _ = loop.schedule(failures.guard(task), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Resolves host names, which can be slow for names that do not exist. */
  ExecutorService names() {
    return names;
  }

  /** Reads certificates, verifies signatures. */
  ExecutorService handshakes() {
    return handshakes;
  }

  @Override
  public void close() {
    closed = true;
    boolean interrupted = Thread.interrupted();
    var _ = loop.shutdownGracefully(0, END_SECONDS_MAX, TimeUnit.SECONDS);
    for (Thread thread : started) {
      interrupted |= join(thread);
    }
    DaemonThreads.close(names);
    DaemonThreads.close(handshakes);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits until {@code thread} has ended, also after an interrupt: the port is bound until then.
   *
   * @return whether the caller was interrupted
   */
  private static boolean join(Thread thread) {
    Deadline deadline = Deadline.inRealTime(Duration.ofSeconds(END_SECONDS_MAX));
    boolean interrupted = false;
    while (thread.isAlive() && !deadline.isOver()) {
      try {
        TimeUnit.NANOSECONDS.timedJoin(thread, deadline.leftNanos());
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (thread.isAlive()) {
      log.warn("a network thread did not stop in time thread={}", thread.getName());
    }
    return interrupted;
  }
}
