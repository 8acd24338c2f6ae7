package io.replistore.gateway.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Notifies streams that require a leader when there has been none for a while. */
public final class LeaderAbsence implements AutoCloseable {
  private final ScheduledExecutorService timer;
  private final Duration timeout;
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private final Subscription subscription;

  @GuardedBy("this")
  private @Nullable Future<?> due;

  /** Watches {@code cluster}; an election may take {@code timeout}. */
  public LeaderAbsence(Cluster cluster, ScheduledExecutorService timer, Duration timeout) {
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

  private synchronized void onLeader(Optional<MemberId> leader) {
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
