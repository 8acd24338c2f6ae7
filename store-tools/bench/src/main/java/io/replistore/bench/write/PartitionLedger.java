package io.replistore.bench.write;

import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.PartitionListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** What the listeners of a partition group report, and when. Thread-safe. */
final class PartitionLedger {
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final int count;
  private final Map<PartitionListener, Integer> sizes = new HashMap<>();
  private final Map<Integer, Long> revokedAt = new HashMap<>();
  private final List<Long> unownedNanos = new ArrayList<>();
  private int moves;
  private long assignedAt;

  /**
   * One change of the participants.
   *
   * @param balancedAt the {@link System#nanoTime} of its last {@code onAssigned}
   * @param unownedNanos for each hand-over, from {@code onRevoked} to the next {@code onAssigned}
   */
  record Rebalance(long balancedAt, int moves, List<Long> unownedNanos) {}

  PartitionLedger(int count) {
    this.count = count;
  }

  /** The listener of a new participant, which hands over at once. */
  synchronized PartitionListener add() {
    PartitionListener listener = new Listener();
    sizes.put(listener, 0);
    return listener;
  }

  /** Stops counting a participant that is about to leave or to crash. */
  synchronized void remove(PartitionListener listener) {
    sizes.remove(listener);
  }

  /** Waits for balance, and returns what has happened since the last call. */
  synchronized Rebalance awaitBalance() throws InterruptedException {
    long begin = System.nanoTime();
    while (!isBalanced()) {
      if (System.nanoTime() - begin > TIMEOUT_NANOS) {
        throw new IllegalStateException("no balance after a minute: " + sizes.values());
      }
      wait(10); // The listeners record the time, so polling adds nothing to it.
    }
    Rebalance result = new Rebalance(assignedAt, moves, List.copyOf(unownedNanos));
    moves = 0;
    unownedNanos.clear();
    return result;
  }

  private boolean isBalanced() {
    IntSummaryStatistics all = sizes.values().stream().mapToInt(size -> size).summaryStatistics();
    return all.getSum() == count && all.getMax() - all.getMin() <= 1;
  }

  private final class Listener implements PartitionListener {
    @Override
    public void onAssigned(HeldPartition held) {
      synchronized (PartitionLedger.this) {
        assignedAt = System.nanoTime();
        moves++;
        sizes.computeIfPresent(this, (me, size) -> size + 1);
        Long since = revokedAt.remove(held.number());
        if (since != null) {
          unownedNanos.add(assignedAt - since);
        }
      }
    }

    @Override
    public CompletionStage<?> onRevoked(HeldPartition held) {
      synchronized (PartitionLedger.this) {
        revokedAt.put(held.number(), System.nanoTime());
        sizes.computeIfPresent(this, (me, size) -> size - 1);
      }
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onLost(HeldPartition held, LossReason reason) {
      synchronized (PartitionLedger.this) {
        sizes.computeIfPresent(this, (me, size) -> size - 1);
      }
    }
  }
}
