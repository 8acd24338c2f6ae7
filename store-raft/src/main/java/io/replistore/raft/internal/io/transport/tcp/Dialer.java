package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.core.util.HostPort;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.tcp.Destinations.Destination;
import io.replistore.raft.shaded.netty.bootstrap.Bootstrap;
import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.channel.ChannelFuture;
import io.replistore.raft.shaded.netty.channel.ChannelInitializer;
import io.replistore.raft.shaded.netty.channel.ChannelOption;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandler;
import io.replistore.raft.shaded.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLEngine;

/** Connects to other members. */
final class Dialer {
  private final TcpPort port;
  private final TcpThreads threads;
  private final Destinations destinations = new Destinations();

  Dialer(TcpPort port, TcpThreads threads) {
    this.port = port;
    this.threads = threads;
  }

  /** Begins to connect, and returns at once. */
  void connect(RemoteMember to, ConnectionListener listener) {
    try {
      threads.names().execute(() -> prepare(to, listener));
    } catch (RejectedExecutionException e) {
      if (!port.isClosed()) {
        listener.onClosed("too many connection attempts are in progress");
      }
    } catch (OutOfMemoryError e) {
      fail(listener, e); // the system has no thread left
    }
  }

  private void prepare(RemoteMember to, ConnectionListener listener) {
    HostPort address = HostPort.of(to.address());
    try {
      Destination destination = destinations.resolve(to);
      Optional<SSLEngine> engine =
          port.tls().map(tls -> tls.toServer(address.hostWithoutBrackets(), address.port()));
      dial(destination.addresses(), engine, new DialAttempt(port, destination, listener));
    } catch (IOException | RuntimeException | Error e) {
      fail(listener, e);
    }
  }

  /** Tries the addresses in turn, because this machine may only be able to reach some of them. */
  private void dial(
      List<InetSocketAddress> addresses, Optional<SSLEngine> engine, DialAttempt attempt) {
    Future<Void> unused =
        new Bootstrap()
            .group(threads.loop())
            .disableResolver()
            .channelFactory(() -> new MemberChannel(port.counts()))
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                (int) port.limits().connectTimeout().toMillis())
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    Pipelines.configure(channel);
                  }
                })
            .connect(addresses.get(0))
            .addListener(
                (ChannelFuture connected) -> onDialed(connected, addresses, engine, attempt));
  }

  /** Every failure must be reported to the listener. */
  private void onDialed(
      ChannelFuture connected,
      List<InetSocketAddress> addresses,
      Optional<SSLEngine> engine,
      DialAttempt attempt) {
    try {
      if (connected.isSuccess()) {
        greet(connected.channel(), engine, attempt);
      } else if (addresses.size() > 1) {
        dial(addresses.subList(1, addresses.size()), engine, attempt);
      } else {
        attempt.fail(connected.cause());
      }
    } catch (RuntimeException | Error e) {
      Pipelines.close(connected.channel());
      attempt.fail(e);
    }
  }

  /** On the event loop. */
  private void greet(Channel channel, Optional<SSLEngine> engine, DialAttempt attempt) {
    engine.ifPresent(
        e -> {
          SslHandler handler = new SslHandler(e, threads.handshakes());
          handler.setHandshakeTimeoutMillis(port.limits().handshakeTimeout().toMillis());
          channel.pipeline().addLast(handler);
        });
    Pipelines.plain(channel, port.limits(), new ClientHandshake(attempt, destinations));
  }

  private void fail(ConnectionListener listener, Throwable cause) {
    if (!port.isClosed()) {
      listener.onConnectFailed(Causes.classify(cause), Causes.describe(cause));
    }
  }
}
