package io.replistore.core.internal.engine;

import io.replistore.api.KeyRange;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.AttachedKeys;
import io.replistore.api.internal.LeaseTimeouts;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseList;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.lease.Leases;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.LocalReader;
import io.replistore.core.internal.engine.request.ReadYourWrites;
import io.replistore.core.internal.engine.request.RequestProposer;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.BlockingCalls;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.InFlightLimit;
import io.replistore.core.internal.store.mvcc.StoredLeases;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** The lease calls, blocking on the caller's thread. */
final class EngineLeases implements Leases, LeaseTimeouts {
  /** How long a confirmed renewal waits for this member to apply the preceding writes. */
  private static final Duration RENEWAL_TIMEOUT = Duration.ofMillis(200);

  /** The heap that each ID of {@link #list} takes. */
  private static final int LISTED_BYTES = 32;

  private final LocalState state;
  private final LocalReader reader;
  private final RequestProposer requests;
  private final Supplier<LeaseAuthority> authority;
  private final ReadYourWrites readYourWrites;
  private final Duration timeout;
  private final Admissions admissions;

  /** Renewals have their own limit, so that other lease queries cannot starve them. */
  private record Admissions(InFlightLimit questions, InFlightLimit renewals) {
    static Admissions of(int max) {
      return new Admissions(
          new InFlightLimit("waitingReadsMax", max), new InFlightLimit("waitingReadsMax", max));
    }
  }

  EngineLeases(
      LocalState state,
      LocalReader reader,
      RequestProposer requests,
      Supplier<LeaseAuthority> authority,
      Duration timeout) {
    this(
        state,
        reader,
        requests,
        authority,
        timeout,
        Admissions.of(state.limits().waitingReadsMax()));
  }

  private EngineLeases(
      LocalState state,
      LocalReader reader,
      RequestProposer requests,
      Supplier<LeaseAuthority> authority,
      Duration timeout,
      Admissions admissions) {
    this.state = state;
    this.reader = reader;
    this.requests = requests;
    this.authority = authority;
    this.readYourWrites = new ReadYourWrites(state.self(), state.gate(), state.ticker());
    this.timeout = timeout;
    this.admissions = admissions;
  }

  @Override
  public Lease grant(Duration ttl) {
    return grant(requests.leaseId(), ttl);
  }

  @Override
  public Lease grant(LeaseId id, Duration ttl) {
    return BlockingCalls.forWrite(requests.grant(id, ttl, timeout), Lease.class);
  }

  @Override
  public LeaseRevoked revoke(LeaseId id) {
    return revoke(id, KeyRange.all());
  }

  @Override
  public LeaseRevoked revoke(LeaseId id, KeyRange within) {
    return BlockingCalls.forWrite(requests.revoke(id, within, timeout), LeaseRevoked.class);
  }

  @Override
  public Lease keepAlive(LeaseId id) {
    Objects.requireNonNull(id, "id");
    return BlockingCalls.forRead(renew(id), timeout);
  }

  private CompletableFuture<Lease> renew(LeaseId id) {
    return queryAuthority(
        Operation.LEASE_KEEP_ALIVE,
        admissions.renewals,
        () ->
            readYourWrites.renewal(
                authority.get().keepAlive(id, timeout), RENEWAL_TIMEOUT, state.store()::revision));
  }

  private CompletableFuture<LeaseStatus> status(LeaseId id, boolean withKeys) {
    return queryAuthority(
        Operation.LEASE_TIME_TO_LIVE,
        admissions.questions,
        () -> readYourWrites.result(authority.get().timeToLive(id, withKeys, timeout), timeout));
  }

  /** Queries the lease authority, unless the store has stopped serving. */
  private <T> CompletableFuture<T> queryAuthority(
      Operation operation, InFlightLimit inFlight, Supplier<CompletableFuture<T>> request) {
    StoreException rejection = state.serving().rejection();
    return rejection == null
        ? state.timings().measureLater(operation, () -> inFlight.admit(request))
        : CompletableFuture.failedFuture(rejection);
  }

  @Override
  public LeaseStatus timeToLive(LeaseId id) {
    Objects.requireNonNull(id, "id");
    return BlockingCalls.forRead(status(id, true), timeout);
  }

  @Override
  public LeaseStatus timeToLiveWithoutKeys(LeaseId id) {
    Objects.requireNonNull(id, "id");
    return BlockingCalls.forRead(status(id, false), timeout);
  }

  private CompletableFuture<Void> whenReadable() {
    return reader.whenReady(ReadConsistency.LINEARIZABLE, timeout);
  }

  /** Every member has the keys of all leases, so this needs no request to the leader. */
  private boolean findKeyIn(LeaseId id, List<KeyRange> ranges) {
    return state
        .store()
        .read(view -> {
          if (StoredLeases.find(view, id) == null) {
            throw new LeaseNotFoundException(id);
          }
          return ranges.stream().anyMatch(range -> StoredLeases.hasKeyIn(view, id, range));
        });
  }

  @Override
  public LeaseList list() {
    state.serving().check();
    long bytes = state.leases().size() * LISTED_BYTES;
    if (bytes > MemoryBudget.leaseListBytes()) {
      throw new ResponseTooLargeException(MemoryBudget.leaseListBytes(), bytes);
    }
    return state.read(
        view -> new LeaseList(reader.header(view.revision()), StoredLeases.ids(view)));
  }

  @Override
  public Leases withTimeout(Duration changed) {
    Duration checked = GetOptions.DEFAULT.timeout(changed).timeout().orElse(timeout);
    return new EngineLeases(state, reader, requests, authority, checked, admissions);
  }

  /** The same leases, granted and revoked through {@code proposer}. */
  EngineLeases with(RequestProposer proposer) {
    return new EngineLeases(state, reader, proposer, authority, timeout, admissions);
  }

  /** The same calls with futures, whose dependent actions run on {@code callbacks}. */
  AsyncLeases async(Callbacks callbacks) {
    return new Async(callbacks);
  }

  private final class Async implements AsyncLeases, AttachedKeys {
    private final Callbacks callbacks;

    Async(Callbacks callbacks) {
      this.callbacks = callbacks;
    }

    @Override
    public CompletableFuture<Lease> grant(Duration ttl) {
      return grant(requests.leaseId(), ttl);
    }

    @Override
    public CompletableFuture<Lease> grant(LeaseId id, Duration ttl) {
      return callbacks.afterWrite(() -> requests.grant(id, ttl, timeout), Lease.class);
    }

    @Override
    public CompletableFuture<LeaseRevoked> revoke(LeaseId id) {
      return revoke(id, KeyRange.all());
    }

    @Override
    public CompletableFuture<LeaseRevoked> revoke(LeaseId id, KeyRange within) {
      return callbacks.afterWrite(() -> requests.revoke(id, within, timeout), LeaseRevoked.class);
    }

    @Override
    public CompletableFuture<Lease> keepAlive(LeaseId id) {
      Objects.requireNonNull(id, "id");
      return callbacks.after(() -> renew(id), Function.identity());
    }

    @Override
    public CompletableFuture<LeaseStatus> timeToLive(LeaseId id) {
      Objects.requireNonNull(id, "id");
      return callbacks.after(() -> status(id, true), Function.identity());
    }

    @Override
    public CompletableFuture<LeaseStatus> timeToLiveWithoutKeys(LeaseId id) {
      Objects.requireNonNull(id, "id");
      return callbacks.after(() -> status(id, false), Function.identity());
    }

    @Override
    public CompletableFuture<Boolean> hasKeyIn(LeaseId id, List<KeyRange> ranges) {
      Objects.requireNonNull(id, "id");
      Objects.requireNonNull(ranges, "ranges");
      return callbacks.after(EngineLeases.this::whenReadable, ready -> findKeyIn(id, ranges));
    }
  }
}
