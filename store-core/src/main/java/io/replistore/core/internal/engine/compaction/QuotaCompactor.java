package io.replistore.core.internal.engine.compaction;

import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.request.Proposer;
import io.replistore.core.internal.engine.request.ReadBarrier;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.Quota;
import io.replistore.core.internal.store.apply.WriteCost;
import io.replistore.core.internal.store.codec.StoreMeta;
import io.replistore.core.internal.store.command.Command;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Proposes a member's writes, and compacts the oldest history before it fills the quota, the
 * members' volumes, or the heap of an in-memory store. {@code Quota} decides when and how far.
 * These are the triggers:
 *
 * <ul>
 *   <li>A write of this member has used space. This keeps pace with any write rate.
 *   <li>A write was rejected because the writes in flight outran the compaction. The write is
 *       retried after the compaction, which is safe because a rejected command has changed nothing.
 *   <li>The leader polls while the store is near its quota. This covers a store that is opened
 *       full, deletes, and writes by members of older releases.
 *   <li>This member has measured its volume.
 * </ul>
 *
 * <p>All of this happens outside the state machine, with commands that every release can apply.
 */
final class QuotaCompactor implements Proposer, AutoCloseable {
  private static final Log log = Slf4jLog.of(QuotaCompactor.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final CompletableFuture<Boolean> NOT_COMPACTED =
      CompletableFuture.completedFuture(false);

  private final LocalState state;
  private final Quota heap;
  private final Proposer proposer;
  private final ReadBarrier barrier;
  private final BooleanSupplier isLeader;
  private final Duration timeout;
  private final Duty duty;
  private final AtomicBoolean isPolling = new AtomicBoolean();

  /** The compaction in flight, which all triggers share. */
  private final AtomicReference<@Nullable CompletableFuture<Boolean>> inFlight =
      new AtomicReference<>();

  private volatile boolean closed;

  QuotaCompactor(
      LocalState state,
      Quota heap,
      Proposer proposer,
      ReadBarrier barrier,
      BooleanSupplier isLeader,
      Duration timeout) {
    this.state = state;
    this.heap = heap;
    this.proposer = proposer;
    this.barrier = barrier;
    this.isLeader = isLeader;
    this.timeout = timeout;
    this.duty = state.duties().get(DutyKind.QUOTA_COMPACTION);
  }

  @Override
  public CompletableFuture<Outcome> propose(Proposal proposal) {
    long cost = WriteCost.LOWER_BOUND.of(proposal.command());
    if (cost == 0) {
      // Applications delete and then compact at that revision, which fails if this comes first.
      return proposer.propose(proposal);
    }
    Write write =
        new Write(proposal, cost, state.ticker().nanos(), state.store().meta().compactRevision());
    return proposer.propose(proposal).thenCompose(outcome -> onOutcome(write, outcome));
  }

  /** One attempt of a write, and the compact revision that this member had before the attempt. */
  private record Write(Proposal proposal, long cost, long beganNanos, long compactRevision) {}

  private CompletableFuture<Outcome> onOutcome(Write write, Outcome outcome) {
    if (!(outcome instanceof Outcome.Rejected rejected
        && rejected.reason() instanceof NoSpaceException)) {
      var _ = compactIfDue(0);
      return CompletableFuture.completedFuture(outcome);
    }
    // A follower may not have applied the writes that filled the store yet.
    return Futures.of(() -> barrier.await(write.proposal().timeout()))
        .thenCompose(applied -> compactIfDue(write.cost()))
        .exceptionally(failure -> false)
        .thenCompose(compacted -> retry(write, outcome, compacted));
  }

  /** Retries only after a compaction, so a store that is full of current data rejects at once. */
  private CompletableFuture<Outcome> retry(Write write, Outcome rejection, boolean compacted) {
    boolean hasFreed =
        compacted || state.store().meta().compactRevision() > write.compactRevision();
    if (hasFreed && write.proposal().id() != null) {
      // The rejection is remembered for this ID, and only the caller can choose the next one.
      return CompletableFuture.completedFuture(
          new Outcome.Rejected(new ConditionFailedException()));
    }
    Duration left =
        write.proposal().timeout().minusNanos(state.ticker().nanos() - write.beganNanos());
    return hasFreed && left.toMillis() > 0
        ? propose(write.proposal().withTimeout(left))
        : CompletableFuture.completedFuture(rejection);
  }

  /** Starts polling if the store is near its quota. Cheap enough to call after every commit. */
  void pollIfNear() {
    if (!closed
        && state.quota().isNear(state.store().meta().size().liveBytes())
        && isPolling.compareAndSet(false, true)) {
      state.ticker().schedule(POLL_INTERVAL, this::poll);
    }
  }

  private void poll() {
    isPolling.set(false);
    pollIfNear();
    if (historyToRetain(state.store().meta(), 0).isEmpty()) {
      duty.onIdle();
    } else if (isLeader.getAsBoolean()) {
      var _ = compactIfDue(0);
    } else {
      duty.onPaused();
    }
  }

  /** Completes with whether history was compacted, by this member or another. Never throws. */
  CompletableFuture<Boolean> compactIfDue(long cost) {
    if (closed || historyToRetain(state.store().meta(), cost).isEmpty()) {
      return NOT_COMPACTED;
    }
    duty.onDue();
    CompletableFuture<Boolean> own = new CompletableFuture<>();
    CompletableFuture<Boolean> other = inFlight.compareAndExchange(null, own);
    if (other != null) {
      return other;
    }
    // Inside a stage, so that not even an OutOfMemoryError leaves the compaction in flight forever.
    var _ =
        NOT_COMPACTED
            .thenCompose(none -> compact(cost))
            .whenComplete((compacted, failure) -> {
              inFlight.set(null);
              own.complete(failure == null && compacted);
              if (failure != null) {
                duty.onFailure(failure);
              } else {
                duty.onSuccess();
              }
            });
    return own;
  }

  private OptionalLong historyToRetain(StoreMeta meta, long cost) {
    OptionalLong forQuota = state.quota().historyToRetain(meta, cost);
    return forQuota.isPresent() ? forQuota : medium().historyToRetain(meta.size());
  }

  /** What the heap or the volumes hold. */
  private Quota medium() {
    return heap.bytes() > 0 ? heap : state.host().diskQuota();
  }

  private CompletableFuture<Boolean> compact(long cost) {
    // Decided again: another compaction may have completed since the caller checked.
    StoreMeta meta = state.store().meta();
    OptionalLong retained = historyToRetain(meta, cost);
    if (retained.isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    long revision = state.store().read(view -> view.revisionRetaining(retained.getAsLong()));
    return proposer
        .propose(new Proposal(new Command.Compact(revision), timeout))
        .thenApply(outcome -> onCompacted(outcome, revision, meta, cost));
  }

  private boolean onCompacted(Outcome outcome, long revision, StoreMeta before, long cost) {
    if (outcome instanceof Outcome.Rejected rejected) {
      return rejected.reason() instanceof CompactedException;
    }
    if (state.quota().historyToRetain(before, cost).isEmpty()) {
      log.info(
          heap.bytes() == 0
              ? "compacted the oldest history because disk space was short; enlarge the smallest volume to retain more member={} compactRevision={} usedBytes={}"
              : "compacted the oldest history because it was filling the heap; raise -Xmx to retain more member={} compactRevision={} usedBytes={}",
          state.self(),
          revision,
          before.size().liveBytes());
      return true;
    }
    log.info(
        "compacted the oldest history because the store was near its quota; raise the quota to"
            + " retain more member={} compactRevision={} revision={} usedBytes={} quotaBytes={}",
        state.self(),
        revision,
        before.revision(),
        before.size().liveBytes(),
        state.quota().bytes());
    return true;
  }

  @Override
  public void close() {
    closed = true;
  }
}
