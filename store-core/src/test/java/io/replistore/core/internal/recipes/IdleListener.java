package io.replistore.core.internal.recipes;

import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.error.StoreException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A candidate or participant that does no work, and hands over at once. */
public final class IdleListener implements CandidateListener, PartitionListener {
  @Override
  public void onElected(Leadership leadership) {}

  @Override
  public void onAssigned(HeldPartition held) {}

  @Override
  public void onRevoked(LossReason reason) {}

  @Override
  public CompletionStage<?> onRevoked(HeldPartition held) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void onLost(HeldPartition held, LossReason reason) {}

  @Override
  public void onJoinRejected(StoreException cause) {}
}
