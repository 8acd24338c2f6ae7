package io.replistore.core.internal.recipes.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.StackInspector;
import io.replistore.core.internal.common.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The workers, jobs, candidates and participants of a store. They drain before its sessions end,
 * because the end of a session passes on what their handlers still work on. Thread-safe.
 */
public final class OpenWork {
  /** How long closing waits for the handlers that it has interrupted. */
  public static final Duration LAST_WAIT = Duration.ofSeconds(2);

  private static final Log log = Slf4jLog.of(OpenWork.class);

  /** Leaves time for the rest of a shutdown, within the 30 s that Kubernetes grants by default. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final long POLL_NANOS_MIN = 1_000_000;
  private static final long POLL_NANOS_MAX = 50_000_000;

  /** No method waits for a handler. Each may be called repeatedly, and by several threads. */
  public interface Work {
    /** Takes no further work, and hands over what it holds when its handlers have returned. */
    void stop();

    /** The threads that run its handlers. */
    Collection<Thread> threads();

    /** The longest time from {@link #stop} to {@link #interrupt}. */
    default Duration drainTimeout() {
      return Duration.ZERO;
    }

    default void interrupt() {}

    /** The store closes although a handler has not returned. */
    default void abandon() {}

    /** Whether waiting is in vain, because each of its threads waits for the close to end. */
    default boolean waitsFor(Set<Thread> closers) {
      Collection<Thread> threads = threads();
      return !threads.isEmpty()
          && threads.stream()
              .allMatch(thread ->
                  closers.contains(thread)
                      || StackInspector.isExiting(thread)
                      || StackInspector.waitsForCaller(thread));
    }
  }

  /** Marks the listener of a candidacy or a participation that its job ends, after the last run. */
  public interface PartOfJob {}

  private record Limits(Deadline interrupt, Deadline end) {}

  private final boolean isInline;
  private final Set<Thread> closers = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private final SequencedMap<Work, String> names = new LinkedHashMap<>();

  /** A store that {@code isInline} has a manual clock, which does not advance while it waits. */
  public OpenWork(boolean isInline) {
    this.isInline = isInline;
  }

  /** Includes {@code work} in the drain until it has {@code ended}, even if it was closed. */
  public void add(String name, Work work, CompletableFuture<?> ended) {
    synchronized (this) {
      names.put(work, name);
    }
    var _ = ended.whenComplete((none, failure) -> remove(work));
  }

  private synchronized void remove(Work work) {
    names.remove(work);
  }

  /** The newest first, so that a leader does not hand over to a candidate of the same store. */
  private synchronized SequencedMap<Work, String> open() {
    return new LinkedHashMap<>(names.reversed());
  }

  /**
   * Stops all work, and waits for it while the store {@code isServing}. This polls, because nothing
   * reports that a handler has begun to wait for this thread. Preserves the interrupt flag.
   */
  public void drain(BooleanSupplier isServing) {
    closers.add(Thread.currentThread());
    Deadline end = Deadline.inRealTime(TIMEOUT);
    Map<Work, Limits> stopped = new HashMap<>();
    boolean isInterrupted = false;
    for (long pause = POLL_NANOS_MIN; isServing.getAsBoolean(); ) {
      isInterrupted |= Thread.interrupted();
      open().keySet().forEach(work -> stopped.computeIfAbsent(work, _ -> stop(work, end)));
      if (isInline || !advance(stopped, end)) {
        break;
      }
      LockSupport.parkNanos(pause);
      pause = Math.min(2 * pause, POLL_NANOS_MAX);
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Work that starts during the drain shares its {@code end}. */
  private static Limits stop(Work work, Deadline end) {
    work.stop();
    Duration timeout = work.drainTimeout();
    if (timeout.compareTo(TIMEOUT) > 0) {
      return new Limits(Deadline.inRealTime(timeout), Deadline.inRealTime(timeout.plus(LAST_WAIT)));
    }
    long nanos = Math.clamp(end.leftNanos() - LAST_WAIT.toNanos(), 0, timeout.toNanos());
    return new Limits(Deadline.inRealTime(Duration.ofNanos(nanos)), end);
  }

  /** Applies the time limits, and returns whether any work is left to wait for. */
  private boolean advance(Map<Work, Limits> stopped, Deadline end) {
    boolean isPending = false;
    for (Map.Entry<Work, String> entry : open().entrySet()) {
      Work work = entry.getKey();
      Limits limits = stopped.computeIfAbsent(work, _ -> stop(work, end));
      if (limits.end().isOver()) {
        log.warn(
            "closing the store before a hand-over; a handler may overlap with its successor recipe={} waited={}",
            MessageText.quoted(entry.getValue()),
            MessageText.duration(limits.end().timeout()));
        work.abandon();
        remove(work);
      } else {
        if (limits.interrupt().isOver()) {
          work.interrupt();
        }
        isPending = isPending || !work.waitsFor(closers);
      }
    }
    return isPending;
  }
}
