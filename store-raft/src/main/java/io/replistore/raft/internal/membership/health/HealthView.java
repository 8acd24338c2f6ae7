package io.replistore.raft.internal.membership.health;

import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.health.HealthSnapshot;
import io.replistore.raft.internal.context.LeaderCalls;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.NotLeaderSignal;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.RpcCodec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Serves the application's queries about cluster health. */
public final class HealthView {
  private final Members members;
  private final LeaderTracker leadership;
  private final LeaderCalls calls;
  private final HealthMonitor monitor;
  private final MemberReports reports;
  private final Readiness readiness;

  public HealthView(
      MemberContext context, HealthMonitor monitor, MemberReports reports, Readiness readiness) {
    this.members = context.members();
    this.leadership = context.leadership();
    this.calls = context.calls();
    this.monitor = monitor;
    this.reports = reports;
    this.readiness = readiness;
  }

  /** Whether this member serves. */
  public Readiness readiness() {
    return readiness;
  }

  public ClusterHealth local() {
    return monitor.health();
  }

  public HealthSnapshot snapshot() {
    return new HealthSnapshot(local(), readiness.state().isReady());
  }

  /** Calls {@code listener} when that may have changed. */
  public Runnable addListener(Runnable listener) {
    Runnable ofRounds = monitor.addListener(listener);
    Runnable ofLeaders = leadership.addListener(view -> listener.run());
    Runnable ofMembers = members.addListener(listener);
    return () -> {
      ofRounds.run();
      ofLeaders.run();
      ofMembers.run();
    };
  }

  /**
   * Asks the leader; if there is none or it does not respond, returns what this member knows.
   * Blocks.
   */
  public ClusterHealth now() {
    CompletableFuture<ClusterHealth> future =
        queryLeader().exceptionallyCompose(error -> monitor.queryAll());
    try {
      return future.get(4 * reports.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return local();
    } catch (ExecutionException | TimeoutException e) {
      return local();
    }
  }

  /** The leader's view; fails unless this member follows one. */
  public CompletableFuture<ClusterHealth> queryLeader() {
    MemberId leader = leadership.view().leader();
    return leader != null && leadership.isFollowing() && members.contains(leader)
        ? calls
            .call(leader, RpcCodec.Kind.HEALTH, new byte[0], reports.timeout())
            .thenCompose(HealthView::read)
        : CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  private static CompletableFuture<ClusterHealth> read(RpcCodec.Response response) {
    return response instanceof RpcCodec.Response.Done done
        ? CompletableFuture.completedFuture(HealthCodec.decodeHealth(done.payload().bytes()))
        : CompletableFuture.failedFuture(new NotLeaderSignal());
  }
}
