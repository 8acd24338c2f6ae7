package io.replistore.gateway.service;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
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

  private volatile OptionalLong beganNanos = OptionalLong.empty();

  /** The calls that wait for an election, in the order of their arrival. */
  @GuardedBy("this")
  private final List<Runnable> held = new ArrayList<>();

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

  /** Asks the cluster, because the application's listeners can delay the listener of this class. */
  boolean isOn() {
    boolean isAbsent = cluster.leader().isEmpty();
    observe(isAbsent);
    return isAbsent;
  }

  private void observe(boolean isAbsent) {
    if (isAbsent != beganNanos.isPresent()) {
      beganNanos = isAbsent ? OptionalLong.of(System.nanoTime()) : OptionalLong.empty();
    }
  }

  /** Whether there has been no leader for longer than a hand-over takes. */
  boolean isLasting() {
    return isOn() && System.nanoTime() - beganNanos.orElseGet(System::nanoTime) >= BRIEF.toNanos();
  }

  /** Runs {@code call}, which must not throw, when there is a leader or the absence is lasting. */
  void afterElection(Runnable call) {
    synchronized (this) {
      held.add(call);
      if (held.size() > 1) {
        return;
      }
    }
    poll();
  }

  private void poll() {
    try {
      if (isOn() && !isLasting()) {
        var _ = timer.schedule(this::poll, POLL.toNanos(), TimeUnit.NANOSECONDS);
        return;
      }
    } catch (RejectedExecutionException e) {
      // The gateway is being closed, so the calls end now.
    }
    takeHeld().forEach(Runnable::run);
  }

  private synchronized List<Runnable> takeHeld() {
    List<Runnable> calls = List.copyOf(held);
    held.clear();
    return calls;
  }

  private synchronized void onLeader(Optional<MemberId> leader) {
    observe(leader.isEmpty());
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
