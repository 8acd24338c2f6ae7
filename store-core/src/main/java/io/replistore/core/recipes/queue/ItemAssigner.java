package io.replistore.core.recipes.queue;

import io.replistore.api.Revision;
import io.replistore.core.recipes.queue.QueueIndex.Item;
import io.replistore.core.time.AbsoluteTimer;
import io.replistore.core.time.Nanos;
import io.replistore.core.time.Ticker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a queue's items to this process's waiting threads, and wakes only those threads. For a
 * short time, one item is left to each consumer of another process that is ahead in the line.
 * Guarded by the monitor's lock.
 */
final class ItemAssigner {
  /** How long an item is left to consumers that have waited longer. */
  private static final long PASS_OVER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * How often to check the wall clock while an item is not yet due. The wall clock can be adjusted,
   * and it advances while the machine sleeps, whereas timers do not.
   */
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final QueueIndex index;
  private final Isolation isolation;
  private final Ticker ticker;
  private final Runnable onAlarm;
  private final Spread spread = new Spread();

  /** The waiting threads, in arrival order. */
  private final Map<Long, QueueWaiter> waiting = new TreeMap<>();

  /** The waiting threads that have a place in the line, by place. */
  private final Map<String, QueueWaiter> inLine = new HashMap<>();

  /** Items that were assigned but not yet picked up. */
  private final Map<QueueWaiter, Item> assigned = new HashMap<>();

  /** Whether the last round held a waiter back for a suspect. */
  private boolean isHoldingBack;

  /** Fires when the passage of time alone can change the assignment. */
  private Ticker.@Nullable Timer alarm;

  /**
   * Creates an assigner without waiters.
   *
   * @param onAlarm must call {@link #match}
   */
  ItemAssigner(QueueIndex index, Isolation isolation, Ticker ticker, Runnable onAlarm) {
    this.isolation = isolation;
    this.index = index;
    this.ticker = ticker;
    this.onAlarm = onAlarm;
  }

  /** The item that {@code turn} should claim, now reserved; null if it has to wait. */
  @Nullable Item next(QueueWaiter turn) {
    if (!assigned.containsKey(turn)) {
      waiting.put(turn.number(), turn);
      String place = turn.place();
      if (place != null) {
        inLine.put(place, turn);
        index.line().stay(place);
      }
      match();
    }
    return assigned.remove(turn);
  }

  /** {@code turn} stops waiting, permanently or for now. */
  void leave(QueueWaiter turn) {
    remove(turn);
    Item unclaimed = assigned.remove(turn);
    if (unclaimed != null) {
      index.release(unclaimed.mark(), Revision.ZERO);
      match();
    }
  }

  private void remove(QueueWaiter turn) {
    waiting.remove(turn.number());
    String place = turn.place();
    if (place != null) {
      inLine.remove(place);
    }
  }

  void onWorkerClaim(boolean isWon) {
    spread.onClaim(isWon);
  }

  void onClaimEnded() {
    if (isHoldingBack) {
      match();
    }
  }

  /**
   * Assigns the available items to the waiters whose turn it is. Called after each index change.
   */
  void match() {
    if (alarm != null) {
      alarm.cancel();
      alarm = null;
    }
    while (!waiting.isEmpty()) {
      Matching matching = new Matching();
      matching.run();
      matching.gifts.forEach((turn, item) -> give(turn, matching.spreadOut(turn, item)));
      isHoldingBack = !matching.heldBack.isEmpty();
      if (matching.isCutShort) {
        continue;
      }
      if (waiting.isEmpty() || matching.rerunNanos == Long.MAX_VALUE) {
        return;
      }
      Optional<Ticker.Timer> timer = AbsoluteTimer.set(ticker, matching.rerunNanos, onAlarm);
      if (timer.isPresent()) {
        alarm = timer.get();
        return;
      }
    }
  }

  private void give(QueueWaiter turn, Item item) {
    remove(turn);
    index.take(item.mark());
    String place = turn.place();
    if (place != null) {
      index.line().leave(place);
    }
    isolation.onAssigned(turn, item, ticker.nanos());
    assigned.put(turn, item);
    turn.wake();
  }

  /** One round of assignment. Each place in the line and each thread is visited once. */
  private final class Matching {
    final Map<QueueWaiter, Item> gifts = new LinkedHashMap<>();

    /** The waiters that get no item in this round, because of a suspect. */
    final Set<QueueWaiter> heldBack = new HashSet<>();

    /** Whether another round must follow, which sees the gifts of this one as reserved. */
    boolean isCutShort;

    /** When the result may differ without an index change. */
    long rerunNanos = Long.MAX_VALUE;

    private final long nowNanos = ticker.nanos();
    private final long nowMillis = ticker.epochMillis();
    private final Iterator<String> line = index.line().places().iterator();
    private final Iterator<QueueWaiter> inOrder = waiting.values().iterator();

    void run() {
      index.endDelays(nowMillis, nowNanos);
      if (index.nextDelayEndMillis() != Long.MAX_VALUE) {
        rerunAt(index.nextDelayEndMillis());
      }
      for (Item item : index.free()) {
        if (isEveryoneServed()) {
          return;
        }
        if (item.dueMillis() > nowMillis) {
          rerunAt(item.dueMillis());
          return;
        }
        long leftNanos = leftNanos(item);
        QueueWaiter next = nextFor(item, leftNanos > 0);
        if (next == null) {
          if (!isEveryoneServed()) {
            rerunIn(leftNanos);
          }
          continue;
        }
        boolean isSuspect = next.suspects(item);
        if (gifts.isEmpty() || !isSuspect) {
          gifts.put(next, item);
        }
        if (isSuspect) {
          isCutShort = true;
          return;
        }
      }
    }

    /** {@code item}, or for a worker another one of the backlog. New items follow the line. */
    Item spreadOut(QueueWaiter turn, Item item) {
      Predicate<Item> isBacklog =
          one -> one.dueMillis() <= nowMillis && leftNanos(one) <= 0 && !turn.suspects(one);
      return spread.isActive() && turn.isWorker() && isBacklog.test(item)
          ? spread.pick(
              item, index.following(item), isBacklog.and(one -> !gifts.containsValue(one)))
          : item;
    }

    private boolean isEveryoneServed() {
      return gifts.size() + heldBack.size() == waiting.size();
    }

    private boolean isServed(QueueWaiter turn) {
      return gifts.containsKey(turn) || heldBack.contains(turn);
    }

    /** The next waiter that may get {@code item}. */
    private @Nullable QueueWaiter nextFor(Item item, boolean followsLine) {
      while (true) {
        QueueWaiter next = followsLine ? nextInLine() : next();
        long untilNanos = next == null ? Long.MIN_VALUE : isolation.heldBackUntil(next, item);
        if (untilNanos <= nowNanos) {
          return next;
        }
        heldBack.add(next);
        rerunNanos = Math.min(rerunNanos, untilNanos);
      }
    }

    private void rerunAt(long millis) {
      rerunIn(Math.min(Nanos.ofMillis(millis - nowMillis), POLL_NANOS));
    }

    private void rerunIn(long nanos) {
      rerunNanos = Math.min(rerunNanos, Nanos.plus(nowNanos, nanos));
    }

    /** How much longer an item is left to other processes. */
    private long leftNanos(Item item) {
      long sinceDue =
          item.dueMillis() == ItemOrder.ALWAYS_DUE
              ? Long.MAX_VALUE
              : Nanos.ofMillis(nowMillis - item.dueMillis());
      return PASS_OVER_NANOS - Math.min(sinceDue, nowNanos - item.openSinceNanos());
    }

    /**
     * The next waiter in the line, or else behind it; null if that waiter is in another process.
     */
    private @Nullable QueueWaiter nextInLine() {
      while (line.hasNext()) {
        QueueWaiter turn = inLine.get(line.next());
        if (turn == null || !isServed(turn)) {
          return turn;
        }
      }
      return next();
    }

    /** The next waiter of this process. */
    private @Nullable QueueWaiter next() {
      while (inOrder.hasNext()) {
        QueueWaiter turn = inOrder.next();
        if (!isServed(turn)) {
          return turn;
        }
      }
      return null;
    }
  }
}
