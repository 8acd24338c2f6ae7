package io.replistore.core.internal.recipes.queue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Revision;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.recipes.runtime.FailureStreak;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the failures of its handler mean for a worker and for the items. A worker that may be at
 * fault <em>probes</em>: one of its threads takes one item after each pause, until an item
 * succeeds.
 *
 * <table>
 *   <caption>The meaning of a failure</caption>
 *   <tr><th>failure<th>the worker probes<th>the delivery is forgiven
 *   <tr><td>{@link Failure#ITEM}<td>never<td>never
 *   <tr><td>{@link Failure#OUTAGE}<td>after three<td>unless another item has succeeded meanwhile
 *   <tr><td>{@link Failure#BACKLOG}<td>after three<td>always
 *   <tr><td>{@link Failure#UNKNOWN}<td>after three items, but new items pass<td>while it probes beside a peer
 * </table>
 */
final class WorkerPace {
  private static final int REMEMBERED_ITEMS_MAX = 1_000;

  /**
   * A failure also takes the writes of its claim and its release, which the handler does not see.
   */
  private static final Duration WRITES = Duration.ofMillis(100);

  /** What the option {@code outage} says about an exception. */
  enum Failure {
    ITEM,
    OUTAGE,
    /** The {@link BacklogLimit} of another queue has rejected an add, whatever the option says. */
    BACKLOG,
    /** The option is not set. */
    UNKNOWN;

    boolean isOutage() {
      return this == OUTAGE || this == BACKLOG;
    }
  }

  private final Ticker ticker;
  private final boolean isDeclared;
  private final boolean canForgive;

  /** The items that have failed since the last success, each with its budget before that. */
  @GuardedBy("this")
  private final Map<String, Long> failed = new HashMap<>();

  /** Counts the failed items, and each outage. */
  @GuardedBy("this")
  private final FailureStreak streak = new FailureStreak();

  @GuardedBy("this")
  private final FailureStreak outages = new FailureStreak();

  @GuardedBy("this")
  private final FailureStreak ofNewItems = new FailureStreak();

  @GuardedBy("this")
  private Failure lastFailure = Failure.UNKNOWN;

  /** How long the latest new item has taken to fail. */
  @GuardedBy("this")
  private long failureNanos;

  /** The new item that was assigned last, and when. */
  @GuardedBy("this")
  private String lastNewItem = "";

  @GuardedBy("this")
  private long lastNewItemNanos;

  /** The latest revision at which an item was claimed that has then succeeded. */
  @GuardedBy("this")
  private Revision lastSuccess = Revision.ZERO;

  @GuardedBy("this")
  private final Backoff pauses;

  /** The latest pause between probes; null while the worker runs normally. */
  @GuardedBy("this")
  private @Nullable Deadline pause;

  @GuardedBy("this")
  private @Nullable Object prober;

  WorkerPace(Ticker ticker, WorkerOptions options, long deliveriesMax) {
    this.ticker = ticker;
    isDeclared = options.outage().isPresent();
    canForgive = deliveriesMax > 1;
    pauses = FailureStreak.probes(options.backoffMin(), options.backoffMax());
  }

  /** The pause, if the worker probes and no other thread does. {@link #endProbe} must follow. */
  synchronized @Nullable Deadline beginProbe(Object thread) {
    if (isProbing() && prober == null) {
      prober = thread;
    }
    return thread.equals(prober) ? pause : null;
  }

  synchronized void endProbe(Object thread) {
    if (thread.equals(prober)) {
      prober = null;
    }
  }

  synchronized boolean isProbing() {
    return pause != null;
  }

  /** Whether the worker probes, and the thread that did so has left. */
  synchronized boolean lacksProber() {
    return isProbing() && prober == null;
  }

  /**
   * Whether a probing worker takes new items without a pause. Such an item can afford a failure,
   * and bad items must not stall it. The worker leaves it to a working peer only if new items fail
   * here too.
   */
  synchronized boolean takesNewItems(boolean hasPeers) {
    return letsNewItemsPass() && !(hasPeers && ofNewItems.keepsFailing());
  }

  /**
   * When the next new item may start. While new items fail, it waits until the previous one has run
   * for as long as a failure takes, so that all threads together fail no more items than one would.
   */
  synchronized long nextNewItemNanos(Predicate<String> isRunning) {
    return ofNewItems.keepsFailing() && isRunning.test(lastNewItem)
        ? Nanos.plus(lastNewItemNanos, failureNanos)
        : Long.MIN_VALUE;
  }

  synchronized void onAssigned(Item item) {
    if (item.isNew()) {
      lastNewItem = item.id();
      lastNewItemNanos = ticker.nanos();
    }
  }

  /**
   * The deliveries of {@code item}, for choosing the one to try next. Without the option, those
   * that were forgiven count only if the last one has failed here, because a failure may cost
   * budget.
   */
  synchronized long triesOf(Item item) {
    return isDeclared
        ? item.deliveries().count()
        : Math.max(item.deliveries().charged(), failed.getOrDefault(item.id(), -1L) + 1);
  }

  /** In an outage that the application has declared, new items would fail too. */
  boolean letsNewItemsPass() {
    return !isDeclared;
  }

  /** Whether the last delivery of {@code item} has failed here, and the worker may be at fault. */
  synchronized boolean hasJustFailed(Item item) {
    return (!isDeclared || streak.keepsFailing())
        && failed.getOrDefault(item.id(), -2L) + 1 == item.deliveries().charged();
  }

  /**
   * Whether it leaves such an item's last delivery to its peers however busy they are. With the
   * option, nothing else protects a backlog from one instance that fails every item.
   */
  boolean waitsForBusyPeers() {
    return isDeclared;
  }

  /**
   * Returns whether the delivery is forgiven.
   *
   * @param item its state before the failed claim
   * @param nanos how long the call has taken
   */
  synchronized boolean onFailure(
      Item item, Failure failure, Throwable cause, long nanos, boolean hasPeers) {
    lastFailure = failure;
    if (failed.size() == REMEMBERED_ITEMS_MAX) {
      failed.clear();
    }
    // One item that fails again and again proves nothing, unless the application says so.
    boolean isAnotherItem = failed.put(item.id(), item.deliveries().charged()) == null;
    if (isAnotherItem || failure.isOutage() || streak.keepsFailing()) {
      streak.onFailure(cause);
    }
    if (item.isNew()) {
      ofNewItems.onFailure(cause);
      failureNanos = nanos + WRITES.toNanos();
    }
    return switch (failure) {
      case ITEM -> {
        // The outage may be over. Finding out with all threads is harmless if failures are
        // forgiven.
        pause = canForgive ? null : pause;
        yield false;
      }
      case OUTAGE, BACKLOG -> {
        outages.onFailure(cause);
        pauseIf(outages.keepsFailing());
        boolean isForgiven =
            failure == Failure.BACKLOG
                || item.deliveries().forgiven() == 0
                || !lastSuccess.isAfter(item.modified());
        if (isForgiven) {
          // Otherwise this worker and the one that fails next would leave the item to each other.
          failed.remove(item.id());
        }
        yield isForgiven;
      }
      case UNKNOWN -> {
        pauseIf(streak.keepsFailing());
        // Without a peer that works, bad items could never become dead letters.
        yield streak.keepsFailing() && hasPeers;
      }
    };
  }

  @GuardedBy("this")
  private void pauseIf(boolean keepsFailing) {
    if (keepsFailing && (pause == null || pause.isOver())) {
      pause = Deadline.after(pauses.next(), ticker);
    }
  }

  /** An item that was claimed at {@code claimed} has succeeded. */
  synchronized void onSuccess(Revision claimed) {
    lastSuccess = claimed.isAfter(lastSuccess) ? claimed : lastSuccess;
    failed.clear();
    streak.reset();
    outages.reset();
    ofNewItems.reset();
    endProbing();
  }

  /**
   * A probe has found no item since {@code beganNanos}, so the worker needs its share to show that
   * it works. The streaks last until it does. A probe that had to wait for the new items of other
   * threads proves nothing: all threads would then use up the last deliveries of a backlog.
   */
  synchronized void onProbeFoundNothing(long beganNanos) {
    if (nextNewItemNanos(_ -> true) <= beganNanos) {
      endProbing();
    }
  }

  @GuardedBy("this")
  private void endProbing() {
    pause = null;
    pauses.reset();
  }

  /** Why the worker does not work; null if it does. */
  synchronized @Nullable String problem() {
    if (!streak.keepsFailing()) {
      return null;
    }
    String meaning =
        switch (lastFailure) {
          case OUTAGE, BACKLOG -> " with an outage";
          case ITEM ->
              " with exceptions that its option outage does not match, so the items use up their deliveries";
          case UNKNOWN ->
              ", and without the option outage it cannot tell bad items from an outage, so it retries one item at a time";
        };
    return "its handler keeps failing" + meaning + ": " + streak.cause();
  }
}
