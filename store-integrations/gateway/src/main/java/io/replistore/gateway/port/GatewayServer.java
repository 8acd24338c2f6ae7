package io.replistore.gateway.port;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.internal.GrpcNetty;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayLimits;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.console.ClusterOverview;
import io.replistore.gateway.console.RequestMetrics;
import io.replistore.gateway.http.AdminPages;
import io.replistore.gateway.http.ConsolePages;
import io.replistore.gateway.http.HealthPages;
import io.replistore.gateway.http.HttpCalls;
import io.replistore.gateway.http.JsonCalls;
import io.replistore.gateway.http.KeyCount;
import io.replistore.gateway.http.MetricsPage;
import io.replistore.gateway.http.OriginCheck;
import io.replistore.gateway.http.Pages;
import io.replistore.gateway.http.StoreLatencies;
import io.replistore.gateway.http.StoreMeters;
import io.replistore.gateway.rpc.GrpcUploads;
import io.replistore.gateway.rpc.LargeRanges;
import io.replistore.gateway.service.AdminAccess;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.service.flow.UploadLimits;
import io.replistore.gateway.shaded.grpc.Server;
import io.replistore.gateway.shaded.grpc.netty.NettyServerBuilder;
import io.replistore.gateway.shaded.netty.util.concurrent.FastThreadLocal;
import io.replistore.gateway.shaded.netty.util.internal.PlatformDependent;
import io.replistore.gateway.translate.EtcdIds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** An open gateway: serves a {@link GatewayCore} on its ports, over gRPC and HTTP. */
public final class GatewayServer implements AutoCloseable {

  private static final long CLOSE_SECONDS = 2;

  private static final int HANDSHAKE_DAYS = 365;

  /** A request may take this many request timeouts to arrive. */
  private static final int UPLOAD_TIMEOUTS = 10;

  /** With its copies, the largest request needs a budget of this many times its size. */
  private static final long LARGEST_REQUESTS = 8;

  private final List<ListenEndpoint> listeners;
  private final GatewayCore core;
  private final Server server;
  private final GatewayConfig config;

  private GatewayServer(
      ReplicatedStore store,
      GatewayConfig config,
      List<ListenEndpoint> listeners,
      OriginCheck originCheck,
      boolean awaitsRoot)
      throws IOException {
    this.config = config;
    this.listeners = listeners;
    this.core = new GatewayCore(store, config, this::clientUrls);
    try {
      if (awaitsRoot) {
        authenticator().rejectUntilEnabled();
      }
      this.server = build(store, originCheck);
      server.start();
      core.own(server::shutdownNow);
      core.context.urls().publish(store.cluster());
      core.own(core.context.metadata().follow(this::clientUrls, core.delayed));
      core.context.pendingMembers().resume(store.cluster());
    } catch (IOException | RuntimeException | Error e) {
      core.close();
      throw e;
    }
  }

  private Server build(ReplicatedStore store, OriginCheck originCheck) {
    GatewayLimits limits = core.limits;
    GatewayContext context = core.context;
    EtcdIds identity = context.identity();
    config
        .tls()
        .ifPresent(tls ->
            core.own(
                MonitoringExtensions.of(store.monitoring())
                    .monitorCertificates("gateway", tls.contexts())));
    ConnectionCount connections = new ConnectionCount(limits.connectionsMax());
    core.threads.afterError(connections::closeAll);
    ClientTraffic traffic = new ClientTraffic();
    StoreLatencies times = new StoreLatencies(identity);
    core.own(store.monitoring().addTimingListener(times));

    UploadLimits uploads =
        new UploadLimits(
            limits.requestBytesMax(), limits.requestTimeout().multipliedBy(UPLOAD_TIMEOUTS));
    HttpCalls http =
        new HttpCalls(
            new JsonCalls(core.calls, core.limiter, core.budget, limits.connectionCallsMax()),
            new Pages(
                new HealthPages(context.authenticator()::failure),
                new MetricsPage(
                    core.counts,
                    new MetricsPage.Clients(
                        connections::get, traffic::receivedBytes, traffic::sentBytes),
                    times,
                    new KeyCount(store),
                    new StoreMeters(store, core.threads.blocking()),
                    identity,
                    core.threads.blocking()),
                config.hasConsole()
                    ? Optional.of(console(store, context, config))
                    : Optional.empty()),
            originCheck,
            core.callers,
            uploads);
    NettyServerBuilder builder = builder(limits);
    builder.addStreamTracerFactory(traffic);
    builder.protocolNegotiator(
        new PortNegotiator(
            new Protocols(
                http,
                GrpcUploads.installer(core.calls, uploads),
                new Admission(config, listeners),
                accounts(limits)),
            config
                .tls()
                .map(tls ->
                    new ServerTls(tls, config.certificatesNameUsers(), core.threads.responses())),
            listeners,
            connections));
    LargeRanges largeRanges = new LargeRanges(context, core.limiter, core.budget, traffic::addSent);
    core.grpcServices(largeRanges).forEach(builder::addService);
    return builder.build();
  }

  public static GatewayServer open(ReplicatedStore store, GatewayConfig config) {
    return open(store, config, false);
  }

  /** With {@code awaitsRoot}, no client has access until authentication has been enabled. */
  static GatewayServer open(ReplicatedStore store, GatewayConfig config, boolean awaitsRoot) {
    GrpcNetty.configure();
    // Validate the configuration before anything is opened.
    List<ListenEndpoint> listeners = ListenAddresses.of(config);
    OriginCheck originCheck =
        new OriginCheck(config.clientUrls(), config.hosts(), config.origins());
    config.tls().ifPresent(tls -> Objects.requireNonNull(tls.contexts().get(), "context"));

    try {
      return new GatewayServer(store, config, listeners, originCheck, awaitsRoot);
    } catch (IOException e) {
      throw new AddressInUseException(String.join(", ", config.addresses()));
    } finally {
      releaseCallingThread();
    }
  }

  /**
   * Netty's thread-locals would retain the class loader for as long as the caller's thread lives.
   */
  private static void releaseCallingThread() {
    FastThreadLocal.removeAll();
  }

  private static ConnectionResources.Factory accounts(GatewayLimits limits) {
    // gRPC uploads are in direct memory, whose limit may be below the heap size.
    long pending = Math.min(limits.pendingBytesMax(), PlatformDependent.maxDirectMemory() / 2);
    return ConnectionResources.sharing(
        Math.max(pending, LARGEST_REQUESTS * limits.requestBytesMax()), limits.watchBytesMax());
  }

  private NettyServerBuilder builder(GatewayLimits limits) {
    GrpcLog.suppressClosedStreams();
    GrpcWarmUp.runOnce(core.threads.named("warm-up"));
    NettyServerBuilder builder = NettyServerBuilder.forAddress(listeners.getFirst().address());
    listeners.stream().skip(1).map(ListenEndpoint::address).forEach(builder::addListenAddress);
    return builder
        .channelFactory(core.threads::newServerChannel)
        .bossEventLoopGroup(core.threads.newAcceptingLoop())
        .workerEventLoopGroup(core.threads.newConnectionLoops())
        .directExecutor()
        // HTTP/1 clients never complete gRPC's handshake; ProtocolDetector has its own timeout.
        .handshakeTimeout(HANDSHAKE_DAYS, TimeUnit.DAYS)
        .flowControlWindow(GrpcUploads.WINDOW_BYTES)
        .maxInboundMessageSize(limits.requestBytesMax())
        .maxConcurrentCallsPerConnection(limits.connectionCallsMax())
        .permitKeepAliveTime(
            TimeUnit.NANOSECONDS.convert(config.pingIntervalMin()), TimeUnit.NANOSECONDS)
        .permitKeepAliveWithoutCalls(true);
  }

  private ConsolePages console(
      ReplicatedStore store, GatewayContext context, GatewayConfig config) {
    RequestMetrics metrics = new RequestMetrics();
    core.own(store.monitoring().addTimingListener(metrics));
    long millis = RequestMetrics.INTERVAL.toMillis();
    var _ =
        core.threads
            .timer()
            .scheduleWithFixedDelay(
                () -> metrics.sample(store), millis, millis, TimeUnit.MILLISECONDS);
    AdminAccess access = new AdminAccess(core.limiter, core.threads.blocking());
    return new ConsolePages(
        core.limiter,
        caller -> ClusterOverview.of(caller.store(), metrics, context.lastSnapshot().get()),
        core.threads.blocking(),
        access,
        new AdminPages(access, config.hasConsoleOperations(), config.hasConsoleConfigChanges()));
  }

  Authenticator authenticator() {
    return core.context.authenticator();
  }

  public List<InetSocketAddress> addresses() {
    return server.getListenSockets().stream()
        .map(InetSocketAddress.class::cast)
        .collect(Collectors.toList());
  }

  public List<String> clientUrls() {
    String scheme = config.tls().isPresent() ? "https://" : "http://";
    return config.clientUrls().isEmpty()
        ? addresses().stream()
            .filter(address -> ListenEndpoint.of(listeners, address).takesCalls())
            .map(address -> scheme + ListenAddresses.text(address))
            .toList()
        : config.clientUrls();
  }

  @Override
  public void close() {
    core.awaitClientsMoving();
    server.shutdown();
    core.endStreams();
    boolean isInterrupted = false;
    try {
      if (!server.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        server.shutdownNow();
        server.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      server.shutdownNow();
      isInterrupted = true;
    }
    core.close();
    releaseCallingThread();
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
