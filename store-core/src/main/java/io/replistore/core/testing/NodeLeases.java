package io.replistore.core.testing;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.recipes.runtime.LocalRenewals;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Sends a node's lease requests to the hidden leader, while the node can reach that leader. */
final class NodeLeases implements LeaseAuthority, LocalRenewals {
  private final Node node;
  private final SharedLog log;

  /** The renewal interval of each session. */
  private final Map<LeaseId, Duration> announced = new ConcurrentHashMap<>();

  NodeLeases(Node node, SharedLog log) {
    this.node = node;
    this.log = log;
  }

  @Override
  public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
    return node.atLeader(timeout, () -> log.leases().keepAlive(id, timeout));
  }

  @Override
  public CompletableFuture<LeaseStatus> timeToLive(LeaseId id, boolean withKeys, Duration timeout) {
    return node.atLeader(timeout, () -> log.leases().timeToLive(id, withKeys, timeout));
  }

  @Override
  public LocalRenewals localRenewals() {
    return this;
  }

  @Override
  public Subscription announce(LeaseId id, Duration interval) {
    announced.put(id, interval);
    Subscription atLeader = log.leases().localRenewals().announce(id, interval);
    return () -> {
      announced.remove(id);
      atLeader.close();
    };
  }

  /** A new leader knows no announcement, so the clock would have to run every renewal. */
  void announceAgain() {
    announced.forEach(log.leases().localRenewals()::announce);
  }

  /** A timing listener is notified of each renewal. */
  @Override
  public boolean isRoutine(LeaseId id) {
    return node.isUp()
        && log.isReachedBy(node)
        && !node.state().timings().hasListeners()
        && log.leases().localRenewals().isRoutine(id);
  }

  @Override
  public void renewAt(LeaseId id, long nanos) {
    log.leases().localRenewals().renewAt(id, nanos);
  }
}
