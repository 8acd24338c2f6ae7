package io.replistore.core.internal.recipes.partition;

import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.error.StoreException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Records the calls of a participant's listener. */
class RecordingParticipant implements PartitionListener {
  final Map<Integer, HeldPartition> held = new ConcurrentSkipListMap<>();
  final List<String> calls = new CopyOnWriteArrayList<>();
  final List<StoreException> rejections = new CopyOnWriteArrayList<>();
  volatile IntPredicate failsFor = partition -> false;
  volatile Function<HeldPartition, CompletionStage<?>> handOver =
      held -> CompletableFuture.completedFuture(null);

  @Override
  public void onAssigned(HeldPartition partition) {
    if (failsFor.test(partition.number())) {
      calls.add("failed " + partition.number());
      throw new IllegalStateException("no disk");
    }
    calls.add("assigned " + partition.number());
    held.put(partition.number(), partition);
  }

  @Override
  public CompletionStage<?> onRevoked(HeldPartition partition) {
    calls.add("revoked " + partition.number());
    held.remove(partition.number());
    return handOver.apply(partition);
  }

  @Override
  public void onLost(HeldPartition partition, LossReason reason) {
    calls.add("lost " + partition.number());
    held.remove(partition.number());
  }

  @Override
  public void onJoinRejected(StoreException cause) {
    rejections.add(cause);
  }

  long count(String call) {
    return calls.stream().filter(one -> one.startsWith(call)).count();
  }
}
