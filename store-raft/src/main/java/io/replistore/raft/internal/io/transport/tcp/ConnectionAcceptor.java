package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.handler.timeout.ReadTimeoutException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLEngine;

/** Sets up incoming connections. */
record ConnectionAcceptor(TcpPort port, TcpThreads threads) {
  /** Accepts a new connection. On the event loop. */
  void accept(Channel channel) {
    port.callers()
        .onAccepted(channel)
        .ifPresent(oldest -> {
          port.rejected(oldest, "backlog", "too many connections are waiting for their handshake");
          Pipelines.close(oldest);
        });
    Pipelines.onClosed(channel, () -> port.callers().onClosed(channel));
    Pipelines.configure(channel);
    closeWhenSilent((MemberChannel) channel);
    if (port.tls().isEmpty()) {
      Pipelines.plain(channel, port.limits(), new ServerHandshake(port));
    } else {
      channel.config().setAutoRead(false);
      prepareTls(channel, port.tls().get());
    }
  }

  /**
   * Closes a connection that is silent between two checks. Members send pings, so a silent one is
   * gone. A handler in the pipeline would cost time for each message.
   */
  private void closeWhenSilent(MemberChannel channel) {
    AtomicLong checkedBytes = new AtomicLong();
    Runnable check =
        () -> {
          if (checkedBytes.getAndSet(channel.movedBytes()) == channel.movedBytes()) {
            channel.pipeline().fireExceptionCaught(ReadTimeoutException.INSTANCE);
          }
        };
    long nanos = port.limits().silenceMax().toNanos();
    Future<?> checks =
        channel.eventLoop().scheduleWithFixedDelay(check, nanos, nanos, TimeUnit.NANOSECONDS);
    Pipelines.onClosed(channel, () -> checks.cancel(false));
  }

  private void prepareTls(Channel channel, Tls tls) {
    try {
      threads.handshakes().execute(() -> startTls(channel, tls));
    } catch (RejectedExecutionException e) {
      Pipelines.close(channel);
    }
  }

  private void startTls(Channel channel, Tls tls) {
    SSLEngine engine;
    try {
      engine = tls.ofClient();
    } catch (RuntimeException e) {
      port.rejected(
          channel, "certificate", "our own certificate cannot be used: " + e.getMessage());
      Pipelines.close(channel);
      return;
    }
    try {
      channel.eventLoop().execute(() -> startTls(channel, engine));
    } catch (RejectedExecutionException e) {
      // Closing.
    }
  }

  private void startTls(Channel channel, SSLEngine engine) {
    Pipelines.tls(channel, engine, port.limits(), threads.handshakes());
    Pipelines.plain(channel, port.limits(), new ServerHandshake(port));
    channel.config().setAutoRead(true);
  }
}
