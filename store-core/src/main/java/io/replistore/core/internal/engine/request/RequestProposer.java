package io.replistore.core.internal.engine.request;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.internal.WriteId;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.util.StackGuard;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.RequestValidator;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Validates the writes that applications request, and proposes them as commands. */
public final class RequestProposer {
  private final LocalState state;
  private final Proposer proposer;
  private final Proposer touches;
  private final ReadBarrier barrier;
  private final RequestValidator validator;
  private final Duration defaultTimeout;
  private final long quotaBytes;

  /**
   * Whether writes may exceed the quota by the reserve. Among lease grants, only the grants of
   * sessions may.
   */
  private final boolean isReserve;

  public RequestProposer(
      LocalState state, Proposer proposer, ReadBarrier barrier, Duration defaultTimeout) {
    this(state, proposer, barrier, new RequestValidator(state.limits()), defaultTimeout, false);
  }

  private RequestProposer(
      LocalState state,
      Proposer proposer,
      ReadBarrier barrier,
      RequestValidator validator,
      Duration defaultTimeout,
      boolean isReserve) {
    this.isReserve = isReserve;
    this.quotaBytes = isReserve ? state.quota().withReserve() : state.quota().bytes();
    this.state = state;
    this.proposer = proposer;
    this.touches = new RenewingTouches(state, proposer, barrier);
    this.barrier = barrier;
    this.validator = validator;
    this.defaultTimeout = defaultTimeout;
  }

  /** A proposer whose writes may use the reserve above the quota. */
  public RequestProposer withReserve() {
    Proposer keepingAlarm =
        proposal -> {
          // Latches the NO_SPACE alarm before this write clears it in the state machine.
          state.isFull();
          return proposer.propose(proposal);
        };
    return new RequestProposer(
        state, keepingAlarm, barrier, validator.withReserve(), defaultTimeout, true);
  }

  /** A proposer whose writes are applied only if {@code condition} holds. */
  public RequestProposer when(WriteCondition condition) {
    RequestValidator beside = validator.when(condition);
    Proposer conditional =
        proposal ->
            proposer.propose(
                proposal.withCommand(new Command.Conditional(condition, proposal.command())));
    return new RequestProposer(state, conditional, barrier, beside, defaultTimeout, isReserve);
  }

  /**
   * A proposer of one attempt of the write {@code id}. Call this after {@link #when} and {@link
   * #withReserve}, which would hide the write's ID from {@link #leaseId}.
   *
   * @param history identifies this member's log; an ID that was issued for another log is rejected
   */
  public RequestProposer once(WriteId id, LongSupplier history) {
    return new RequestProposer(
        state,
        new IdentifiedWrite(proposer, id, history),
        barrier,
        validator,
        defaultTimeout,
        isReserve);
  }

  public RequestValidator validator() {
    return validator;
  }

  public CompletableFuture<Outcome> put(Op.Put put) {
    validator.checkPut(put);
    return propose(Operation.PUT, new Command.Put(put, quotaBytes), put.options().timeout());
  }

  public CompletableFuture<Outcome> delete(KeyRange range, DeleteOptions options) {
    validator.checkRange(range);
    return propose(
        Operation.DELETE,
        new Command.Delete(new Op.Delete(range, options), state.responses().changeBytesMax()),
        options.timeout());
  }

  /** Proposes a transaction that may write, according to {@link TxnRequest#onlyReads}. */
  public CompletableFuture<Outcome> txn(TxnRequest request, TxnOptions options) {
    return propose(
        Operation.TXN,
        new Command.Txn(request, state.responses().changeBytesMax(), quotaBytes),
        options.timeout());
  }

  /**
   * Proposes a compaction and waits until this member has applied the compaction; with the physical
   * option, also until this member has removed the old versions.
   */
  public CompletableFuture<Outcome> compact(Revision revision, CompactOptions options) {
    long begin = state.ticker().nanos();
    Duration timeout = options.timeout().orElse(defaultTimeout);
    return propose(Operation.COMPACT, new Command.Compact(revision.value()), options.timeout())
        .thenCompose(outcome -> {
          if (!(outcome instanceof Outcome.Done done)) {
            return CompletableFuture.completedFuture(outcome);
          }
          Duration left = timeout.minusNanos(state.ticker().nanos() - begin);
          CompletableFuture<Void> here =
              options.physical() ? whenRemoved(revision, left) : whenCompacted(done, left);
          return here.handle((none, failure) -> response(done, failure));
        });
  }

  private CompletableFuture<Void> whenRemoved(Revision revision, Duration timeout) {
    CompletableFuture<Void> removed = state.compactor().whenFinished(revision.value());
    Ticker.Timer timer = state.ticker().schedule(timeout, () -> removed.cancel(false));
    return removed.whenComplete((none, failure) -> timer.cancel());
  }

  /** A compaction creates no revision that this member could wait for. */
  private CompletableFuture<Void> whenCompacted(Outcome.Done done, Duration timeout) {
    return done.result().header().member().equals(state.self())
        ? CompletableFuture.completedFuture(null)
        : barrier.await(timeout);
  }

  private static Outcome response(Outcome.Done done, @Nullable Throwable failure) {
    if (failure != null) {
      throw new IndeterminateException(
          "the compaction was committed, but this member may still have old versions",
          done.result().header().revision(),
          Futures.cause(failure));
    }
    return done;
  }

  public CompletableFuture<Outcome> grant(LeaseId id, Duration ttl, Duration timeout) {
    RequestValidator.checkLeaseId(id);
    long ttlMillis = validator.leaseTtlMillis(ttl);
    return propose(
        Operation.LEASE_GRANT,
        new Command.LeaseGrant(id, ttlMillis, quotaBytes, isReserve),
        Optional.of(timeout));
  }

  /** The ID for a grant that names none. */
  public LeaseId leaseId() {
    return proposer instanceof IdentifiedWrite write ? write.leaseId() : newLeaseId();
  }

  /** A random ID. Among 63 bits, a collision is too rare to read the storage for. */
  public static LeaseId newLeaseId() {
    return LeaseId.of(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE));
  }

  public CompletableFuture<Outcome> revoke(LeaseId id, KeyRange within, Duration timeout) {
    validator.checkRange(within);
    if (id.isNone()) {
      return CompletableFuture.completedFuture(
          new Outcome.Rejected(new LeaseNotFoundException(id)));
    }
    return propose(
        Operation.LEASE_REVOKE, new Command.LeaseRevoke(id, within), Optional.of(timeout));
  }

  private CompletableFuture<Outcome> propose(
      Operation operation, Command command, Optional<Duration> timeout) {
    StackGuard.check();
    StoreException rejection = state.serving().rejection();

    return rejection == null
        ? state
            .timings()
            .measureLater(
                operation,
                () -> touches.propose(new Proposal(command, timeout.orElse(defaultTimeout))))
        : CompletableFuture.failedFuture(rejection);
  }
}
