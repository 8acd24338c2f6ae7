package io.replistore.core.internal.store.watch;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.StackInspector;
import io.replistore.core.internal.common.threads.WatchThreads;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** The queues for the turns of all watchers: one for each executor. */
final class DispatchQueues {
  /**
   * The maximum lag at which a watcher still shares a queue with synced watchers. One page covers
   * this many revisions, so reading that page delays the synced watchers no more than a listener
   * call would.
   */
  private static final long NEAR_REVISIONS = 256;

  private final List<DispatchQueue> queues;
  private final Lane own;
  private final Lane listeners;
  private final Lane relays;
  private final boolean callerRuns;

  /**
   * The queues for one kind of watcher.
   *
   * @param near for watchers that are synced or nearly so
   * @param far for watchers that are far behind
   * @param space the budget for their history pages
   */
  record Lane(DispatchQueue near, DispatchQueue far, CatchUpBudget space) {
    /** The queue for a watcher that is {@code revisions} behind. */
    DispatchQueue at(long revisions) {
      return revisions > NEAR_REVISIONS ? far : near;
    }
  }

  /** Creates queues in which listeners and relays may each hold {@code pageBytesMax} of history. */
  DispatchQueues(WatchThreads threads, Ticker ticker, long pageBytesMax) {
    IdentityHashMap<Executor, DispatchQueue> made = new IdentityHashMap<>();
    // Library handlers do not block, so few run at a time. A handler must not wait for an
    // application listener, which may be waiting for that handler.
    CatchUpBudget unlimited = new CatchUpBudget(Long.MAX_VALUE);
    CatchUpBudget limited = new CatchUpBudget(pageBytesMax);
    own = lane(threads.own(), threads.ownBehind(), unlimited, ticker, made);
    listeners = lane(threads.listeners(), threads.listenersBehind(), limited, ticker, made);
    CatchUpBudget ofRelays = new CatchUpBudget(pageBytesMax);
    relays = lane(threads.relays(), threads.relaysBehind(), ofRelays, ticker, made);
    queues = List.copyOf(made.values());
    callerRuns = threads.callerRuns();
  }

  private static Lane lane(
      Executor near,
      Executor far,
      CatchUpBudget space,
      Ticker ticker,
      IdentityHashMap<Executor, DispatchQueue> made) {
    return new Lane(
        made.computeIfAbsent(near, executor -> new DispatchQueue(executor, ticker)),
        made.computeIfAbsent(far, executor -> new DispatchQueue(executor, ticker)),
        space);
  }

  Lane own() {
    return own;
  }

  Lane listeners() {
    return listeners;
  }

  Lane relays() {
    return relays;
  }

  /** Dispatches the turns of all ready watchers. The caller must not hold a lock. */
  void dispatch() {
    for (int i = 0; i < queues.size(); i++) { // without an iterator: called for every commit
      queues.get(i).dispatch();
    }
  }

  /** Whether the caller is inside a turn, and so perhaps inside a listener. */
  boolean isInsideListener() {
    return queues.stream().anyMatch(DispatchQueue::isInsideListener);
  }

  void beginClosing() {
    queues.forEach(DispatchQueue::beginClosing);
  }

  /** Runs, on the calling thread, the turns that no other thread will run. */
  void runRemainingTasks() {
    queues.stream()
        .filter(queue -> callerRuns || queue.isRejected())
        .forEach(DispatchQueue::runTasks);
  }

  /** The number of turns that are exiting the JVM and so cannot end before the store is closed. */
  int exitingCount() {
    return queues.stream().mapToInt(DispatchQueue::exitingCount).sum();
  }

  /**
   * The watchers with pending work, and the tasks on the dispatcher that run their turns.
   *
   * <p>At most one task waits in the dispatcher at a time, even if many watchers are ready, because
   * submitting a task for each of a thousand watchers would be the largest cost of a commit. If
   * more watchers are ready, a task submits another task before beginning a turn. So a listener
   * that blocks only occupies its own thread.
   *
   * <p>Holds each watcher at most once, so the number of watchers bounds the queue. Thread-safe.
   */
  static final class DispatchQueue {
    /** How many turns a task runs before letting other tasks of the dispatcher use the thread. */
    private static final int TASKS_PER_RUN_MAX = 64;

    /** The retry delay after the dispatcher rejected a task or the history was unreadable. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private static final Log log = Slf4jLog.of(DispatchQueue.class);

    private final Executor dispatcher;
    private final Ticker ticker;
    private final Queue<HubWatcher> ready = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean taskWaits = new AtomicBoolean();
    private final Set<Thread> busyThreads = ConcurrentHashMap.newKeySet();
    // Written once by the closing thread.
    private volatile boolean closing;

    /** Whether a task was rejected while closing, so no other thread will run the turns. */
    private volatile boolean rejected;

    DispatchQueue(Executor dispatcher, Ticker ticker) {
      this.dispatcher = dispatcher;
      this.ticker = ticker;
    }

    /**
     * Adds a watcher that is not in the queue. Never calls the dispatcher, so locks may be held;
     * {@link #dispatch} must follow once the locks are released.
     */
    void add(HubWatcher watcher) {
      ready.add(watcher);
    }

    /** Submits a task if a watcher is ready and no task is waiting. No lock may be held. */
    void dispatch() {
      if (!taskWaits.get() && !ready.isEmpty() && taskWaits.compareAndSet(false, true)) {
        submit();
      }
    }

    private void submit() {
      try {
        dispatcher.execute(this::runTask);
      } catch (RejectedExecutionException | OutOfMemoryError e) {
        // OutOfMemoryError means that no thread could be created. Without a retry, dispatching
        // would stall forever.
        taskWaits.set(false);
        retryLater();
      }
    }

    /**
     * Retries after the dispatcher rejected a task. While the hub is closing, the closing thread
     * runs the turns instead.
     */
    private void retryLater() {
      rejected = closing;
      if (!closing) {
        later(this::dispatch);
      }
    }

    /** Runs {@code action} within {@link #RETRY_DELAY}. */
    void later(Runnable action) {
      try {
        ticker.schedule(Backoff.jittered(RETRY_DELAY), action);
      } catch (RejectedExecutionException e) {
        log.debug("the ticker stopped before the watchers; they will end when the hub is closed");
      }
    }

    private void runTask() {
      taskWaits.set(false);
      runTasks();
      dispatch();
    }

    /** Runs turns on this thread: a limited number, or all that are ready while closing. */
    void runTasks() {
      // Not the outermost call if a listener itself runs tasks of the dispatcher while waiting for
      // something.
      boolean outermost = busyThreads.add(Thread.currentThread());
      try {
        for (int turns = 0; closing || turns < TASKS_PER_RUN_MAX; turns++) {
          HubWatcher watcher = ready.poll();
          if (watcher == null) {
            return;
          }
          dispatch();
          watcher.task().take(this);
        }
      } finally {
        if (outermost) {
          busyThreads.remove(Thread.currentThread());
        }
      }
    }

    /** Whether only the closing thread still runs this queue's turns. */
    boolean isRejected() {
      return rejected;
    }

    /** The number of turns inside a listener that is exiting the JVM. */
    int exitingCount() {
      return (int) busyThreads.stream().filter(StackInspector::isExiting).count();
    }

    /** Whether the caller is inside a turn, and so perhaps inside a listener. */
    boolean isInsideListener() {
      return busyThreads.contains(Thread.currentThread());
    }

    /** From now on rejected tasks are not retried, and {@link #runTasks} drains the queue. */
    void beginClosing() {
      closing = true;
    }
  }
}
