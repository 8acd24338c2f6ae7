package io.replistore.gateway.service.flow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.flow.UploadQueue.Lane;
import io.replistore.gateway.service.flow.UploadQueue.Turn;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.EtcdStatus;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Makes large requests wait for memory before their bodies are read. A request gets all that it
 * needs until its response at once, so partial uploads never wait for each other. Connections take
 * turns, and each gets no more than stays free.
 */
public final class UploadQueue {
  private static final Log log = Slf4jLog.of(UploadQueue.class);

  /** Larger requests leave a quarter of the budget to the others, in case their clients stall. */
  private static final int MEDIUM = 128 << 10;

  private final long bytesMax;
  private final String shortage;
  private final LogThrottle warnings = new LogThrottle();
  private final Object lock = new Object();

  /** The connections with waiting requests, the least recently served first. */
  @GuardedBy("lock")
  private final Set<Lane> lanes = new LinkedHashSet<>();

  @GuardedBy("lock")
  private long used;

  /** No request may need more than half of {@code bytesMax}. */
  UploadQueue(long bytesMax, String remedy) {
    this.bytesMax = bytesMax;
    this.shortage =
        "other requests held pendingBytesMax="
            + bytesMax
            + "; the request was not executed; "
            + remedy;
  }

  /** For a new connection. */
  Lane lane() {
    return new Lane();
  }

  /** The status of a request that is incomplete after its upload timeout, and has {@code turn}. */
  public static Status timeout(@Nullable Turn turn) {
    return turn == null || turn.hasBegun ? EtcdStatus.UPLOAD_TIMED_OUT.status() : turn.rejection();
  }

  @GuardedBy("lock")
  private List<Turn> grant() {
    List<Turn> granted = new ArrayList<>();
    for (Turn turn = next(); turn != null; turn = next()) {
      Lane lane = turn.lane;
      lane.waiting.remove(turn);
      lanes.remove(lane);
      if (!lane.waiting.isEmpty()) {
        lanes.add(lane);
      }
      lane.held += turn.bytes;
      used += turn.bytes;
      granted.add(turn);
    }
    return granted;
  }

  @GuardedBy("lock")
  private @Nullable Turn next() {
    // Freed memory is kept for the first connection that has none, so its request cannot starve.
    boolean isKept = false;
    for (Lane lane : lanes) {
      Turn turn = lane.waiting.iterator().next();
      long free = bytesMax - used - turn.bytes;
      boolean isWithinShare = free >= (lane.held == 0 ? 0 : lane.held + turn.bytes);
      if (isWithinShare && (turn.bytes <= MEDIUM || (!isKept && free >= bytesMax / 4))) {
        return turn;
      }
      isKept |= lane.held == 0;
    }
    return null;
  }

  /** The large requests of one connection. Its methods run on the connection's thread. */
  public final class Lane {
    // Guarded by the queue's lock.
    private final Set<Turn> waiting = new LinkedHashSet<>();
    private long held;

    private @Nullable Turn dispatching;

    private Lane() {}

    /**
     * Queues a request that needs {@code bytes}. Unless the turn {@link Turn#hasBegun} at once,
     * {@code resume} runs on {@code thread} when it does.
     */
    public Turn enter(long bytes, Executor thread, Runnable resume) {
      Turn turn = new Turn(this, bytes, thread, resume);
      List<Turn> granted;
      synchronized (lock) {
        waiting.add(turn);
        lanes.add(this);
        granted = grant();
      }
      turn.hasBegun = granted.remove(turn);
      granted.forEach(Turn::beginLater);
      return turn;
    }

    /**
     * Keeps the memory of the request that is being dispatched until the result is closed. Returns
     * null if it has less than {@code bytes}, because it is small or was compressed.
     */
    public @Nullable Subscription retain(long bytes) {
      Turn turn = dispatching;
      if (turn == null || turn.bytes < bytes) {
        return null;
      }
      synchronized (lock) {
        turn.holders++;
      }
      dispatching = null;
      return turn::release;
    }
  }

  /** A request's place in the queue, and then its memory. Used on the connection's thread. */
  public final class Turn implements Subscription {
    private final Lane lane;
    private final long bytes;
    private final Executor thread;
    private final Runnable resume;
    private int holders = 1; // guarded by the queue's lock
    private boolean hasBegun;
    private boolean isClosed;

    private Turn(Lane lane, long bytes, Executor thread, Runnable resume) {
      this.lane = lane;
      this.bytes = bytes;
      this.thread = thread;
      this.resume = resume;
    }

    /** Whether the request has its memory, and may be read. */
    public boolean hasBegun() {
      return hasBegun;
    }

    /** The request is complete: the call that starts next may {@link Lane#retain} its memory. */
    public void dispatch() {
      lane.dispatching = hasBegun && !isClosed ? this : null;
    }

    private Status rejection() {
      return Status.RESOURCE_EXHAUSTED.withDescription(
          EtcdStatus.TOO_MANY_REQUESTS.text() + ": " + shortage);
    }

    private void beginLater() {
      try {
        thread.execute(this::begin);
      } catch (RejectedExecutionException e) {
        // The gateway has closed, and the connection with it.
      }
    }

    private void begin() {
      if (!isClosed) {
        hasBegun = true;
        resume.run();
      }
    }

    @Override
    public void close() {
      if (isClosed) {
        return;
      }
      isClosed = true;
      if (equals(lane.dispatching)) {
        lane.dispatching = null;
      }
      if (!hasBegun && warnings.isDue()) {
        log.warn("a request ended while it waited for memory (logged once a minute): {}", shortage);
      }
      release();
    }

    private void release() {
      List<Turn> granted;
      synchronized (lock) {
        if (--holders != 0) {
          return;
        }
        if (!lane.waiting.remove(this)) {
          lane.held -= bytes;
          used -= bytes;
        } else if (lane.waiting.isEmpty()) {
          lanes.remove(lane);
        }
        granted = grant();
      }
      granted.forEach(Turn::beginLater);
    }
  }
}
