package io.replistore.core.internal.recipes.partition;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.threads.ElasticPool;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a participant's listener: in order for each partition, and concurrently for different ones.
 * It has a bounded number of threads, so a large group leaves threads to other listeners, and a
 * hand-over never waits for the start of another partition. Thread-safe.
 */
final class ListenerCalls {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  /**
   * The most calls at once, besides one that is no assignment. The pool replaces that many threads,
   * so it keeps some for others. A lower limit would stop listeners that work inside their calls.
   */
  private static final int CONCURRENCY = ElasticPool.BLOCKED_MAX;

  /** How long calls may wait without any call returning, before health shows it. */
  private static final Duration STALL_MAX = Duration.ofSeconds(30);

  private final String group;
  private final PartitionListener listener;
  private final Executor executor;
  private final Ticker ticker;
  private final BlockedRecipes.Status status;

  /** The last call of each partition that has one outstanding. */
  private final Map<Integer, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

  private final Set<Thread> callers = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private final Queue<Call> assignments = new ArrayDeque<>();

  @GuardedBy("this")
  private final Queue<Call> others = new ArrayDeque<>();

  @GuardedBy("this")
  private int running;

  @GuardedBy("this")
  private int runningOthers;

  /** Runs from the last return while calls wait. */
  @GuardedBy("this")
  private Ticker.@Nullable Timer stall;

  private record Call(boolean isAssignment, Runnable task) {}

  ListenerCalls(String group, PartitionListener listener, SessionRegistry registry) {
    this.group = MessageText.line(group);
    this.listener = listener;
    executor = registry.context().listeners();
    ticker = registry.context().ticker();
    status = registry.blocked().add("the listener of group", group);
  }

  private void execute(Call call) {
    Call due;
    synchronized (this) {
      (call.isAssignment() ? assignments : others).add(call);
      due = next();
    }
    if (due != null) {
      Tasks.executeOrRun(executor, () -> runAndContinue(due));
    }
  }

  /** Each call is a task of its own, unless the store is closed and its threads are gone. */
  private void runAndContinue(Call first) {
    Call call = first;
    do {
      call.task().run();
      call = nextAfter(call);
    } while (call != null && !submit(call));
  }

  private boolean submit(Call call) {
    try {
      executor.execute(() -> runAndContinue(call));
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  private synchronized @Nullable Call nextAfter(Call returned) {
    running--;
    runningOthers -= returned.isAssignment() ? 0 : 1;
    if (stall != null) {
      stall.cancel();
      stall = null;
      status.onWorking();
    }
    return next();
  }

  /** Takes the call that may start now, if any. */
  @GuardedBy("this")
  private @Nullable Call next() {
    boolean hasRoom = running < CONCURRENCY;
    Call due = hasRoom || runningOthers == 0 ? others.poll() : null;
    if (due != null) {
      runningOthers++;
    } else if (hasRoom) {
      due = assignments.poll();
    }
    running += due == null ? 0 : 1;
    if (stall == null && !(assignments.isEmpty() && others.isEmpty())) {
      stall = ticker.schedule(STALL_MAX, this::onStalled);
    }
    return due;
  }

  private synchronized void onStalled() {
    if (stall != null) {
      status.onBlocked(
          running
              + " calls do not return, so further partitions wait for a thread; do the work of a"
              + " partition on a thread of your own");
    }
  }

  /** The participant has ended. The outstanding calls still run. */
  void close() {
    status.close();
  }

  /** Exceptions of {@code call} are logged. */
  void add(int partition, Consumer<PartitionListener> call) {
    add(false, partition, call);
  }

  void addAssignment(int partition, Consumer<PartitionListener> call) {
    add(true, partition, call);
  }

  private void add(boolean isAssignment, int partition, Consumer<PartitionListener> call) {
    CompletableFuture<Void> returned = new CompletableFuture<>();
    CompletableFuture<Void> before =
        Objects.requireNonNullElse(last.put(partition, returned), DONE);
    var _ =
        before.thenRun(() ->
            execute(
                new Call(
                    isAssignment,
                    () -> {
                      run(partition, call);
                      last.remove(partition, returned);
                      returned.complete(null);
                    })));
  }

  private void run(int partition, Consumer<PartitionListener> call) {
    boolean isOutermost = callers.add(Thread.currentThread());
    ListenerCall.run(
        "the listener of group " + group + (partition < 0 ? "" : ", partition " + partition + ","),
        () -> call.accept(listener));
    if (isOutermost) {
      callers.remove(Thread.currentThread());
    }
  }

  boolean isInsideListener() {
    return callers.contains(Thread.currentThread());
  }

  /** The threads that are in a call. */
  List<Thread> threads() {
    return List.copyOf(callers);
  }

  /** Completes when the calls that were added so far have returned. */
  CompletableFuture<Void> returned() {
    return CompletableFuture.allOf(last.values().toArray(CompletableFuture<?>[]::new));
  }
}
