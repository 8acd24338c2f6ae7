package io.replistore.raft.internal;

import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.apply.LeaseListener;
import io.replistore.core.command.Command;
import io.replistore.core.command.Command.GrantedLease;
import io.replistore.core.command.Outcome;
import io.replistore.core.engine.StoreEngine;
import io.replistore.core.engine.request.LeaseAuthority;
import io.replistore.core.engine.request.Proposer;
import io.replistore.core.engine.request.ReadBarrier;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Forwards the calls of the engine and the state to the {@link MemberAssembly} in use. */
final class ForwardingServices
    implements Proposer, ReadBarrier, LeaseAuthority, StoreEngine.Metrics, LeaseListener {
  private volatile @Nullable MemberAssembly parts;
  private volatile LeaseListener leases = LeaseListener.NONE;

  void set(MemberAssembly next) {
    parts = next;
  }

  MemberAssembly get() {
    return Objects.requireNonNull(parts, "not started");
  }

  /** Separate from {@link #set}, because parts apply entries while they start. */
  void notifyLeases(LeaseListener next) {
    leases = next;
  }

  @Override
  public CompletableFuture<Outcome> propose(Command command, Duration timeout) {
    return get().requests().propose(command, timeout);
  }

  @Override
  public CompletableFuture<Void> await(Duration timeout) {
    return get().requests().await(timeout);
  }

  @Override
  public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
    return get().requests().keepAlive(id, timeout);
  }

  @Override
  public CompletableFuture<LeaseStatus> timeToLive(LeaseId id, Duration timeout) {
    return get().requests().timeToLive(id, timeout);
  }

  @Override
  public StoreMetrics with(StoreEngine.Load load) {
    return get().metrics().with(load);
  }

  @Override
  public PeerTraffic peerTraffic() {
    return get().metrics().peerTraffic();
  }

  @Override
  public void onGranted(GrantedLease lease, long ttlMillis) {
    leases.onGranted(lease, ttlMillis);
  }

  @Override
  public void onEnded(LeaseId id) {
    leases.onEnded(id);
  }

  @Override
  public void onCheckpointed(LeaseId id, long remainingMillis) {
    leases.onCheckpointed(id, remainingMillis);
  }
}
