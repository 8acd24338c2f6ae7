package io.replistore.gateway.port;

import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.shaded.netty.channel.EventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.IoEventLoop;
import io.replistore.gateway.shaded.netty.channel.IoHandlerFactory;
import io.replistore.gateway.shaded.netty.channel.MultiThreadIoEventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.ServerChannel;
import io.replistore.gateway.shaded.netty.channel.SingleThreadIoEventLoop;
import io.replistore.gateway.shaded.netty.channel.socket.nio.NioServerSocketChannel;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a gateway working after an {@link Error} on one of its threads. The lost task may have been
 * the next response of any call or watch, so all connections are closed, and clients resume on new
 * ones. Stopping instead would go unnoticed, because liveness covers only the store.
 */
final class ErrorRecovery implements AutoCloseable {
  private static final Log log = Slf4jLog.of(ErrorRecovery.class);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  static {
    LockSupport.parkNanos(0); // Resolving a class on first use needs memory.
  }

  private final Runnable closeConnections;
  private volatile boolean closed;

  ErrorRecovery(Runnable closeConnections) {
    this.closeConnections = closeConnections;
  }

  /** Returns once there was enough memory to recover, or the gateway is closed. */
  void recover(Error error) {
    while (!closed) {
      // First, so that an event loop whose error persists does not spin.
      LockSupport.parkNanos(PAUSE_NANOS);
      try {
        closeConnections.run();
        log.error("a gateway thread failed; closed all client connections", error);
        return;
      } catch (OutOfMemoryError | InternalError e) {
        // The JDK wraps an OutOfMemoryError that occurs while it links a lambda.
      }
    }
  }

  /** Runs {@code work}, and recovers from its error before throwing it. */
  void run(Runnable work) {
    try {
      work.run();
    } catch (Error e) {
      recover(e);
      throw e;
    }
  }

  /** Event loops that continue after an error. Netty's own end, and are never replaced. */
  EventLoopGroup loops(int count, ThreadFactory threads, IoHandlerFactory io) {
    return new MultiThreadIoEventLoopGroup(count, threads, io) {
      @Override
      protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... args) {
        return new SingleThreadIoEventLoop(this, executor, handlers) {
          @Override
          protected void run() {
            do {
              try {
                super.run();
                return;
              } catch (Error e) {
                recover(e);
              }
            } while (!isShuttingDown());
          }
        };
      }
    };
  }

  /** A listening socket. After an error, Netty's own needs memory to resume accepting. */
  ServerChannel newServerChannel() {
    return new NioServerSocketChannel() {
      @Override
      protected int doReadMessages(List<Object> accepted) throws Exception {
        try {
          return super.doReadMessages(accepted);
        } catch (Error e) {
          recover(e);
          return 0;
        }
      }
    };
  }

  /** A timer whose periodic tasks continue after an error. The JDK's silently cancels them. */
  ScheduledExecutorService timer(ThreadFactory threads) {
    return new ScheduledThreadPoolExecutor(1, threads) {
      @Override
      public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return super.schedule(surviving(task), delay, unit);
      }

      @Override
      public ScheduledFuture<?> scheduleWithFixedDelay(
          Runnable task, long first, long delay, TimeUnit unit) {
        return super.scheduleWithFixedDelay(surviving(task), first, delay, unit);
      }
    };
  }

  private Runnable surviving(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (Error e) {
        recover(e);
      }
    };
  }

  @Override
  public void close() {
    closed = true;
  }
}
