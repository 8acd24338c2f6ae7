package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.error.PartitionCountMismatchException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.session.RecoveryListener;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** This instance's participation in one partition group. */
final class JoinedGroup extends Joined implements RecoveryListener {
  private static final Log log = Slf4jLog.of(JoinedGroup.class);

  /** The recipe's maximum. A slow call only delays the balance, but an overlap repeats work. */
  private static final Duration HAND_OVER_TIMEOUT = Duration.ofHours(24);

  /** How long a run waits for one more partition, once it has some. They arrive one by one. */
  private static final Duration NEXT_PARTITION_WAIT = Duration.ofSeconds(1);

  private final PartitionGroup group;
  private final DecisionWait firstShare = new DecisionWait(NEXT_PARTITION_WAIT, () -> {});
  private final CompletableFuture<Participation> participation = new CompletableFuture<>();
  private final CompletableFuture<Void> leaving = new CompletableFuture<>();

  private final CompletableFuture<Void> withdrawn =
      leaving.thenCompose(none -> participation).thenCompose(Participation::withdraw);

  private final CompletableFuture<Void> left =
      runs.drained().thenCompose(none -> awaitRelease(withdrawn));

  private volatile boolean hasRun;
  private volatile long assignedNanos;
  private volatile Map<Integer, PartitionOwner> owners = Map.of();
  private volatile @Nullable StoreException rejection;

  JoinedGroup(Ownership ownership, PartitionGroup group) {
    super(
        ownership,
        () ->
            log.warn(
                "skipping runs until partitions are assigned {} waited={}",
                ownership.scope(),
                ownership.host().undecidedWait()));
    this.group = group;
  }

  @Override
  void join() {
    try {
      Subscription observation = group.observe(this::onOwners);
      var _ = runs.drained().thenRun(observation::close);
      participation.complete(
          group.join(self, this, o -> o.handOverTimeout(HAND_OVER_TIMEOUT).identity(self)));
    } catch (RuntimeException e) {
      participation.completeExceptionally(e);
      throw e;
    }
  }

  @Override
  void leave() {
    runs.drain();
    wake();
    leaving.complete(null);
  }

  @Override
  CompletableFuture<Void> left() {
    return left;
  }

  @Override
  boolean awaitDecision() {
    if (!super.awaitDecision()) {
      return false;
    }
    firstShare.await(() -> !hasRun && expectsPartitions());
    hasRun = true;
    return true;
  }

  @Override
  boolean isSettling() {
    return ownership.host().nanos() - assignedNanos < NEXT_PARTITION_WAIT.toNanos()
        && expectsPartitions();
  }

  @Override
  boolean isUndecided() {
    return runs.after(-1) == null && expectsPartitions();
  }

  /**
   * Whether a partition is free, or has this instance's name but is not assigned here: either
   * {@link #onAssigned} follows, or it belongs to a killed process and is about to expire.
   */
  private boolean expectsPartitions() {
    StoreException cause = rejection();
    if (runs.isLeaving() || (cause != null && !(cause instanceof UnavailableException))) {
      return false;
    }
    Map<Integer, PartitionOwner> known = owners;
    return known.size() < group.count()
        || known.entrySet().stream()
            .anyMatch(e -> e.getValue().value().utf8().equals(self) && !runs.has(e.getKey()));
  }

  /** Owners are only reported under this instance's count, so they end a mismatch. */
  private @Nullable StoreException rejection() {
    StoreException cause = rejection;
    return cause instanceof PartitionCountMismatchException && !owners.isEmpty() ? null : cause;
  }

  private void wake() {
    decision.wake();
    firstShare.wake();
  }

  GroupStatus status() {
    Map<String, Integer> shares = new TreeMap<>();
    owners.values().forEach(owner -> shares.merge(owner.value().utf8(), 1, Integer::sum));
    StoreException cause = rejection();
    return new GroupStatus(
        group.count(),
        runs.holds().stream().map(Hold::number).toList(),
        runs.handingOver(),
        shares,
        cause == null ? null : StoreException.describe(cause));
  }

  private void onOwners(Map<Integer, PartitionOwner> latest) {
    owners = latest;
    ownership.onOwners(latest, self);
    if (!isUndecided()) {
      decision.onDecided();
    }
    firstShare.wake();
  }

  @Override
  public void onAssigned(HeldPartition held) {
    assignedNanos = ownership.host().nanos();
    runs.add(Hold.of(held));
    decision.onDecided();
    firstShare.onDecided();
  }

  @Override
  public CompletionStage<?> onRevoked(HeldPartition held) {
    return runs.handOver(Hold.of(held));
  }

  @Override
  public void onLost(HeldPartition held, LossReason reason) {
    runs.onLost(Hold.of(held), reason);
  }

  @Override
  public void onJoinRejected(StoreException cause) {
    rejection = cause;
    wake();
  }

  @Override
  public void onRecovered() {
    rejection = null;
  }
}
