package io.replistore.gateway.port;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.AddressInUseException;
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
import io.replistore.gateway.rpc.GrpcCallers;
import io.replistore.gateway.rpc.GrpcServices;
import io.replistore.gateway.rpc.GrpcUploads;
import io.replistore.gateway.rpc.LargeRanges;
import io.replistore.gateway.service.AdminAccess;
import io.replistore.gateway.service.Authorizer;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.CallCounts;
import io.replistore.gateway.service.CallLimiter;
import io.replistore.gateway.service.CallerFactory;
import io.replistore.gateway.service.CurrentTerm;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.LeaderAbsence;
import io.replistore.gateway.service.LeaseLists;
import io.replistore.gateway.service.flow.ConnectionResources;
import io.replistore.gateway.service.flow.DelayedExecutor;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.service.flow.UploadLimits;
import io.replistore.gateway.service.members.MemberMetadata;
import io.replistore.gateway.service.members.MemberUrls;
import io.replistore.gateway.service.members.PendingMembers;
import io.replistore.gateway.shaded.grpc.Server;
import io.replistore.gateway.shaded.grpc.netty.NettyServerBuilder;
import io.replistore.gateway.shaded.netty.util.internal.PlatformDependent;
import io.replistore.gateway.translate.EtcdIds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An open gateway: wires its components together, and closes them. */
public final class GatewayServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GatewayServer.class);
  private static final Duration ABSENCE_MAX = Duration.ofSeconds(3);
  private static final long CLOSE_SECONDS = 2;

  /** If clients read nothing for this long, streams waiting for send budget are rejected. */
  private static final long UNREAD_SECONDS = 30;

  private static final int HANDSHAKE_DAYS = 365;

  /** A request may take this many request timeouts to arrive. */
  private static final int UPLOAD_TIMEOUTS = 10;

  /** With its copies, the largest request needs a budget of this many times its size. */
  private static final long LARGEST_REQUESTS = 8;

  private final GatewayThreads threads;
  private final CallLimiter limiter;
  private final Parts parts;
  private final Server server;
  private final GatewayConfig config;

  /** Resources to close, in reverse order. */
  private static final class Parts {
    private final Deque<Subscription> open = new ArrayDeque<>();

    void add(Subscription part) {
      open.push(part);
    }

    /** Closes them all, even if some fail. */
    void close() {
      open.forEach(Parts::close);
    }

    private static void close(Subscription part) {
      try {
        part.close();
      } catch (RuntimeException | Error e) {
        log.error("cannot close a gateway component", e);
      }
    }
  }

  /** Opens the gateway. The caller closes {@code parts} if this fails. */
  private GatewayServer(
      ReplicatedStore store,
      GatewayConfig config,
      List<ListenEndpoint> listeners,
      OriginCheck originCheck,
      Parts parts)
      throws IOException {
    this.config = config;
    this.parts = parts;
    this.threads = new GatewayThreads();
    parts.add(threads::close);
    GatewayMemory memory = GatewayMemory.of(store, config.limits());
    GatewayLimits limits = memory.limits();
    Authenticator authenticator =
        new Authenticator(
            store,
            config.auth(),
            config.certificatesNameUsers(),
            limits.requestTimeout(),
            threads.timer(),
            threads.responses(),
            threads.passwords());
    parts.add(authenticator::close);
    LeaderAbsence absence = new LeaderAbsence(store.cluster(), threads.timer(), ABSENCE_MAX);
    parts.add(absence::close);
    EtcdIds identity = new EtcdIds(store.cluster().name(), store.cluster().self());
    MemberMetadata metadata = new MemberMetadata(store, identity, MemberMetadata.CALM);
    DelayedExecutor delayed = new DelayedExecutor(threads.timer(), threads.blocking());
    GatewayContext context =
        new GatewayContext(
            identity,
            new CurrentTerm(store),
            threads.blocking(),
            threads.backups(),
            config.progressInterval(),
            urls(),
            metadata,
            new PendingMembers(metadata, delayed),
            authenticator,
            new LeaseLists(
                () -> store.monitoring().leases(), limits.responseBytesMax(), threads.blocking()),
            new AtomicReference<>());
    CallerFactory callers =
        new CallerFactory(
            shown -> config.views().apply(store, shown),
            threads.responses(),
            limits.requestTimeout());
    List<Call<?, ?>> calls = EtcdServices.all(context);
    CallCounts counts = new CallCounts(calls);
    this.limiter = new CallLimiter(limits.callsMax(), absence, counts, new Authorizer(context));
    config
        .tls()
        .ifPresent(
            tls -> parts.add(store.monitoring().monitorCertificates("gateway", tls.contexts())));
    ConnectionCount connections = new ConnectionCount(limits.connectionsMax());
    threads.afterError(connections::closeAll);
    ClientTraffic traffic = new ClientTraffic();
    StoreLatencies times = new StoreLatencies(identity);
    parts.add(store.monitoring().addTimingListener(times));
    SendBudget budget =
        new SendBudget(limits.responseBytesMax(), memory.revisionBytesMax(), threads.responses());
    Future<?> unused =
        threads
            .timer()
            .scheduleWithFixedDelay(
                budget::abortStalled, UNREAD_SECONDS, UNREAD_SECONDS, TimeUnit.SECONDS);
    UploadLimits uploads =
        new UploadLimits(
            limits.requestBytesMax(), limits.requestTimeout().multipliedBy(UPLOAD_TIMEOUTS));
    HttpCalls http =
        new HttpCalls(
            new JsonCalls(calls, limiter, budget, limits.connectionCallsMax()),
            new Pages(
                new HealthPages(authenticator::failure),
                new MetricsPage(
                    counts,
                    new MetricsPage.Clients(
                        connections::get, traffic::receivedBytes, traffic::sentBytes),
                    times,
                    new KeyCount(store),
                    identity,
                    threads.blocking()),
                config.hasConsole()
                    ? Optional.of(console(store, context, config.hasConsoleOperations()))
                    : Optional.empty()),
            originCheck,
            callers,
            uploads);
    NettyServerBuilder builder = builder(listeners, limits);
    builder.addStreamTracerFactory(traffic);
    builder.protocolNegotiator(
        new PortNegotiator(
            new Protocols(http, GrpcUploads.installer(calls, uploads), accounts(limits)),
            config
                .tls()
                .map(
                    tls -> new ServerTls(tls, config.certificatesNameUsers(), threads.responses())),
            listeners,
            connections));
    LargeRanges largeRanges = new LargeRanges(context, limiter, budget, traffic::addSent);
    new GrpcServices(limiter, new GrpcCallers(callers), budget, largeRanges)
        .of(calls)
        .forEach(builder::addService);
    this.server = builder.build();
    server.start();
    parts.add(server::shutdownNow);
    context.urls().publish(store.cluster());
    parts.add(metadata.follow(this::clientUrls, delayed));
    context.pendingMembers().resume(store.cluster());
  }

  public static GatewayServer open(ReplicatedStore store, GatewayConfig config) {
    // Validate the configuration before anything is opened.
    List<ListenEndpoint> listeners = ListenAddresses.of(config);
    OriginCheck originCheck =
        new OriginCheck(config.clientUrls(), config.hosts(), config.origins());
    config.tls().ifPresent(tls -> Objects.requireNonNull(tls.contexts().get(), "context"));
    Parts parts = new Parts();
    try {
      return new GatewayServer(store, config, listeners, originCheck, parts);
    } catch (IOException e) {
      parts.close();
      throw new AddressInUseException(String.join(", ", config.addresses()));
    } catch (RuntimeException | Error e) {
      parts.close();
      throw e;
    }
  }

  private static Supplier<ConnectionResources> accounts(GatewayLimits limits) {
    // gRPC uploads are in direct memory, whose limit may be below the heap size.
    long pending = Math.min(limits.pendingBytesMax(), PlatformDependent.maxDirectMemory() / 2);
    return ConnectionResources.sharing(
        Math.max(pending, LARGEST_REQUESTS * limits.requestBytesMax()), limits.watchBytesMax());
  }

  private NettyServerBuilder builder(List<ListenEndpoint> listeners, GatewayLimits limits) {
    GrpcLog.suppressClosedStreams();
    NettyServerBuilder builder = NettyServerBuilder.forAddress(listeners.get(0).address());
    listeners.stream().skip(1).map(ListenEndpoint::address).forEach(builder::addListenAddress);
    return builder
        .channelFactory(threads::newServerChannel)
        .bossEventLoopGroup(threads.accepting())
        .workerEventLoopGroup(threads.connections())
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
      ReplicatedStore store, GatewayContext context, boolean hasOperations) {
    RequestMetrics metrics = new RequestMetrics();
    parts.add(store.monitoring().addTimingListener(metrics));
    long millis = RequestMetrics.INTERVAL.toMillis();
    Future<?> unused =
        threads
            .timer()
            .scheduleWithFixedDelay(
                () -> metrics.sample(store), millis, millis, TimeUnit.MILLISECONDS);
    return new ConsolePages(
        limiter,
        caller -> ClusterOverview.of(caller.store(), metrics, context.lastSnapshot().get()),
        threads.blocking(),
        new AdminPages(new AdminAccess(limiter, threads.blocking()), hasOperations));
  }

  private MemberUrls urls() {
    return new MemberUrls(
        this::clientUrls,
        config.clientUrlsOfOthers(),
        config.fullNames(),
        config.peersUseTls() ? "https" : "http");
  }

  public List<InetSocketAddress> addresses() {
    return server.getListenSockets().stream()
        .map(InetSocketAddress.class::cast)
        .collect(Collectors.toList());
  }

  public List<String> clientUrls() {
    String scheme = config.tls().isPresent() ? "https://" : "http://";
    return config.clientUrls().isEmpty()
        ? addresses().stream().map(address -> scheme + ListenAddresses.text(address)).toList()
        : config.clientUrls();
  }

  @Override
  public void close() {
    server.shutdown();
    limiter.close();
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
    parts.close();
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
