package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandler;
import io.replistore.raft.shaded.netty.handler.timeout.ReadTimeoutHandler;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;

/** Sets up incoming connections. */
record ConnectionAcceptor(TcpPort port, TcpThreads threads) {
  /** Accepts a new connection. On the event loop. */
  void accept(Channel channel) {
    port.callers()
        .onAccepted(channel)
        .ifPresent(
            oldest -> {
              port.rejected(
                  oldest, "backlog", "too many connections are waiting for their handshake");
              Pipelines.close(oldest);
            });
    Pipelines.onClosed(channel, () -> port.callers().onClosed(channel));
    Pipelines.configure(channel);
    if (port.tls().isEmpty()) {
      Pipelines.plain(channel, port.limits(), new ServerHandshake(port));
      addReadTimeout(channel);
    } else {
      channel.config().setAutoRead(false);
      prepareTls(channel, port.tls().get());
    }
  }

  /** Closes a connection after a long silence. Members send pings, so a silent one is gone. */
  private void addReadTimeout(Channel channel) {
    long seconds = port.limits().silenceMax().toSeconds();
    channel.pipeline().addFirst(new ReadTimeoutHandler(seconds, TimeUnit.SECONDS));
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
    SslHandler handler = new SslHandler(engine, threads.handshakes());
    handler.setHandshakeTimeoutMillis(port.limits().handshakeTimeout().toMillis());
    channel.pipeline().addLast(handler);
    Pipelines.plain(channel, port.limits(), new ServerHandshake(port));
    addReadTimeout(channel);
    channel.config().setAutoRead(true);
  }
}
