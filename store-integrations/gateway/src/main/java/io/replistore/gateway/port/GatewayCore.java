package io.replistore.gateway.port;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayLimits;
import io.replistore.gateway.auth.Authenticator;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.rpc.GrpcCallers;
import io.replistore.gateway.rpc.GrpcServices;
import io.replistore.gateway.service.Authorizer;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.CallCounts;
import io.replistore.gateway.service.CallLimiter;
import io.replistore.gateway.service.CallerFactory;
import io.replistore.gateway.service.CurrentTerm;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.LeaderAbsence;
import io.replistore.gateway.service.LeaseLists;
import io.replistore.gateway.service.ProbeHints;
import io.replistore.gateway.service.StopNotice;
import io.replistore.gateway.service.flow.DelayedExecutor;
import io.replistore.gateway.service.flow.SendBudget;
import io.replistore.gateway.service.members.MemberMetadata;
import io.replistore.gateway.service.members.MemberUrls;
import io.replistore.gateway.service.members.PendingMembers;
import io.replistore.gateway.shaded.grpc.ServerServiceDefinition;
import io.replistore.gateway.translate.EtcdIds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The part of a gateway that needs no socket: its calls, and their authentication and limits. */
public final class GatewayCore implements AutoCloseable {
  private static final Log log = Slf4jLog.of(GatewayCore.class);
  private static final Duration ABSENCE_MAX = Duration.ofSeconds(3);

  /** If clients read nothing for this long, streams waiting for send budget are rejected. */
  private static final long UNREAD_SECONDS = 30;

  final GatewayThreads threads = new GatewayThreads();
  final DelayedExecutor delayed = new DelayedExecutor(threads.timer(), threads.blocking());
  final GatewayLimits limits;
  final GatewayContext context;
  final CallerFactory callers;
  final List<Call<?, ?>> calls;
  final CallCounts counts;
  final CallLimiter limiter;
  final SendBudget budget;

  private final Cluster cluster;

  /** What to close, in this order. */
  private final Deque<Subscription> parts = new ArrayDeque<>();

  public GatewayCore(
      ReplicatedStore store, GatewayConfig config, Supplier<List<String>> clientUrls) {
    own(threads::close);
    try {
      cluster = store.cluster();
      GatewayMemory memory = GatewayMemory.of(store, config.limits());
      limits = memory.limits();
      context = openContext(store, config, limits, clientUrls);
      callers =
          new CallerFactory(
              shown -> config.views().apply(store, shown),
              threads.responses(),
              limits.requestTimeout());
      calls = EtcdServices.all(context);
      counts = new CallCounts(calls);
      LeaderAbsence absence = new LeaderAbsence(store.cluster(), threads.timer(), ABSENCE_MAX);
      own(absence::close);
      limiter =
          new CallLimiter(
              limits.callsMax(),
              absence,
              counts,
              new Authorizer(context),
              new ProbeHints(cluster, MemberExtensions.of(store.async())));
      budget =
          new SendBudget(limits.responseBytesMax(), memory.revisionBytesMax(), threads.responses());
      var _ =
          threads
              .timer()
              .scheduleWithFixedDelay(
                  budget::abortStalled, UNREAD_SECONDS, UNREAD_SECONDS, TimeUnit.SECONDS);
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private GatewayContext openContext(
      ReplicatedStore store,
      GatewayConfig config,
      GatewayLimits limits,
      Supplier<List<String>> clientUrls) {
    Authenticator authenticator =
        new Authenticator(
            store,
            config.auth(),
            config.certificatesNameUsers(),
            limits.requestTimeout(),
            threads.timer(),
            threads.responses(),
            threads.passwords());
    own(authenticator::close);
    EtcdIds identity = new EtcdIds(store.cluster().name(), store.cluster().self());
    MemberMetadata metadata = new MemberMetadata(store, identity, MemberMetadata.CALM);
    return new GatewayContext(
        identity,
        new CurrentTerm(store),
        threads.blocking(),
        threads.backups(),
        config.progressInterval(),
        new MemberUrls(
            clientUrls,
            config.clientUrlsOfOthers(),
            config.fullNames(),
            config.peersUseTls() ? "https" : "http"),
        metadata,
        new PendingMembers(metadata, delayed),
        authenticator,
        new LeaseLists(
            () -> store.monitoring().leases(), limits.responseBytesMax(), threads.blocking()),
        new AtomicReference<>());
  }

  public List<ServerServiceDefinition> grpcServices(GrpcServices.RangeFallback largeRanges) {
    return new GrpcServices(limiter, new GrpcCallers(callers), budget, largeRanges).of(calls);
  }

  /** Makes {@link #close} close {@code part}, before those that were added earlier. */
  void own(Subscription part) {
    parts.push(part);
  }

  /** Begins a graceful stop, during which the gateway still serves; see {@link StopNotice}. */
  public void awaitClientsMoving() {
    if (cluster.isReady() && cluster.members().size() > 1) {
      limiter.stopNotice().announceAndWait();
    }
  }

  /** Continues a graceful stop; see {@link CallLimiter#close}. */
  public void endStreams() {
    limiter.close();
  }

  /** Closes all parts, even if some fail. */
  @Override
  public void close() {
    for (Subscription part : parts) {
      try {
        part.close();
      } catch (RuntimeException | Error e) {
        log.error("cannot close a gateway component", e);
      }
    }
  }
}
