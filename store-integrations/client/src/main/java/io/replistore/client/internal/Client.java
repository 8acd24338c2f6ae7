package io.replistore.client.internal;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreClosedException;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.GrpcTransport;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.transport.Transport;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.health.CertificateMonitor;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.threads.CloseOnce;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.common.threads.StoreThreads;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.common.tls.WatchedFiles;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.frontend.Frontend;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.frontend.RecipeHealth;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Wires the parts of a client together, and closes them. */
public final class Client {

  /** What a response adds to a single entry, which always fits. */
  private static final int HEADER_BYTES_MAX = 1_024;

  private final Settings settings;
  private final StoreThreads threads;
  private final Transport transport;
  private final Position position;
  private final Router router;
  private final Calls calls;
  private final Watchers watchers;
  private final LatencyRecorder timings;
  private final CertificateMonitor certificates;
  private final RecipeHealth recipes = new RecipeHealth();
  private final Duties duties;
  private final RemoteCluster cluster;
  private final CloseOnce closing;
  private final ClientStore store;

  /** The validated options. */
  public record Settings(
      MemberId name,
      List<Target> targets,
      Optional<Supplier<SSLContext>> tls,
      Optional<Login.User> user,
      StoreSettings store) {}

  /** Opens a client, which connects in the background. */
  public static ReplicatedStore open(Settings settings) {
    StoreLimits limits = settings.store().limits();
    long entryBytesMax = (long) limits.requestBytesMax() + HEADER_BYTES_MAX;
    return open(
        settings,
        blocking ->
            new GrpcTransport(
                "replistore-" + settings.name() + "-network",
                settings.tls(),
                blocking,
                Math.max(limits.responseBytesMax(), entryBytesMax)));
  }

  /** Opens a client on the transport that {@code network} creates, given threads that may block. */
  public static ReplicatedStore open(Settings settings, Function<Executor, Transport> network) {
    return FailedAssertions.current().whileOpening(() -> new Client(settings, network).store);
  }

  private Client(Settings settings, Function<Executor, Transport> network) {
    this.settings = settings;
    StoreLimits limits = settings.store().limits();
    MemoryBudget memory = settings.store().memory();
    String prefix = "replistore-" + settings.name() + "-";
    threads = new StoreThreads(prefix, 2, () -> {});
    StateThreads pools = threads.ofState();
    // Not the listener pool, which the application could keep busy just when it must reconnect.
    Executor blocking = pools.listenersBehind();
    transport = network.apply(blocking);
    Loop loop = transport.loop();
    RevisionAges ages = new RevisionAges(threads.ticker(), () -> {});
    position = new Position(ages);
    Login login = new Login(settings.user(), loop, blocking);
    router = new Router(settings.targets(), transport, login, position);
    // Before the calls, so that a watch starts at a revision that no waiting write has raised.
    watchers = new Watchers(loop, router, login, position, limits, memory);
    calls = new Calls(loop, router, login, position, limits, memory);
    timings = new LatencyRecorder(loop);
    certificates = new CertificateMonitor(settings.name(), threads.ticker(), blocking);
    duties = new Duties(settings.name().name(), threads.ticker());
    cluster =
        new RemoteCluster(
            settings.name(), position, threads.events(), this::alarms, recipes.blocked(), duties);
    var _ =
        new ClusterFollower(
            settings.name(), loop, router, login, calls, position, cluster::publish);

    store =
        new ClientStore(
            this,
            new RemoteBackend(
                settings.store(), threads, loop, calls, watchers, position, ages, timings),
            settings.store(),
            new Frontend.Dependencies(
                threads.ticker(),
                pools,
                threads.callbacks(),
                threads.dispatch(),
                timings,
                duties,
                recipes));
    SessionRegistry sessions = store.frontend().sessions();
    position.onReset(() -> Tasks.executeOrRun(threads.dispatch(), sessions::loseAll));
    closing = new CloseOnce(this::end, threads::isInside);
    loop.execute(router::start);
    settings
        .tls()
        .filter(WatchedFiles.class::isInstance)
        .ifPresent(files -> certificates.monitor("client", files));
  }

  Cluster cluster() {
    return cluster;
  }

  private Set<Alarm> alarms() {
    Set<Alarm> alarms = new HashSet<>(certificates.alarms());
    alarms.addAll(duties.alarms().keySet());
    alarms.addAll(recipes.alarms());
    return alarms;
  }

  /** An outage is no failure here, or liveness probes would restart all clients. */
  StoreStatus status() {
    checkOpen();
    return new StoreStatus(
        settings.name(),
        Role.CLIENT,
        cluster.leader(),
        position.term(),
        Revision.of(position.revision()),
        Optional.empty(),
        0,
        0,
        0,
        OptionalLong.empty(),
        alarms(),
        Optional.empty());
  }

  StoreMetrics metrics() {
    checkOpen();
    return new StoreMetrics(
        settings.name(),
        0,
        0,
        0,
        cluster.leaderChanges(),
        calls.pendingWrites(),
        calls.pendingReads(),
        watchers.count(),
        Map.of(),
        StoreMetrics.Log.NONE,
        StoreMetrics.Snapshots.NONE);
  }

  private void checkOpen() {
    if (closing.hasBegun()) {
      throw new StoreClosedException();
    }
  }

  Monitoring monitoring() {
    return new ClientMonitoring(timings, certificates, recipes);
  }

  void close() {
    store.frontend().sessions().work().drain(() -> !closing.hasBegun());
    closing.run();
  }

  private void end() {
    threads.beginClosing();
    Closer closer = new Closer(); // runs in reverse order
    closer.add(threads::close);
    closer.add(transport::close);
    closer.add(this::disconnect);
    closer.add(certificates::close);
    closer.add(cluster::close);
    closer.add(watchers::close);
    closer.add(store.frontend().views()::close);
    closer.add(store.frontend().sessions()::close);
    closer.run();
  }

  private void disconnect() {
    CompletableFuture.runAsync(
            () -> {
              calls.close();
              router.close();
            },
            transport.loop())
        .join();
  }
}
