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
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Connects to other members. */
final class Dialer {
  /** More than a cluster's members and discovered addresses together. */
  private static final int REACHED_MAX = 512;

  private final TcpPort port;
  private final TcpThreads threads;
  private final Resolver resolver;

  /** The member that last responded at each {@code host:port}, the least recent first. */
  @GuardedBy("this")
  private final Map<String, Reached> reached = new LinkedHashMap<>();

  private record Reached(String name, InetSocketAddress at) {}

  Dialer(TcpPort port, TcpThreads threads) {
    this.port = port;
    this.threads = threads;
    resolver = new Resolver(threads.names(), threads::schedule);
  }

  /** Begins to connect, and returns at once. */
  void connect(RemoteMember to, ConnectionListener listener) {
    resolve(to, listener, all -> all);
  }

  /** Like {@link #connect}, but tries only the {@linkplain #decisive decisive} IP address. */
  void probe(RemoteMember to, ConnectionListener listener) {
    resolve(to, listener, all -> List.of(decisive(to, all)));
  }

  private void resolve(
      RemoteMember to, ConnectionListener listener, UnaryOperator<List<InetSocketAddress>> choice) {
    // TLS may read certificates.
    Executor thread = port.tls().isPresent() ? threads.handshakes() : threads.loop();
    var _ =
        Futures.of(() -> resolver.resolve(HostPort.of(to.address()).hostWithoutBrackets()))
            .thenAcceptAsync(found -> prepare(to, found, listener, choice), thread)
            .exceptionally(error -> {
              fail(listener, Futures.cause(error));
              return null;
            });
  }

  private void prepare(
      RemoteMember to,
      Resolver.Result found,
      ConnectionListener listener,
      UnaryOperator<List<InetSocketAddress>> choice) {
    HostPort address = HostPort.of(to.address());
    try {
      RemoteMember expected = expected(to, found.status());
      Optional<SSLEngine> engine =
          port.tls().map(tls -> tls.toServer(address.hostWithoutBrackets(), address.port()));
      List<InetSocketAddress> all =
          found.addresses().stream().map(ip -> new InetSocketAddress(ip, address.port())).toList();
      DialAttempt attempt = new DialAttempt(port, expected, found.status(), listener);
      new Dial(choice.apply(all), decisive(to, all), engine, attempt).next();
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
    Reached last = reached.get(to.address());
    if (last == null && status == Status.UNRESOLVABLE) {
      throw new UnknownHostException(to.address());
    }
    return last == null ? to : new RemoteMember(to.address(), last.name);
  }

  /**
   * The IP address whose failure shows whether the member is running: the one that last worked, or
   * else the last one. The member may never have listened at the others.
   */
  private synchronized InetSocketAddress decisive(RemoteMember to, List<InetSocketAddress> all) {
    Reached last = reached.get(to.address());
    return last != null && all.contains(last.at) ? last.at : all.getLast();
  }

  private synchronized void onReached(RemoteMember member, InetSocketAddress at) {
    reached.remove(member.address());
    reached.put(member.address(), new Reached(member.name(), at));
    if (reached.size() > REACHED_MAX) {
      reached.remove(reached.keySet().iterator().next());
    }
  }

  private void fail(ConnectionListener listener, Throwable cause) {
    if (!port.isClosed()) {
      listener.onConnectFailed(Causes.classify(cause), Causes.describe(cause));
    }
  }

  /** Tries the addresses in turn, because this machine may only be able to reach some of them. */
  private final class Dial {
    private final Iterator<InetSocketAddress> addresses;
    private final InetSocketAddress decisive;
    private final Optional<SSLEngine> engine;
    private final DialAttempt attempt;
    private @Nullable Throwable failure;

    Dial(
        List<InetSocketAddress> addresses,
        InetSocketAddress decisive,
        Optional<SSLEngine> engine,
        DialAttempt attempt) {
      this.addresses = addresses.iterator();
      this.decisive = decisive;
      this.engine = engine;
      this.attempt = attempt;
    }

    void next() {
      InetSocketAddress address = addresses.next();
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
              .connect(address)
              .addListener((ChannelFuture connected) -> onDialed(connected, address));
    }

    /** Every failure must be reported to the listener. */
    private void onDialed(ChannelFuture connected, InetSocketAddress address) {
      try {
        if (connected.isSuccess()) {
          greet(connected.channel(), address);
          return;
        }
        if (failure == null || address.equals(decisive)) {
          failure = connected.cause();
        }
        if (addresses.hasNext()) {
          next();
        } else {
          attempt.fail(failure);
        }
      } catch (RuntimeException | Error e) {
        Pipelines.close(connected.channel());
        attempt.fail(e);
      }
    }

    /** On the event loop. */
    private void greet(Channel channel, InetSocketAddress address) {
      engine.ifPresent(e -> Pipelines.tls(channel, e, port.limits(), threads.handshakes()));
      ClientHandshake handshake =
          new ClientHandshake(attempt, member -> onReached(member, address));
      Pipelines.plain(channel, port.limits(), handshake);
    }
  }
}
