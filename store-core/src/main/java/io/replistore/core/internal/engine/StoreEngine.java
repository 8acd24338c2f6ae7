package io.replistore.core.internal.engine;

import io.replistore.api.Revision;
import io.replistore.api.backup.BackupTarget;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.core.internal.common.threads.CloseOnce;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.engine.backup.BackupCreator;
import io.replistore.core.internal.engine.backup.BackupJobs;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.Replication;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.Backend;
import io.replistore.core.internal.frontend.Frontend;
import io.replistore.core.internal.frontend.FrontendStore;
import io.replistore.core.internal.frontend.RecipeHealth;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.store.codec.StoreMeta;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A member's store as the application uses it. Keys, watches, leases and recipes come from a {@link
 * Frontend} on an {@link EngineBackend}; the engine adds status, metrics and maintenance.
 */
public final class StoreEngine extends FrontendStore {
  private final LocalState state;
  private final Dependencies dependencies;
  private final ClusterState cluster;
  private final Backend backend;
  private final Frontend frontend;
  private final BackupJobs backups;
  private final Maintenance maintenance;
  private final CloseOnce closing;
  private volatile boolean skipsDrain;

  /**
   * The parts that are provided from outside.
   *
   * @param writes proposes the application's writes, through a {@link WritePath}
   * @param ownWrites the same for the writes of recipes
   * @param metrics supplies this member's metrics
   * @param callbacks runs dependent actions of the futures that the application gets, which may
   *     block
   * @param ownCallbacks runs the dependent actions of the library; must not be the apply thread
   * @param onClose closes all these parts and the local state; called once
   * @param isWaitedFor whether the calling thread is one that {@code onClose} may wait for
   */
  public record Dependencies(
      Replication replication,
      Proposer writes,
      Proposer ownWrites,
      Supplier<Metrics> metrics,
      Executor callbacks,
      Executor ownCallbacks,
      Runnable onClose,
      BooleanSupplier isWaitedFor) {}

  /** Collects a member's metrics. */
  @FunctionalInterface
  public interface Metrics {
    /** All metrics, including those that the engine passes in {@code load}. */
    StoreMetrics with(Load load);

    default PeerTraffic peerTraffic() {
      return PeerTraffic.NONE;
    }

    /** See {@link SnapshotProgress}. */
    default long unfinishedSnapshotBytes() {
      return 0;
    }
  }

  /**
   * The current load of a member.
   *
   * @param readsForRevision the reads waiting for the member to reach a revision
   * @param watchers the number of watchers
   */
  public record Load(int readsForRevision, int watchers) {}

  public StoreEngine(LocalState state, StoreSettings settings, Dependencies dependencies) {
    this.state = state;
    this.dependencies = dependencies;
    Replication replication = dependencies.replication();
    this.cluster = replication.cluster();
    Duration timeout = settings.requestTimeout();
    LocalReader reader = new LocalReader(state, replication.barrier(), cluster, timeout);
    BackupCreator backupCreator = new BackupCreator(state, reader, cluster, timeout);
    this.backups = new BackupJobs(state, backupCreator, cluster);
    this.maintenance = new EngineMaintenance(state, reader, backupCreator, backups);
    this.backend = new EngineBackend(state, reader, dependencies, timeout);
    this.frontend = openFrontend(this, settings, state.alarmSources().recipes());
    this.closing =
        new CloseOnce(
            this::end,
            () -> state.hub().isInsideListener() || dependencies.isWaitedFor().getAsBoolean());
  }

  /**
   * Opens a frontend with sessions and views of its own, which the caller must close.
   *
   * @param owner the store that exposes the new frontend. Scopes, STM and configuration views send
   *     their calls through the owner
   */
  Frontend openFrontend(FrontendStore owner, StoreSettings settings, RecipeHealth health) {
    return new Frontend(
        owner,
        backend,
        settings,
        new Frontend.Dependencies(
            state.ticker(),
            state.threads(),
            dependencies.callbacks(),
            dependencies.ownCallbacks(),
            state.timings(),
            state.duties(),
            health));
  }

  @Override
  protected Frontend frontend() {
    return frontend;
  }

  /** See {@link SessionRegistry#revokeOrphan}. */
  public void revokeOrphanedSession(LeaseId lease, Duration safetyMargin) {
    frontend.sessions().revokeOrphan(lease, safetyMargin);
  }

  @Override
  public Cluster cluster() {
    return cluster;
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  @Override
  public StoreStatus status() {
    state.serving().admit();
    if (closing.hasBegun()) {
      throw new StoreClosedException();
    }
    StoreMeta meta = state.store().meta();
    return new StoreStatus(
        state.self(),
        // After a failure, the cluster state may briefly still report this member as leader.
        state.serving().now().failure() == null ? cluster.role() : Role.STOPPED,
        cluster.leader(),
        cluster.term(),
        Revision.of(meta.revision()),
        meta.lastCompaction(),
        state.machine().appliedIndex(),
        meta.size().liveBytes(),
        state.limits().quotaBytes(),
        state.storageBytes(),
        state.alarms(meta),
        Optional.ofNullable(state.serving().now().reportedFailure()));
  }

  @Override
  public StoreMetrics metrics() {
    if (closing.hasBegun()) {
      throw new StoreClosedException();
    }
    return dependencies
        .metrics()
        .get()
        .with(new Load(state.gate().readsCount(), state.hub().watchersCount()));
  }

  @Override
  public Monitoring monitoring() {
    return new EngineMonitoring(state, backups, cluster, dependencies.metrics());
  }

  /** Where this member is scheduled to write backups. */
  public List<BackupTarget> backupTargets() {
    return backups.targets();
  }

  /** Called when a member has caught up, before its application receives this store. */
  public void onOpened() {
    frontend.sessions().onOpened(state.store().revision());
  }

  /** The first step of {@link #close}, during which the store still serves. */
  public void drain() {
    frontend
        .sessions()
        .work()
        .drain(() -> !skipsDrain && !closing.hasBegun() && state.serving().now().failure() == null);
  }

  /** Makes {@link #close} wait for no handler, also if it has begun. */
  public void skipDrain() {
    skipsDrain = true;
  }

  @Override
  public void close() {
    drain();
    closing.run();
  }

  private void end() {
    Closer closer = new Closer(); // runs in reverse order
    closer.add(dependencies.onClose());
    closer.add(frontend.views()::close);
    closer.add(backups::close);
    // Runs before the backups, which may hang: other members wait for what these sessions hold.
    closer.add(frontend.sessions()::close);
    closer.run();
  }
}
