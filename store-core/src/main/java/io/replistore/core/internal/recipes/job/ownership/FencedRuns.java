package io.replistore.core.internal.recipes.job.ownership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The holds of one {@link Joined}, and the runs under them. A hold is released only when its runs
 * have returned or were abandoned. The monitor is never held while calling the application or the
 * store, which take locks of their own.
 */
final class FencedRuns {
  private static final Log log = Slf4jLog.of(FencedRuns.class);

  private final Ownership ownership;

  /** Completes when this instance is leaving and all holds are ready for their release. */
  private final CompletableFuture<Void> drained = new CompletableFuture<>();

  @GuardedBy("this")
  private final NavigableMap<Integer, Hold> owned = new TreeMap<>();

  /** Holds that admit no new run. A future completes when the hold may be released. */
  @GuardedBy("this")
  private final Map<Hold, CompletableFuture<Void>> handOvers = new HashMap<>();

  @GuardedBy("this")
  private final Set<FencedRun> runs = new HashSet<>();

  @GuardedBy("this")
  private boolean isLeaving;

  FencedRuns(Ownership ownership) {
    this.ownership = ownership;
  }

  void add(Hold hold) {
    // Unlike the recipe's listener, this is not delayed by a slow event listener, and also reports
    // a loss during the hand-over.
    hold.fenced().onLost(reason -> onLost(hold, reason));
    synchronized (this) {
      if (!isLeaving) {
        owned.put(hold.number(), hold);
      }
    }
    ownership.onChange();
  }

  void onLost(Hold hold, LossReason reason) {
    synchronized (this) {
      owned.remove(hold.number(), hold);
    }
    ownership.onHoldEnded();
    running().stream()
        .filter(run -> run.hold().equals(hold))
        .forEach(run -> evict(run, "ownership lost: " + reason));
  }

  /** The holds that admit runs, in ascending order. */
  synchronized List<Hold> holds() {
    return owned.values().stream().filter(Hold::isHeld).toList();
  }

  synchronized @Nullable Hold after(int number) {
    Map.Entry<Integer, Hold> next = owned.higherEntry(number);
    return next == null ? null : next.getValue();
  }

  synchronized boolean has(int number) {
    Hold hold = owned.get(number);
    return hold != null && hold.isHeld();
  }

  synchronized boolean admits(Hold hold) {
    return hold.equals(owned.get(hold.number())) && hold.isHeld();
  }

  synchronized List<Integer> handingOver() {
    return handOvers.keySet().stream().filter(Hold::isHeld).map(Hold::number).sorted().toList();
  }

  synchronized boolean isLeaving() {
    return isLeaving;
  }

  /** Runs {@code body} on this thread if {@code hold} admits it. A zero timeout means none. */
  void run(Hold hold, Duration timeout, JobBody body) throws Throwable {
    FencedRun run;
    synchronized (this) {
      if (!admits(hold)) {
        return;
      }
      run = FencedRun.begin(ownership, hold, this::onAbandoned);
      runs.add(run);
    }
    Subscription timer =
        timeout.isZero() ? () -> {} : ownership.host().after(timeout, () -> timeOut(run));
    try {
      body.run(run);
    } finally {
      timer.close();
      run.end();
      if (!remove(run)) {
        ownership.host().fitness().addHungRuns(-1);
      }
    }
  }

  private void timeOut(FencedRun run) {
    run.markTimedOut();
    ownership.onTimeout(() -> evict(run, "runTimeout exceeded"));
  }

  boolean hasSound() {
    return running().stream().anyMatch(run -> !run.isInterrupted() && !run.isTimedOut());
  }

  void evictAll(String reason) {
    running().forEach(run -> evict(run, reason));
  }

  /**
   * Interrupts a run, and stops waiting for it if it ignores that. Only its guard then fences it.
   */
  private void evict(FencedRun run, String reason) {
    if (run.call().evict(reason)) {
      logInterrupt(run, reason);
    }
  }

  private void onAbandoned(FencedRun run) {
    if (remove(run)) {
      log.warn(
          "a run ignores its interrupt, and may overlap with the next owner {}", ownership.scope());
      ownership.host().fitness().addHungRuns(1);
    }
  }

  private boolean remove(FencedRun run) {
    boolean isLast;
    synchronized (this) {
      if (!runs.remove(run)) {
        return false;
      }
      isLast = handOvers.containsKey(run.hold()) && isIdle(run.hold());
    }
    if (isLast) {
      release(run.hold());
    }
    checkDrained();
    return true;
  }

  /** Admits no new run under {@code hold}. The result completes when it may be released. */
  CompletableFuture<Void> handOver(Hold hold) {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    boolean isIdle;
    synchronized (this) {
      if (!owned.remove(hold.number(), hold)) {
        return handOvers.getOrDefault(hold, CompletableFuture.completedFuture(null));
      }
      handOvers.put(hold, ready);
      isIdle = isIdle(hold);
    }
    ownership.onHoldEnded();
    if (isIdle) {
      release(hold);
    }
    return ready;
  }

  private synchronized boolean isIdle(Hold hold) {
    return runs.stream().noneMatch(run -> run.hold().equals(hold));
  }

  private void release(Hold hold) {
    var _ =
        ownership
            .beforeRelease(hold)
            .thenRun(() -> {
              takeHandOver(hold).complete(null);
              checkDrained();
            });
  }

  private synchronized CompletableFuture<Void> takeHandOver(Hold hold) {
    return Objects.requireNonNull(handOvers.remove(hold));
  }

  /** Hands all holds over, and accepts no further ones. */
  void drain() {
    List<Hold> all;
    synchronized (this) {
      isLeaving = true;
      all = List.copyOf(owned.values());
    }
    for (Hold hold : all) {
      var _ = handOver(hold);
    }
    checkDrained();
  }

  CompletableFuture<Void> drained() {
    return drained;
  }

  private void checkDrained() {
    synchronized (this) {
      if (!isLeaving || !owned.isEmpty() || !handOvers.isEmpty() || !runs.isEmpty()) {
        return;
      }
    }
    drained.complete(null);
  }

  /** Interrupts all runs except the caller's own, because the shutdown cannot wait longer. */
  void interruptAll() {
    FencedRun own = FencedRun.current(ownership).orElse(null);
    for (FencedRun run : running()) {
      if (run != own && run.call().interrupt("shutdown")) {
        logInterrupt(run, "shutdown");
      }
    }
  }

  private synchronized List<FencedRun> running() {
    return List.copyOf(runs);
  }

  private void logInterrupt(FencedRun run, String reason) {
    log.warn(
        "interrupted a run {} partition={} reason=\"{}\"",
        ownership.scope(),
        run.hold().number(),
        reason);
  }
}
