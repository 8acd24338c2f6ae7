package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.Reasons;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.shaded.netty.bootstrap.ServerBootstrap;
import io.replistore.raft.shaded.netty.channel.Channel;
import io.replistore.raft.shaded.netty.channel.ChannelFuture;
import io.replistore.raft.shaded.netty.channel.ChannelInitializer;
import io.replistore.raft.shaded.netty.channel.ChannelOption;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The listening addresses of one member, and its connections. */
final class TcpPort implements NetworkPort {
  private static final int BACKLOG = 128;

  private final LocalMember local;
  private final TcpLimits limits;
  private final Optional<Tls> tls;
  private final ByteCounts counts;
  private final Network.Acceptor acceptor;
  private final RejectionLog rejections;
  private final TcpThreads threads;
  private final InboundConnections callers;
  private final Dialer dialer;
  private volatile boolean closed;
  private volatile boolean hasRejectedHandshake;

  TcpPort(
      LocalMember local,
      TcpLimits limits,
      Optional<Tls> tls,
      ByteCounts counts,
      Network.Acceptor acceptor,
      Consumer<String> rejections) {
    this.local = local;
    this.limits = limits;
    this.tls = tls;
    this.counts = counts;
    this.acceptor = acceptor;
    this.rejections = new RejectionLog(System::nanoTime, rejections);
    threads = new TcpThreads(local.name());
    callers = new InboundConnections(limits);
    dialer = new Dialer(this, threads);
  }

  void listen(String host, int port) {
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new InvalidConfigException("bindHost", host, "cannot be resolved");
    }
    ConnectionAcceptor acceptor = new ConnectionAcceptor(this, threads);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(threads.loop())
            .channelFactory(() -> new MemberChannel.Server(counts))
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    acceptor.accept(channel);
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw rejected(host, address, bound.cause());
    }
  }

  /** The exception for a failure to bind {@code address}, which {@code host} resolved to. */
  static StoreException rejected(String host, InetSocketAddress address, Throwable cause) {
    return cause instanceof BindException && isAllowed(address)
        ? new AddressInUseException(host + ":" + address.getPort())
        : new InvalidConfigException(
            "bindHost", host, "cannot be listened on, " + StoreException.describe(cause));
  }

  /**
   * Whether the address belongs to this machine and this process may use the port. Java throws the
   * same exception for that and for a port in use, with a locale-dependent message. UDP ports
   * follow the same rules but are allocated separately, so a UDP bind distinguishes the cases.
   */
  private static boolean isAllowed(InetSocketAddress address) {
    try (DatagramSocket probe = new DatagramSocket(address)) {
      return probe.isBound();
    } catch (SocketException e) {
      return false;
    }
  }

  LocalMember local() {
    return local;
  }

  TcpLimits limits() {
    return limits;
  }

  Optional<Tls> tls() {
    return tls;
  }

  ByteCounts counts() {
    return counts;
  }

  InboundConnections callers() {
    return callers;
  }

  ConnectionListener accept(String from) {
    return acceptor.accept(from);
  }

  /** Logs a rejected incoming connection; see {@link RejectionLog#rejected}. */
  void rejected(Channel channel, Object kind, String reason) {
    if (!closed) {
      String from =
          channel.remoteAddress() instanceof InetSocketAddress address
              ? String.valueOf(address.getAddress().getHostAddress())
              : "unknown";
      rejections.rejected(from, kind, Reasons.clean(reason));
    }
  }

  /** Logs it if a connection, in either direction, closes because this member is out of memory. */
  void logIfOutOfMemory(Channel channel, Throwable cause) {
    if (cause instanceof OutOfMemoryError) {
      rejected(channel, OutOfMemoryError.class, Causes.describe(cause));
    }
  }

  void onHandshakeRejected() {
    hasRejectedHandshake = true;
  }

  /** Whether some caller had other TLS settings, or belonged to another cluster. */
  boolean hasRejectedHandshake() {
    return hasRejectedHandshake;
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void connect(RemoteMember to, ConnectionListener listener) {
    if (!closed) {
      dialer.connect(to, listener);
    }
  }

  @Override
  public void probe(RemoteMember to, ConnectionListener listener) {
    if (!closed) {
      dialer.probe(to, listener);
    }
  }

  @Override
  public Optional<Executor> ownThread() {
    return Optional.of(threads::execute);
  }

  @Override
  public void close() {
    closed = true;
    threads.close();
  }
}
