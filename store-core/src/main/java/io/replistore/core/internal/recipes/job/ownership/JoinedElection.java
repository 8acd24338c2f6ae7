package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** This instance's candidacy in one election. Publishes its changes as events. */
final class JoinedElection extends Joined implements CandidateListener {
  private static final Log log = Slf4jLog.of(JoinedElection.class);

  private final Election election;
  private final ElectionEvents listener = ownership.host().events();
  private final DeferredEvents events = new DeferredEvents();
  private final BlockedRecipes.Status listenerStatus;
  private final CompletableFuture<Candidacy> candidacy = new CompletableFuture<>();
  private final CompletableFuture<Void> left =
      runs.drained().thenCompose(none -> candidacy).thenCompose(this::withdraw);

  /** Completes when the listener has returned from the end of the latest leadership. */
  private volatile CompletableFuture<Void> term = CompletableFuture.completedFuture(null);

  private volatile @Nullable Leadership won;
  private volatile @Nullable Thread publisher;
  private volatile boolean needsOperator;
  private volatile boolean hasOtherLeader;

  JoinedElection(Ownership ownership, Election election) {
    super(
        ownership,
        () ->
            log.warn(
                "skipping runs until a leader is elected {} waited={}",
                ownership.scope(),
                ownership.host().undecidedWait()));
    this.election = election;
    this.listenerStatus = ownership.host().newStatus("the leader of election", election.name());
  }

  private CompletableFuture<Void> withdraw(Candidacy joined) {
    CompletableFuture<Void> withdrawn = joined.withdraw();
    return term.thenCompose(ended -> awaitRelease(withdrawn));
  }

  @Override
  void join() {
    try {
      Subscription observation = election.observe(this::onLeader);
      var _ = runs.drained().thenRun(observation::close);
      candidacy.complete(election.join(self, this));
    } catch (RuntimeException e) {
      candidacy.completeExceptionally(e);
      throw e;
    }
  }

  @Override
  void leave() {
    runs.drain();
    decision.wake();
  }

  @Override
  CompletableFuture<Void> left() {
    return left;
  }

  /** The latest leadership, which may have ended. */
  Optional<Leadership> leadership() {
    return Optional.ofNullable(won);
  }

  @Override
  boolean isUndecided() {
    return !runs.isLeaving() && !hasOtherLeader && !needsOperator && !runs.has(0);
  }

  /**
   * A leader with this member's name is not a decision: either {@link #onElected} follows, or the
   * key belongs to a lost session or a killed process and is about to expire.
   */
  private void onLeader(Optional<Leader> leader) {
    ownership.onOwners(
        leader
            .map(first -> Map.of(0, new PartitionOwner(first.value(), first.token())))
            .orElse(Map.of()),
        self);
    hasOtherLeader = leader.filter(other -> !other.value().utf8().equals(self)).isPresent();
    if (hasOtherLeader) {
      decision.onDecided();
    }
  }

  @Override
  public void onElected(Leadership leadership) {
    // In this order, so that a call waits or runs once isLeader is true.
    hasOtherLeader = false;
    needsOperator = false;
    term = new CompletableFuture<>();
    won = leadership;
    runs.add(new Hold(0, leadership));
    decision.onDecided();
    publish(() -> grant(leadership));
  }

  /** The election keeps its leader, so health must show that the leader's work has not started. */
  private void grant(Leadership leadership) {
    try {
      listener.onGranted(election.name(), leadership);
    } catch (RuntimeException | Error e) {
      log.warn("a leadership listener failed {}", ownership.scope(), e);
      listenerStatus.onBlocked(
          "its listener threw when it was elected, so its work may not have started; release the"
              + " leadership, or restart the instance: "
              + StoreException.describe(e));
    }
  }

  @Override
  public void onRevoked(LossReason reason) {
    // The leadership itself reports no loss if the application resigns.
    Optional.ofNullable(won).ifPresent(ended -> runs.onLost(new Hold(0, ended), reason));
    try {
      publish(() -> {
        listenerStatus.onWorking();
        listener.onRevoked(election.name(), reason);
      });
    } finally {
      term.complete(null);
    }
  }

  @Override
  public void onJoinRejected(StoreException cause) {
    needsOperator = !(cause instanceof UnavailableException);
    decision.wake();
    publish(() -> listener.onJoinRejected(election.name(), cause));
  }

  @Override
  void publishEvents() {
    events.release();
  }

  @Override
  boolean isInsideListener() {
    return publisher == Thread.currentThread();
  }

  private void publish(Runnable event) {
    publisher = Thread.currentThread();
    try {
      events.publish(event);
    } finally {
      publisher = null;
    }
  }
}
