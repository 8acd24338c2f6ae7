package io.replistore.gateway.port;

import io.replistore.gateway.shaded.netty.channel.EventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.ServerChannel;
import io.replistore.gateway.shaded.netty.channel.nio.NioIoHandler;
import io.replistore.gateway.shaded.netty.util.ResourceLeakDetector;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads of a gateway.
 *
 * <table>
 * <caption>Thread pools</caption>
 * <tr><td>connections</td><td>read requests, and write what is ready</td></tr>
 * <tr><td>answers</td><td>read the store, and build all but the shortest messages</td></tr>
 * <tr><td>blocking</td><td>fetch member lists, hashes and the like</td></tr>
 * <tr><td>backups</td><td>make backups, as fast as clients read them</td></tr>
 * <tr><td>passwords</td><td>hash passwords, and leave half of the CPUs to other work</td></tr>
 * </table>
 */
final class GatewayThreads implements AutoCloseable {
  private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
  private static final int BLOCKING_MAX = 8;
  private static final int BLOCKING_WAITING_MAX = 1000;
  private static final int BACKUPS_MAX = 2;
  private static final int PASSWORDS_MAX = Math.max(1, PROCESSORS / 2);
  private static final int PASSWORDS_WAITING_MAX = 32;

  static {
    // Only gateways use this copy of Netty. By default its leak detector samples buffers, which
    // costs up to 4 % of a member's CPU time. An explicit setting is still honored.
    if (ResourceLeakDetector.getLevel() == ResourceLeakDetector.Level.SIMPLE) {
      ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }
  }

  private volatile Runnable closeConnections = () -> {};
  private final ErrorRecovery recovery = new ErrorRecovery(() -> closeConnections.run());
  private final List<EventLoopGroup> groups = new CopyOnWriteArrayList<>();
  private final ExecutorService responses =
      Executors.newFixedThreadPool(Math.max(2, PROCESSORS), named("answer"));
  private final ThreadPoolExecutor blocking =
      new ThreadPoolExecutor(
          BLOCKING_MAX,
          BLOCKING_MAX,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(BLOCKING_WAITING_MAX),
          named("blocking"));
  private final ExecutorService backups =
      new ThreadPoolExecutor(
          0, BACKUPS_MAX, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), named("backup"));
  private final ThreadPoolExecutor passwords =
      new ThreadPoolExecutor(
          PASSWORDS_MAX,
          PASSWORDS_MAX,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(PASSWORDS_WAITING_MAX),
          named("password"));
  private final ScheduledExecutorService timer = recovery.timer(named("timer"));

  GatewayThreads() {
    blocking.allowCoreThreadTimeOut(true);
    passwords.allowCoreThreadTimeOut(true);
  }

  private EventLoopGroup loops(int count, String name) {
    EventLoopGroup group = recovery.loops(count, named(name), NioIoHandler.newFactory());
    groups.add(group);
    return group;
  }

  /**
   * Shared threads: they inherit no thread-locals, such as a request's user, but use the context
   * class loader of the thread that opens the gateway.
   */
  ThreadFactory named(String name) {
    AtomicInteger number = new AtomicInteger();
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task -> {
      String full = "gateway-" + name + "-" + number.incrementAndGet();
      Thread thread = new Thread(null, () -> recovery.run(task), full, 0, false);
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }

  /** Sets how to close all connections after an error; see {@link ErrorRecovery}. */
  void afterError(Runnable action) {
    closeConnections = action;
  }

  ServerChannel newServerChannel() {
    return recovery.newServerChannel();
  }

  EventLoopGroup newAcceptingLoop() {
    return loops(1, "accept");
  }

  EventLoopGroup newConnectionLoops() {
    return loops(PROCESSORS, "connection");
  }

  Executor responses() {
    return responses;
  }

  Executor blocking() {
    return blocking;
  }

  Executor backups() {
    return backups;
  }

  Executor passwords() {
    return passwords;
  }

  ScheduledExecutorService timer() {
    return timer;
  }

  /** Stops the threads. Blocking calls are interrupted, and end when they notice. */
  @Override
  public void close() {
    recovery.close();
    timer.shutdownNow();
    blocking.shutdownNow();
    backups.shutdownNow();
    passwords.shutdownNow();
    responses.shutdown();
    for (EventLoopGroup group : groups) {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
  }
}
