package io.replistore.raft.internal.io.jraft.timer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One timer for the heartbeats to all members, so that they cost one wake-up per interval. A
 * replicator asks for its next heartbeat after the response to the last one, and gets the next
 * tick.
 */
final class HeartbeatTimer {
  private final ScheduledExecutorService thread;
  private final Runnable gate;
  private final RaftTimers.HeartbeatSender sender;

  @GuardedBy("this")
  private final List<Waiting> waiting = new ArrayList<>();

  @GuardedBy("this")
  private @Nullable ScheduledFuture<?> ticks;

  /** Creates a timer that runs on {@code thread}, and calls {@code gate} before each tick. */
  HeartbeatTimer(
      ScheduledExecutorService thread, Runnable gate, RaftTimers.HeartbeatSender sender) {
    this.thread = thread;
    this.gate = gate;
    this.sender = sender;
  }

  synchronized ScheduledFuture<?> add(Replicator.Heartbeat heartbeat) {
    if (ticks == null) {
      long nanos = sender.interval().toNanos();
      ticks = thread.scheduleWithFixedDelay(this::tick, nanos, nanos, TimeUnit.NANOSECONDS);
    }
    Waiting added = new Waiting(heartbeat, ticks);
    waiting.add(added);
    return added;
  }

  private void tick() {
    try {
      gate.run();
      sender.onDue(takeDue());
    } catch (Error e) {
      sender.onFailure(e);
    }
  }

  private synchronized List<Replicator.Heartbeat> takeDue() {
    if (waiting.isEmpty() && ticks != null) {
      ticks.cancel(false);
      ticks = null;
    }
    List<Replicator.Heartbeat> due = new ArrayList<>(waiting.size());
    for (Waiting each : waiting) {
      if (each.complete(true)) {
        due.add(each.heartbeat);
      }
    }
    waiting.clear();
    return due;
  }

  /** The handle with which a replicator cancels its heartbeat. */
  private static final class Waiting extends CompletableFuture<Boolean>
      implements ScheduledFuture<Boolean> {
    private final Replicator.Heartbeat heartbeat;
    private final Delayed tick;

    Waiting(Replicator.Heartbeat heartbeat, Delayed tick) {
      this.heartbeat = heartbeat;
      this.tick = tick;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return tick.getDelay(unit);
    }

    @Override
    public int compareTo(Delayed other) {
      return tick.compareTo(other);
    }
  }
}
