package io.replistore.raft.internal.io.transport.tcp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.core.internal.common.util.Resolver;
import io.replistore.core.internal.common.util.Resolver.Status;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.shaded.netty.bootstrap.Bootstrap;
import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.channel.ChannelFuture;
import io.replistore.raft.shaded.netty.channel.ChannelInitializer;
import io.replistore.raft.shaded.netty.channel.ChannelOption;
import io.replistore.raft.shaded.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/** Connects to other members. */
final class Dialer {
  /** More than a cluster's members and discovered addresses together. */
  private static final int REACHED_MAX = 512;

  private final TcpPort port;
  private final TcpThreads threads;
  private final Resolver resolver;

  /** The member that last responded at each {@code host:port}, the least recent first. */
  @GuardedBy("this")
  private final Map<String, String> reached = new LinkedHashMap<>();

  Dialer(TcpPort port, TcpThreads threads) {
    this.port = port;
    this.threads = threads;
    resolver = new Resolver(threads.names(), threads::schedule);
  }

  /** Begins to connect, and returns at once. */
  void connect(RemoteMember to, ConnectionListener listener) {
    // TLS may read certificates.
    Executor thread = port.tls().isPresent() ? threads.handshakes() : threads.loop();
    var _ =
        Futures.of(() -> resolver.resolve(HostPort.of(to.address()).hostWithoutBrackets()))
            .thenAcceptAsync(found -> prepare(to, found, listener), thread)
            .exceptionally(error -> {
              fail(listener, Futures.cause(error));
              return null;
            });
  }

  private void prepare(RemoteMember to, Resolver.Result found, ConnectionListener listener) {
    HostPort address = HostPort.of(to.address());
    try {
      RemoteMember expected = expected(to, found.status());
      Optional<SSLEngine> engine =
          port.tls().map(tls -> tls.toServer(address.hostWithoutBrackets(), address.port()));
      dial(
          found.addresses().stream().map(ip -> new InetSocketAddress(ip, address.port())).toList(),
          engine,
          new DialAttempt(port, expected, found.status(), listener));
    } catch (IOException e) {
      fail(listener, e);
    }
  }

  /** Insists on the same member at an old IP address, which may have been reassigned to another. */
  private synchronized RemoteMember expected(RemoteMember to, Status status)
      throws UnknownHostException {
    if (status == Status.CURRENT || !to.name().isEmpty()) {
      return to;
    }
    String last = reached.getOrDefault(to.address(), "");
    if (last.isEmpty() && status == Status.UNRESOLVABLE) {
      throw new UnknownHostException(to.address());
    }
    return new RemoteMember(to.address(), last);
  }

  private synchronized void onReached(RemoteMember member) {
    reached.remove(member.address());
    reached.put(member.address(), member.name());
    if (reached.size() > REACHED_MAX) {
      reached.remove(reached.keySet().iterator().next());
    }
  }

  /** Tries the addresses in turn, because this machine may only be able to reach some of them. */
  private void dial(
      List<InetSocketAddress> addresses, Optional<SSLEngine> engine, DialAttempt attempt) {
    Future<Void> _ =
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
            .connect(addresses.getFirst())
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
    engine.ifPresent(e -> Pipelines.tls(channel, e, port.limits(), threads.handshakes()));
    Pipelines.plain(channel, port.limits(), new ClientHandshake(attempt, this::onReached));
  }

  private void fail(ConnectionListener listener, Throwable cause) {
    if (!port.isClosed()) {
      listener.onConnectFailed(Causes.classify(cause), Causes.describe(cause));
    }
  }
}
