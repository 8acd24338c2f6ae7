package io.replistore.gateway.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Times the absence of a leader. Calls wait for a brief one to end, and a long one ends the streams
 * that require a leader.
 */
public final class LeaderAbsence implements AutoCloseable {
  /** Longer than a hand-over, and well below the second after which clients give up on a probe. */
  private static final Duration BRIEF = Duration.ofMillis(300);

  private static final Duration POLL = Duration.ofMillis(2);

  private final Cluster cluster;
  private final ScheduledExecutorService timer;
  private final Duration timeout;
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private final Subscription subscription;

  @GuardedBy("this")
  private @Nullable Future<?> due;

  @GuardedBy("this")
  private OptionalLong beganNanos = OptionalLong.empty();

  @GuardedBy("this")
  private CompletableFuture<Boolean> election = CompletableFuture.completedFuture(true);

  /** Watches {@code cluster}; an election may take {@code timeout}. */
  public LeaderAbsence(Cluster cluster, ScheduledExecutorService timer, Duration timeout) {
    this.cluster = cluster;
    this.timer = timer;
    this.timeout = timeout;
    this.subscription = cluster.addListener((leader, term) -> onLeader(leader));
  }

  /** Calls {@code listener} when there is no leader, until the result is closed. */
  Subscription onAbsence(Runnable listener) {
    // Two streams may register the same object.
    Runnable own = () -> listener.run();
    listeners.add(own);
    return () -> listeners.remove(own);
  }

  /** Whether the leader has only just gone, possibly before the listener was called. */
  synchronized boolean isBrief() {
    return beganNanos.isEmpty() || System.nanoTime() - beganNanos.getAsLong() < BRIEF.toNanos();
  }

  /** Completes when there is a leader, or when its absence is no longer brief. */
  synchronized CompletableFuture<Boolean> afterElection() {
    if (election.isDone()) {
      election = new CompletableFuture<>();
      poll(election, beganNanos.orElseGet(System::nanoTime) + BRIEF.toNanos());
    }
    return election;
  }

  /**
   * The listener is not enough: the application's listeners can delay it, and it skips an aborted
   * transfer.
   */
  private void poll(CompletableFuture<Boolean> ended, long endNanos) {
    try {
      if (cluster.leader().isPresent() || System.nanoTime() - endNanos >= 0) {
        ended.complete(true);
      } else {
        Future<?> unused =
            timer.schedule(() -> poll(ended, endNanos), POLL.toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (RuntimeException closing) {
      ended.complete(true);
    }
  }

  private synchronized void onLeader(Optional<MemberId> leader) {
    beganNanos =
        leader.isPresent()
            ? OptionalLong.empty()
            : OptionalLong.of(beganNanos.orElseGet(System::nanoTime));
    if (leader.isEmpty() && due != null && !due.isDone()) {
      // Another term without a leader: failed elections must not extend the deadline.
      return;
    }
    if (due != null) {
      due.cancel(false);
      due = null;
    }
    if (leader.isEmpty()) {
      try {
        due =
            timer.schedule(
                () -> listeners.forEach(Runnable::run), timeout.toMillis(), TimeUnit.MILLISECONDS);
      } catch (RejectedExecutionException e) {
        // The gateway is being closed, which ends all streams.
      }
    }
  }

  @Override
  public void close() {
    subscription.close();
  }
}
