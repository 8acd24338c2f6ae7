package io.replistore.client.internal;

import io.replistore.api.KeyRange;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.internal.LeaseTimeouts;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseList;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.lease.Leases;
import io.replistore.client.internal.request.LeaseRequests;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.RequestValidator;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The lease calls, blocking or with futures. */
record RemoteLeases(LeaseRequests requests, Waits waits) implements Leases, LeaseTimeouts {
  private Deadline deadline() {
    return waits.deadline(Optional.empty());
  }

  @Override
  public Lease grant(Duration ttl) {
    return waits.write(Operation.LEASE_GRANT, () -> requests.grant(LeaseId.NONE, ttl, deadline()));
  }

  @Override
  public Lease grant(LeaseId id, Duration ttl) {
    RequestValidator.checkLeaseId(id);
    return waits.write(Operation.LEASE_GRANT, () -> requests.grant(id, ttl, deadline()));
  }

  @Override
  public LeaseRevoked revoke(LeaseId id) {
    return revoke(id, KeyRange.all());
  }

  @Override
  public LeaseRevoked revoke(LeaseId id, KeyRange within) {
    return waits.write(Operation.LEASE_REVOKE, () -> requests.revoke(id, within, deadline()));
  }

  @Override
  public Lease keepAlive(LeaseId id) {
    return waits.read(Operation.LEASE_KEEP_ALIVE, () -> requests.keepAlive(id, deadline()));
  }

  @Override
  public LeaseStatus timeToLive(LeaseId id) {
    return waits.read(
        Operation.LEASE_TIME_TO_LIVE, () -> requests.timeToLive(id, true, deadline()));
  }

  @Override
  public LeaseStatus timeToLiveWithoutKeys(LeaseId id) {
    return waits.read(
        Operation.LEASE_TIME_TO_LIVE, () -> requests.timeToLive(id, false, deadline()));
  }

  @Override
  public LeaseList list() {
    return BlockingWaits.result(requests.list(deadline()));
  }

  @Override
  public Leases withTimeout(Duration timeout) {
    Duration checked = GetOptions.DEFAULT.timeout(timeout).timeout().orElseThrow();
    return new RemoteLeases(requests, new Waits(waits.loop(), waits.timings(), checked));
  }

  /** The same calls with futures, whose dependent actions run on {@code callbacks}. */
  AsyncLeases async(Callbacks callbacks) {
    return new AsyncLeases() {
      @Override
      public CompletableFuture<Lease> grant(Duration ttl) {
        return waits.later(
            Operation.LEASE_GRANT, callbacks, () -> requests.grant(LeaseId.NONE, ttl, deadline()));
      }

      @Override
      public CompletableFuture<Lease> grant(LeaseId id, Duration ttl) {
        RequestValidator.checkLeaseId(id);
        return waits.later(
            Operation.LEASE_GRANT, callbacks, () -> requests.grant(id, ttl, deadline()));
      }

      @Override
      public CompletableFuture<LeaseRevoked> revoke(LeaseId id) {
        return revoke(id, KeyRange.all());
      }

      @Override
      public CompletableFuture<LeaseRevoked> revoke(LeaseId id, KeyRange within) {
        return waits.later(
            Operation.LEASE_REVOKE, callbacks, () -> requests.revoke(id, within, deadline()));
      }

      @Override
      public CompletableFuture<Lease> keepAlive(LeaseId id) {
        return waits.later(
            Operation.LEASE_KEEP_ALIVE, callbacks, () -> requests.keepAlive(id, deadline()));
      }

      @Override
      public CompletableFuture<LeaseStatus> timeToLive(LeaseId id) {
        return waits.later(
            Operation.LEASE_TIME_TO_LIVE,
            callbacks,
            () -> requests.timeToLive(id, true, deadline()));
      }

      @Override
      public CompletableFuture<LeaseStatus> timeToLiveWithoutKeys(LeaseId id) {
        return waits.later(
            Operation.LEASE_TIME_TO_LIVE,
            callbacks,
            () -> requests.timeToLive(id, false, deadline()));
      }
    };
  }
}
