package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Revision;
import io.replistore.core.internal.common.time.AbsoluteTimer;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.recipes.queue.Waiter.Worker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a queue's items to this process's waiting threads, and wakes only those threads. Each
 * item has one first claimant among the consumers of all processes, and one among the workers. The
 * others leave the item to it for a while, so claims do not race. Not thread-safe.
 */
final class ItemAssigner {
  /** How long an item is left to each instance whose workers rank before those of this one. */
  static final Duration TAKEOVER = Duration.ofMillis(500);

  /** After this many instances were busy, few are idle, and so they may all try. */
  private static final int TAKEOVERS_MAX = 4;

  /** A worker looks for its share among this many items, which limits how far it passes others. */
  private static final int WINDOW = 64;

  /** How long a worker that has just failed an item leaves its last delivery to the others. */
  private static final long LAST_DELIVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** How long an item is left to a consumer that has waited longer. */
  private static final long PASS_OVER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * How often to check the wall clock while an item is not yet due. The wall clock can be adjusted,
   * and it advances while the machine sleeps, whereas timers do not.
   */
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final QueueIndex index;
  private final HeldClaims held;
  private final PoisonMessages poison;
  private final Ticker ticker;
  private final String instance;
  private final Runnable onAlarm;

  // The waiting threads, in arrival order.
  private final Set<Waiter> consumers = new LinkedHashSet<>();
  private final Set<Waiter> workers = new LinkedHashSet<>();

  private final Map<String, Waiter> byPlace = new HashMap<>();

  private boolean hasLostLastClaim;

  /**
   * Lost races show that others take the urgent items, so workers keep to their share until then.
   */
  private long contendedUntilNanos = Long.MIN_VALUE;

  /** Fires when the passage of time alone can change the assignment. */
  private Ticker.Timer alarm = () -> {};

  /** {@code onAlarm} must call {@link #match}. */
  ItemAssigner(
      QueueIndex index, HeldClaims held, Ticker ticker, String instance, Runnable onAlarm) {
    this.index = index;
    this.held = held;
    this.poison = new PoisonMessages(index, held);
    this.ticker = ticker;
    this.instance = instance;
    this.onAlarm = onAlarm;
  }

  /** The item that {@code waiter} should claim, now reserved; null if it has to wait. */
  @Nullable Item next(Waiter waiter) {
    if (waiter.assigned == null) {
      (waiter.worker == null ? consumers : workers).add(waiter);
      if (waiter.place != null) {
        byPlace.put(waiter.place, waiter);
        index.line().setLeaving(waiter.place, false);
      }
      match();
    }
    Item item = waiter.assigned;
    waiter.assigned = null;
    return item;
  }

  /** {@code waiter} stops waiting, permanently or for now. {@link #match} must follow. */
  void leave(Waiter waiter) {
    remove(waiter);
    if (waiter.assigned != null) {
      index.release(waiter.assigned.id(), Revision.ZERO);
      waiter.assigned = null;
    }
  }

  /** A thread of this process has tried to claim its item. */
  void onClaim(boolean isWon) {
    if (!isWon && hasLostLastClaim) {
      contendedUntilNanos = Nanos.plus(ticker.nanos(), TAKEOVERS_MAX * TAKEOVER.toNanos());
    }
    hasLostLastClaim = !isWon;
  }

  /** Whether a waiting thread needs a listing that looks past the retries. */
  boolean lacksNewItems() {
    return index.mayHideNewItems() && workers.stream().anyMatch(Waiter::passesRetries);
  }

  private void remove(Waiter waiter) {
    (waiter.worker == null ? consumers : workers).remove(waiter);
    byPlace.remove(waiter.place);
  }

  /** Assigns the available items to the waiters whose turn it is. Called after each change. */
  void match() {
    alarm.cancel();
    while (!consumers.isEmpty() || !workers.isEmpty()) {
      Round round = new Round();
      if (!round.assignOne()) {
        Optional<Ticker.Timer> timer =
            round.rerunNanos == Long.MAX_VALUE
                ? Optional.of(() -> {})
                : AbsoluteTimer.set(ticker, round.rerunNanos, onAlarm);
        if (timer.isPresent()) {
          alarm = timer.get();
          return;
        }
      }
    }
  }

  /** One search for a waiter and its item. */
  private final class Round {
    /** When the result may differ without a change of the index. */
    long rerunNanos = Long.MAX_VALUE;

    private final long nowNanos = ticker.nanos();
    private final long nowMillis = ticker.epochMillis();

    boolean assignOne() {
      index.endDelays(nowMillis, nowNanos);
      if (index.nextDelayEndMillis() != Long.MAX_VALUE) {
        rerunAt(index.nextDelayEndMillis());
      }
      Iterator<Item> items = index.free().iterator();
      return items.hasNext()
          && isDue(items.next())
          && ((!consumers.isEmpty() && assignToConsumer()) || assignToWorker());
    }

    /**
     * The n-th new item is for the n-th place in the line, after the workers of other instances.
     */
    private boolean assignToConsumer() {
      Iterator<String> line = index.line().consumers();
      for (Item item : index.free()) {
        if (!isDue(item)) {
          break;
        }
        boolean followsLine = line.hasNext() && !hasWaited(item, PASS_OVER_NANOS);
        if (followsLine && index.line().hasWorkerOutside(instance)) {
          break;
        }
        Waiter next = followsLine ? byPlace.get(line.next()) : consumers.iterator().next();
        if (next != null) {
          return offer(next, item)
              || List.copyOf(consumers).stream().anyMatch(other -> offer(other, item));
        }
      }
      return false;
    }

    private boolean assignToWorker() {
      Set<String> unserved = new HashSet<>(); // The threads of one worker would find the same.
      for (Waiter waiter : workers) {
        Worker worker = Objects.requireNonNull(waiter.worker);
        if (waiter.isOutdated()) {
          waiter.changed.release();
        } else if (waiter.isProbe() || unserved.add(worker.placePrefix())) {
          Item item = itemFor(worker, waiter.deliveriesMax);
          if (item != null && offer(waiter, item)) {
            return true;
          }
        }
      }
      return false;
    }

    private @Nullable Item itemFor(Worker worker, long deliveriesMax) {
      if (!worker.takesShare()) {
        return whileProbing(worker);
      }
      Item next = share(worker, deliveriesMax);
      if (next == null || !worker.followsFailedRetry()) {
        return next;
      }
      // Retries come first in the queue, so a few that fail slowly could take all threads forever.
      return leastTried(
          worker,
          index.free(),
          item ->
              index.haveSamePriority(next, item) && !isLeftToPeers(worker, deliveriesMax, item));
    }

    /** One worker alone must not use up the deliveries of an item. */
    private boolean isLeftToPeers(Worker worker, long deliveriesMax, Item item) {
      return item.deliveries().charged() + 1 == deliveriesMax
          && worker.pace().hasJustFailed(item)
          && index.hasPeers(worker.placePrefix())
          && (worker.pace().waitsForBusyPeers() || !hasWaited(item, LAST_DELIVERY_NANOS));
    }

    /**
     * Among the first items of the highest priority, the one for which this instance ranks best.
     */
    private @Nullable Item share(Worker worker, long deliveriesMax) {
      Item first = null;
      Item best = null;
      int bestRank = Integer.MAX_VALUE;
      int seen = 0;
      for (Item item : index.free()) {
        if (bestRank == 0 || seen == WINDOW || !isDue(item)) {
          break;
        }
        if (isLeftToPeers(worker, deliveriesMax, item)) {
          continue;
        }
        first = first == null ? item : first;
        if (nowNanos >= contendedUntilNanos && !index.haveSamePriority(first, item)) {
          // With a backlog, the first claimant is probably busy, and an urgent item must not wait.
          return best == null && isTurnOf(1, item) ? first : best;
        }
        seen++;
        int rank = index.line().rank(instance, item);
        if (rank < bestRank && isTurnOf(rank, item)) {
          best = item;
          bestRank = rank;
        }
      }
      return best;
    }

    private @Nullable Item whileProbing(Worker worker) {
      Deadline pause = worker.probePause();
      if (pause != null && pause.nanos() > nowNanos) {
        rerunIn(pause.nanos() - nowNanos);
      }
      boolean isProbeDue = pause != null && pause.nanos() <= nowNanos;
      WorkerPace pace = worker.pace();
      boolean takesNew =
          pace.letsNewItemsPass()
              && (isProbeDue || pace.takesNewItems(index.hasPeers(worker.placePrefix())));
      Item item =
          takesNew ? leastTried(worker, index.newItems(), one -> pace.triesOf(one) == 0) : null;
      if (item == null) {
        return isProbeDue ? leastTried(worker, index.free(), any -> true) : null;
      }
      long fromNanos = pace.nextNewItemNanos(id -> index.isReserved(id) || held.has(id));
      if (fromNanos > nowNanos) {
        rerunIn(fromNanos - nowNanos);
        return null;
      }
      return item;
    }

    /** The first of the items with the fewest tries, which can best afford a failure. */
    private @Nullable Item leastTried(
        Worker worker, Iterable<Item> items, Predicate<Item> isWanted) {
      long fewest = Long.MAX_VALUE;
      Item best = null;
      for (Item item : items) {
        if (fewest == 0 || !isDue(item)) {
          break;
        }
        long count = worker.pace().triesOf(item);
        if (count < fewest
            && isWanted.test(item)
            && isTurnOf(index.line().rank(instance, item), item)) {
          best = item;
          fewest = count;
        }
      }
      return best;
    }

    /** Whether the instances ahead of {@code rank} have had their time to claim {@code item}. */
    private boolean isTurnOf(int rank, Item item) {
      return rank == 0 || hasWaited(item, Math.min(rank, TAKEOVERS_MAX) * TAKEOVER.toNanos());
    }

    private boolean hasWaited(Item item, long nanos) {
      long leftNanos = nanos - item.waitedNanos(nowMillis, nowNanos);
      if (leftNanos > 0) {
        rerunIn(leftNanos);
      }
      return leftNanos <= 0;
    }

    /** Assigns {@code item}, unless a poison message holds {@code waiter} back. */
    private boolean offer(Waiter waiter, Item item) {
      long untilNanos = poison.heldBackUntil(waiter, item);
      if (untilNanos > nowNanos) {
        rerunNanos = Math.min(rerunNanos, untilNanos);
        return false;
      }
      remove(waiter);
      index.take(item.id());
      if (waiter.place != null) {
        index.line().setLeaving(waiter.place, true);
      }
      poison.onAssigned(waiter, item, nowNanos);
      if (waiter.worker != null) {
        waiter.worker.pace().onAssigned(item);
      }
      waiter.assigned = item;
      waiter.changed.release();
      return true;
    }

    private boolean isDue(Item item) {
      if (item.dueMillis() > nowMillis) {
        rerunAt(item.dueMillis());
      }
      return item.dueMillis() <= nowMillis;
    }

    private void rerunAt(long millis) {
      rerunIn(Math.min(Nanos.ofMillis(millis - nowMillis), POLL_NANOS));
    }

    private void rerunIn(long nanos) {
      rerunNanos = Math.min(rerunNanos, Nanos.plus(nowNanos, nanos));
    }
  }
}
