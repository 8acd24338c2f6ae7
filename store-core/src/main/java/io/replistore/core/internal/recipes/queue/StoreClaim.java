package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.queue.ClaimState.Change;
import io.replistore.core.internal.recipes.queue.ClaimState.Phase;
import io.replistore.core.internal.recipes.queue.ClaimState.Removal;
import io.replistore.core.internal.recipes.queue.ClaimWrites.Write;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.internal.recipes.runtime.Txns;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.LossSignal;
import io.replistore.core.internal.recipes.session.SessionLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** An item that a consumer has claimed. */
final class StoreClaim implements Claim, SessionLease.Dependent {
  private static final Log log = Slf4jLog.of(StoreClaim.class);

  private static final String NOT_RELEASED =
      "the last claim ended without a release; the consumer may have crashed or lost its session";

  private final QueueStorage storage;
  private final QueueState queue;
  private final BoundSession session;
  private final Taken taken;
  private final HeldClaims.Held held;
  private final LossSignal loss;
  private final AtomicReference<ClaimState> state = new AtomicReference<>(ClaimState.NEW);

  /** Only saves a write: whether a transaction of the application may have completed the item. */
  private volatile boolean isCompletionShared;

  /**
   * The claimed item.
   *
   * @param item its state before this claim
   * @param since the revision that created the claim
   * @param isByWorker whether a worker has claimed it, which cleans the queue up when it closes
   */
  record Taken(Item item, Bytes value, Revision since, boolean isByWorker) {}

  StoreClaim(QueueStorage storage, QueueState queue, BoundSession session, Taken taken) {
    this.storage = storage;
    this.queue = queue;
    this.session = session;
    this.taken = taken;
    this.held = new HeldClaims.Held(id(), since(), Thread.currentThread(), this::apply);
    this.loss = new LossSignal(session.context());
  }

  /** Starts tracking the end of the claim. Called once. */
  void start() {
    queue.hold(held);
    session.sessionLease().add(this);
    if (!state().isHeld()) {
      session.sessionLease().remove(this); // it has ended before it was added
    }
  }

  private ClaimState state() {
    return Objects.requireNonNull(state.get());
  }

  /** Changes the state, and does what follows from a new phase. Returns whether there is one. */
  private boolean apply(Change change) {
    return apply(change, LossReason.DELETED);
  }

  private boolean apply(Change change, LossReason reason) {
    ClaimState before = state.getAndUpdate(now -> now.after(change));
    Phase next = before.after(change).phase();
    if (next == before.phase()) {
      return false;
    }
    switch (next) {
      case HELD, FINISHED -> {}
      case RELEASED -> loss.forget();
      case LOST -> lose(reason);
      case COMPLETED, GONE -> {
        untrack();
        if (next == Phase.COMPLETED) {
          loss.forget();
        }
        if (isCompletionShared && !taken.isByWorker()) {
          session.sendIfApplicable(storage.keys().cleanUp());
        }
      }
    }
    return true;
  }

  String id() {
    return taken.item().id();
  }

  Revision since() {
    return taken.since();
  }

  /** The item before this claim. */
  Item item() {
    return taken.item();
  }

  private Deliveries before() {
    return item().deliveries();
  }

  /** The deliveries that count toward the limit, including this one. */
  long charged() {
    return before().charged() + 1;
  }

  @Override
  public Bytes value() {
    return taken.value();
  }

  @Override
  public Revision added() {
    return taken.item().added();
  }

  @Override
  public long deliveries() {
    return before().count() + 1;
  }

  @Override
  public Optional<DeadLetter> deadLetter() {
    return before().deadLetter();
  }

  @Override
  public FencingToken token() {
    return new FencingToken(since().value());
  }

  @Override
  public Compare guard() {
    return storage.store().origin().bind(isClaimed());
  }

  private Compare isClaimed() {
    return Compare.createRevision(storage.keys().claim(id())).isEqualTo(since());
  }

  @Override
  public List<Op> completion() {
    isCompletionShared = true;
    return storage.store().origin().bind(storage.keys().completion(id()));
  }

  @Override
  public boolean isHeld() {
    return session.isAlive() && state().isHeld();
  }

  @Override
  public Subscription onLost(LossListener listener) {
    return loss.add(listener);
  }

  @Override
  public void complete() {
    if (!isHeld()) {
      requireCompleted();
      return;
    }
    // A request to stop must not undo finished work, but it shortens the wait.
    boolean isInterrupted = Thread.interrupted();
    try {
      if (isInterrupted) {
        commitCompletion(() -> Optional.of(session.gracePeriod().next()));
      } else {
        commitCompletionOrRetry();
      }
    } catch (StoreException e) {
      throw notConfirmed(e);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Safe to retry: if the item was already completed, the guard fails and the history shows why.
   */
  private void commitCompletionOrRetry() {
    RequestTimeouts timing = storage.timeoutsOfCall();
    try {
      commitCompletion(timing);
    } catch (IndeterminateException e) {
      apply(Change.COMPLETION_IN_DOUBT);
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      commitCompletion(timing);
    }
  }

  private void commitCompletion(RequestTimeouts timing) {
    if (!Txns.commit(storage.store(), completionRequest(), timing).succeeded()) {
      requireCompletedInHistory();
    }
    apply(Change.COMPLETED);
  }

  private StoreException notConfirmed(StoreException cause) {
    if (cause instanceof IndeterminateException) {
      apply(Change.COMPLETION_IN_DOUBT);
      return cause;
    }
    return state().removal() != Removal.NONE && !(cause instanceof HoldLostException)
        ? new IndeterminateException(
            "completion failed, but an earlier attempt may have completed the item", cause)
        : cause;
  }

  private List<Op> removal() {
    List<Op> ops = new ArrayList<>(storage.keys().completion(id()));
    if (!taken.isByWorker()) {
      ops.add(Op.nested(storage.keys().cleanUp(id())));
    }
    return ops;
  }

  /**
   * Records that a worker's handler has returned. The worker must see to the completion.
   *
   * @return false if the handler has released the item
   */
  boolean finish() {
    if (apply(Change.FINISH) && isCompletionShared) {
      // The watcher may not have reported the handler's own completion yet.
      try {
        GetResult key =
            storage.store().kv().get(storage.keys().claim(id()), GetOptions::serializable);
        if (!key.exists() && key.revision().isAfter(since())) {
          apply(Change.GONE);
        }
      } catch (StoreException e) {
        log.debug("cannot tell whether a handler has completed its item; completing it", e);
      }
    }
    return !isReleased();
  }

  boolean isReleased() {
    return state().phase() == Phase.RELEASED;
  }

  /** Whether it is {@linkplain #finish finished}, but not yet known to be completed. */
  boolean isFinished() {
    return state().phase() == Phase.FINISHED;
  }

  /**
   * Commits {@code request} together with the completion, if this is {@linkplain #finish finished}.
   * That is in both branches and has its own guard, so neither depends on the other. The result may
   * have one more entry at its end.
   */
  TxnResult completeWith(RecipeStore store, TxnRequest request, RequestTimeouts timing) {
    if (!isFinished()) {
      return Txns.commit(store, request, timing);
    }
    apply(Change.COMPLETION_IN_DOUBT);
    Op completion = Op.nested(completionRequest());
    TxnRequest both =
        request
            .then(with(request.success(), completion))
            .orElse(with(request.failure(), completion));
    TxnResult result = Txns.commit(store, both, timing);
    onCompletion((TxnResult) result.results().getLast());
    return result;
  }

  private static List<Op> with(List<Op> ops, Op last) {
    return Stream.concat(ops.stream(), Stream.of(last)).toList();
  }

  /** Completes the claim without waiting, if it is {@linkplain #finish finished}. */
  void completeInBackground() {
    if (isFinished()) {
      apply(Change.COMPLETION_IN_DOUBT);
      TxnRequest request = completionRequest();
      queue.writes().add(new Write(session, since(), request, request, this::onCompletion));
    }
  }

  private TxnRequest completionRequest() {
    return TxnRequest.when(isClaimed()).then(removal());
  }

  private void onCompletion(TxnResult result) {
    apply(result.succeeded() ? Change.COMPLETED : Change.GONE);
  }

  @Override
  public void redrive() {
    QueueStorage origin = storage.origin();
    if (!isHeld()) {
      requireCompleted();
    } else if (!isFinished() && state().removal() != Removal.COMPLETION) {
      if (!commitRedrive(origin).succeeded()) {
        requireCompletedInHistory();
      }
      apply(Change.REDRIVEN);
    }
    if (state().removal() != Removal.REDRIVE) {
      throw new IllegalStateException("cannot redrive a dead letter after completing its claim");
    }
  }

  private TxnResult commitRedrive(QueueStorage origin) {
    try {
      return new QueueProducer(origin).readmit(before().record(), value(), isClaimed(), removal());
    } catch (IndeterminateException e) {
      apply(Change.REDRIVE_IN_DOUBT);
      throw e;
    } catch (StoreException e) {
      // For example, the queue is full because the earlier call has succeeded.
      throw state().removal() == Removal.NONE
          ? e
          : new IndeterminateException(
              "redrive failed, but an earlier call may have moved the item", e);
    }
  }

  /** Throws if the claim was released or lost, or if that cannot be determined. */
  private void requireCompleted() {
    ClaimState now = state();
    if (now.phase() != Phase.COMPLETED) {
      if (!now.isInDoubt()) {
        throw failure();
      }
      requireCompletedInHistory();
      apply(Change.COMPLETED);
    }
  }

  /**
   * Throws unless the claim's key was deleted together with the item. The claim is then lost, and
   * no completion in flight can change that.
   */
  private void requireCompletedInHistory() {
    if (!storage.isCompleted(id(), since())) {
      apply(Change.NOT_REMOVED, session.lossReason().orElse(LossReason.DELETED));
      throw failure();
    }
  }

  private StoreException failure() {
    // Also null if the session has ended but not yet notified this claim.
    LossReason own = loss.reason();
    return BoundSession.loss(
        own == null ? session.lossReason().orElse(LossReason.CLOSED) : own,
        "the claim with token " + token() + " in " + storage.recipe(),
        "stop working on the item, which may be delivered again");
  }

  private void lose(LossReason reason) {
    loss.lose(reason);
    untrack();
    Runnable warn =
        () ->
            log.warn(
                "lost a claim recipe={} added={} token={} lease={} reason={}",
                storage.recipe(),
                added().value(),
                token(),
                session.lease(),
                reason);
    session.context().events().reportLoss(RecipeEvent.CLAIM_LOST, reason, warn);
    loss.report();
  }

  @Override
  public void onLeaseEnd(LossReason reason) {
    apply(Change.LOST, reason);
    queue.forget(held); // also if its release is pending
  }

  /**
   * Moves the item to the dead-letter queue if it had used up its deliveries before this claim, as
   * after a crash during the last one. Returns whether it had.
   */
  boolean releaseIfOverLimit() {
    boolean isOver = charged() > storage.options().deliveriesMax();
    if (isOver) {
      end(
          releases().toDeadLetters(before().count(), before().isReleased() ? "" : NOT_RELEASED),
          true);
    }
    return isOver;
  }

  @Override
  public void release() {
    release(Duration.ZERO);
  }

  @Override
  public void release(Duration delay) {
    release(delay, "");
  }

  @Override
  public void release(Duration delay, String error) {
    release(delay, error, true);
  }

  void release(Duration delay, String error, boolean waits) {
    release(before().next(), delay, error, waits);
  }

  /** Returns an item that is not at fault. A limit of 1 rules out a second delivery even then. */
  void forgive(Duration delay, String error, boolean waits) {
    boolean mayRepeat = storage.options().deliveriesMax() > 1;
    release(mayRepeat ? before().nextForgiven() : before().next(), delay, error, waits);
  }

  private void release(Deliveries next, Duration delay, String error, boolean waits) {
    Objects.requireNonNull(error, "error");
    long dueMillis = delay.isZero() ? ItemOrder.ALWAYS_DUE : storage.dueMillis(delay);
    if (state().phase() == Phase.HELD) {
      end(
          next.charged() >= storage.options().deliveriesMax()
              ? releases().toDeadLetters(deliveries(), error)
              : releases().toQueue(next.releasedUntil(dueMillis)),
          waits);
    }
  }

  /** Returns an item that no handler has seen, so that this claim is no delivery. */
  void giveBack() {
    end(releases().toQueue(before()), true);
  }

  private ReleaseWrites releases() {
    return new ReleaseWrites(
        storage, session, item(), value(), since(), isClaimed(), this::untrack);
  }

  private void end(Write release, boolean waits) {
    if (session.sessionLease().retainsKeys() || !apply(Change.RELEASE)) {
      return;
    }
    if (waits) {
      // Without that wait, the next take could skip the item.
      queue.writes().commit(release, queue::awaitBriefly);
    } else {
      queue.writes().add(release);
    }
  }

  private void untrack() {
    session.sessionLease().remove(this);
    queue.forget(held);
  }
}
