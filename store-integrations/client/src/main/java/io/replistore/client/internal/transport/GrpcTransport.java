package io.replistore.client.internal.transport;

import io.replistore.api.internal.GrpcNetty;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.util.DaemonThreadFactory;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.common.util.Resolver;
import io.replistore.gateway.shaded.grpc.netty.InternalNettyChannelBuilder;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.gateway.shaded.netty.channel.EventLoop;
import io.replistore.gateway.shaded.netty.channel.EventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.MultiThreadIoEventLoopGroup;
import io.replistore.gateway.shaded.netty.channel.nio.NioIoHandler;
import io.replistore.gateway.shaded.netty.handler.codec.http2.Http2SecurityUtil;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.replistore.gateway.shaded.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.replistore.gateway.shaded.netty.handler.ssl.ClientAuth;
import io.replistore.gateway.shaded.netty.handler.ssl.JdkSslContext;
import io.replistore.gateway.shaded.netty.handler.ssl.SslContext;
import io.replistore.gateway.shaded.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** gRPC over TCP, on one event loop. */
public final class GrpcTransport implements Transport {
  static {
    GrpcNetty.configure();
  }

  private static final ApplicationProtocolConfig HTTP_2 =
      new ApplicationProtocolConfig(
          Protocol.ALPN,
          SelectorFailureBehavior.NO_ADVERTISE,
          SelectedListenerFailureBehavior.ACCEPT,
          "h2");

  /**
   * Limits how much of a download precedes the response to a renewal. gRPC raises it on a fast
   * link.
   */
  private static final int WINDOW_BYTES = 64 << 10;

  private final EventLoop events;
  private final EventLoopGroup group;
  private final Loop loop = new NettyLoop();
  private final Optional<Supplier<SSLContext>> tls;
  private final Executor blocking;
  private final Resolver resolver;
  private final int responseBytesMax;

  /**
   * Starts no thread yet.
   *
   * @param tls called for each connection, so that renewed certificates are used
   * @param blocking resolves names, reads certificates, and runs handshakes
   */
  public GrpcTransport(
      String threadName,
      Optional<Supplier<SSLContext>> tls,
      Executor blocking,
      long responseBytesMax) {
    this.group =
        new MultiThreadIoEventLoopGroup(
            1, DaemonThreadFactory.named(threadName), NioIoHandler.newFactory());
    this.events = group.next();
    this.tls = tls;
    this.blocking = blocking;
    this.resolver = new Resolver(blocking, loop::schedule);
    this.responseBytesMax = (int) Math.min(responseBytesMax, Integer.MAX_VALUE);
  }

  @Override
  public Loop loop() {
    return loop;
  }

  @Override
  public CompletableFuture<List<Address>> resolve(Target target) {
    return onLoop(resolver.resolve(target.host()))
        .thenApply(found -> found.addresses().stream().map(ip -> new Address(target, ip)).toList());
  }

  @Override
  public CompletableFuture<Connection> connect(Address address, Runnable onLost) {
    return onLoop(Futures.of(() -> CompletableFuture.supplyAsync(() -> builder(address), blocking)))
        .thenApply(builder -> new GrpcConnection(builder, this::executeUnlessClosed, onLost));
  }

  private <T> CompletableFuture<T> onLoop(CompletableFuture<T> work) {
    return work.whenCompleteAsync((result, failure) -> {}, this::executeUnlessClosed);
  }

  private void executeUnlessClosed(Runnable task) {
    boolean _ = Tasks.isTaken(events, task);
  }

  private NettyChannelBuilder builder(Address address) {
    Target target = address.target();
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(new InetSocketAddress(address.ip(), target.port()))
            .eventLoopGroup(group)
            .directExecutor()
            .offloadExecutor(task -> Tasks.executeOrRun(blocking, task))
            .proxyDetector(server -> null)
            .disableRetry()
            .initialFlowControlWindow(WINDOW_BYTES)
            .maxInboundMessageSize(responseBytesMax);
    // The check rejects underscores, which the names of containers often have.
    InternalNettyChannelBuilder.disableCheckAuthority(builder);
    builder.overrideAuthority(target.toString());
    InternalNettyChannelBuilder.setStatsEnabled(builder, false);
    InternalNettyChannelBuilder.setTracingEnabled(builder, false);
    return tls.isEmpty() ? builder.usePlaintext() : builder.sslContext(context(tls.get().get()));
  }

  /** gRPC verifies the authority against the server's certificate. */
  private static SslContext context(SSLContext source) {
    return new JdkSslContext(
        source,
        true,
        Http2SecurityUtil.CIPHERS,
        SupportedCipherSuiteFilter.INSTANCE,
        HTTP_2,
        ClientAuth.NONE,
        new String[] {"TLSv1.3", "TLSv1.2"},
        false);
  }

  @Override
  public void close() {
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }

  private final class NettyLoop implements Loop {
    @Override
    public boolean isCurrent() {
      return events.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
      events.execute(task);
    }

    @Override
    public long nanos() {
      return System.nanoTime();
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      try {
        Future<?> due =
            events.schedule(
                () -> ListenerCall.run("a timer of the client", task),
                Nanos.of(delay),
                TimeUnit.NANOSECONDS);
        return () -> due.cancel(false);
      } catch (RejectedExecutionException e) {
        return () -> {};
      }
    }
  }
}
