package io.replistore.raft.internal.data.propose;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.raft.internal.common.context.RttEstimator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects items into batches and dispatches each batch as a whole. An item is sent immediately
 * while the in-flight window ({@link PipelineDepth}) has space. Otherwise the item waits until a
 * batch completes or a full batch has accumulated. So the busier the member is, the larger the
 * batches and the lower the cost per item (compare Nagle's algorithm, RFC 896).
 *
 * <p>The queue is bounded by the member's limits on pending requests.
 */
public final class Batcher<T extends Batcher.Item<T>> {
  /** The maximum number of items per batch. */
  static final int COUNT_MAX = 128;

  /** The maximum size of a batch; a larger item is sent alone. */
  static final int BYTES_MAX = 128 << 10;

  /**
   * How long a batch may hold up the queue. Usually such a batch is just slow, but an error such as
   * running out of memory may have prevented its completion from being reported.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Supplier<PipelineDepth> depth;
  private final Executor executor;
  private final Sender<T> sender;
  private final LongSupplier nanos;
  private final BatchLinger linger;

  @GuardedBy("waiting")
  private final Queue<T> waiting = new ArrayDeque<>();

  @GuardedBy("waiting")
  private final List<OpenBatch> openBatches = new ArrayList<>();

  @GuardedBy("waiting")
  private long waitingBytes;

  /** The number of items added so far; written under the lock, read without the lock. */
  private volatile long addedCount;

  /** Whether a thread is dispatching, or about to, and will check for more items afterwards. */
  @GuardedBy("waiting")
  private boolean isDispatching;

  /**
   * The in-flight window: new items are sent while fewer than {@code items} items or fewer than
   * {@code batches} batches are in flight.
   */
  public enum PipelineDepth {
    /** Batches do not overlap unless they are full. */
    SINGLE(1, 1),

    /**
     * For low latency, where an extra batch costs more than waiting for the previous batch. A
     * second item does not wait for a single item in flight, as when a lock is requested again
     * during its handover.
     */
    SHALLOW(2, 1),

    /** For high latency: a few items need not wait, and two batches are pipelined. */
    SEVERAL(8, 2);

    final int items;
    final int batches;

    PipelineDepth(int items, int batches) {
      this.items = items;
      this.batches = batches;
    }

    static PipelineDepth on(RttEstimator rtt) {
      return rtt.isFar() ? SEVERAL : SHALLOW;
    }
  }

  /** An element of a batch. */
  public interface Item<T> {
    int length();

    /** Whether this item can be in the same batch as {@code first}. */
    default boolean goesWith(T first) {
      return true;
    }
  }

  /** Sends the batches. */
  @FunctionalInterface
  public interface Sender<T> {
    /**
     * Sends one batch. Called by one thread at a time; must not block. If this method throws, the
     * batch counts as complete.
     *
     * @param batch the items in arrival order; never empty
     * @param inFlight must be ended, on any thread, when the batch is no longer in flight
     */
    void send(List<T> batch, InFlightBatch inFlight);
  }

  /** A batch in flight. */
  @FunctionalInterface
  public interface InFlightBatch {
    /** Marks the batch as complete. Idempotent. */
    void end();

    /**
     * Announces that this many callers will be notified before {@link #end}, which then waits
     * briefly for their next items.
     */
    default void expect(int callers) {}

    /**
     * Ends the batch, without waiting, if the batch has a single item and the queue is empty;
     * returns whether the batch was ended. A caller notified afterwards can send its next item
     * immediately.
     */
    default boolean endIfAlone() {
      return false;
    }
  }

  /**
   * Dispatches on the threads that add items or end batches.
   *
   * @param depth the current in-flight window
   * @param executor dispatches further batches, so that the current thread does only its own; may
   *     reject them
   */
  public Batcher(
      Supplier<PipelineDepth> depth, Executor executor, Sender<T> sender, LongSupplier nanos) {
    this(depth, executor, sender, nanos, new BatchLinger(System::nanoTime, Thread::yield));
  }

  Batcher(
      Supplier<PipelineDepth> depth,
      Executor executor,
      Sender<T> sender,
      LongSupplier nanos,
      BatchLinger linger) {
    this.depth = depth;
    this.executor = executor;
    this.sender = sender;
    this.nanos = nanos;
    this.linger = linger;
  }

  public void add(T item) {
    OpenBatch next;
    synchronized (waiting) {
      waiting.add(item);
      addedCount++;
      waitingBytes += item.length();
      next = nextBatch();
    }
    dispatch(next);
  }

  private int waitingCount() {
    synchronized (waiting) {
      return waiting.size();
    }
  }

  /**
   * Holds back the items that {@code adds} adds, so that they are batched together as far as they
   * fit. Another thread that is already dispatching may take some of them.
   */
  public void addTogether(Runnable adds) {
    boolean isFirst;
    synchronized (waiting) {
      isFirst = !isDispatching;
      isDispatching = true;
    }
    try {
      adds.run();
    } finally {
      if (isFirst) {
        dispatch(finishDispatch());
      }
    }
  }

  /** Runs on the thread that made the batch possible; waking another thread would cost more. */
  private void dispatch(@Nullable OpenBatch first) {
    for (OpenBatch inFlight = first; inFlight != null; inFlight = nextBatchHere()) {
      send(inFlight);
    }
  }

  private void send(OpenBatch inFlight) {
    try {
      sender.send(inFlight.batch, inFlight);
    } catch (RuntimeException | Error e) {
      synchronized (waiting) {
        // No method call here, because the stack may be full.
        inFlight.isComplete = true;
        isDispatching = false;
      }
      Tasks.executeOrRun(executor, () -> onComplete(inFlight));
      throw e;
    }
  }

  /** The next batch for this thread; null if there is none or the executor took the batch. */
  private @Nullable OpenBatch nextBatchHere() {
    OpenBatch next = finishDispatch();
    return next == null || Tasks.isTaken(executor, () -> dispatch(next)) ? null : next;
  }

  private final class OpenBatch implements InFlightBatch {
    final List<T> batch;
    private final long startNanos = nanos.getAsLong();
    private final Runnable end =
        Tasks.onlyOnce(() -> {
          awaitCallers();
          onComplete(this);
        });
    private volatile int callers;
    private volatile long addedBefore;

    /** Guarded by the batcher's queue. */
    private boolean isComplete;

    OpenBatch(int capacity) {
      batch = new ArrayList<>(capacity);
    }

    boolean isLost() {
      return nanos.getAsLong() - startNanos > TIMEOUT.toNanos();
    }

    @Override
    public void expect(int callers) {
      addedBefore = addedCount;
      this.callers = callers;
    }

    private void awaitCallers() {
      // A single caller with an empty queue has nothing to be batched with.
      if (callers > 1 || (callers == 1 && waitingCount() > 0)) {
        linger.await(callers, () -> addedCount - addedBefore);
      }
    }

    @Override
    public boolean endIfAlone() {
      synchronized (waiting) {
        boolean isAlone = batch.size() == 1 && waiting.isEmpty();
        isComplete |= isAlone;
        return isAlone;
      }
    }

    @Override
    public void end() {
      end.run();
    }
  }

  private void onComplete(OpenBatch inFlight) {
    OpenBatch next;
    synchronized (waiting) {
      inFlight.isComplete = true;
      next = nextBatch();
    }
    dispatch(next);
  }

  /** Ends this thread's dispatch, and returns as {@link #nextBatch}. */
  private @Nullable OpenBatch finishDispatch() {
    synchronized (waiting) {
      isDispatching = false;
      return nextBatch();
    }
  }

  /** The batch to dispatch now, or null. The caller holds the lock, and must dispatch the batch. */
  @GuardedBy("waiting")
  private @Nullable OpenBatch nextBatch() {
    removeCompleted();
    if (isDispatching || waiting.isEmpty() || mustWait()) {
      return null;
    }
    // Allocate first, so that no item is lost if memory runs out.
    OpenBatch next = new OpenBatch(Math.min(waiting.size(), COUNT_MAX));
    openBatches.add(next);
    take(next.batch);
    isDispatching = true;
    return next;
  }

  /** Also drops the oldest batch once its age exceeds {@link #TIMEOUT}. */
  @GuardedBy("waiting")
  private void removeCompleted() {
    openBatches.removeIf(inFlight -> inFlight.isComplete);
    if (!openBatches.isEmpty() && openBatches.getFirst().isLost()) {
      openBatches.remove(0);
      // The dropped batch may never have been dispatched. Only the newest batch can be in that
      // state.
      isDispatching &= !openBatches.isEmpty();
    }
  }

  @GuardedBy("waiting")
  private boolean mustWait() {
    boolean isFull = waiting.size() >= COUNT_MAX || waitingBytes >= BYTES_MAX;
    PipelineDepth now = depth.get();
    return !isFull && openBatches.size() >= now.batches && itemsInFlight() >= now.items;
  }

  @GuardedBy("waiting")
  private int itemsInFlight() {
    int items = 0;
    for (OpenBatch inFlight : openBatches) {
      items += inFlight.batch.size();
    }
    return items;
  }

  @GuardedBy("waiting")
  private void take(List<T> batch) {
    long bytes = 0;
    for (T item = waiting.peek(); item != null; item = waiting.peek()) {
      bytes += item.length();
      boolean fits = batch.size() < COUNT_MAX && bytes <= BYTES_MAX;
      if (!batch.isEmpty() && !(fits && item.goesWith(batch.getFirst()))) {
        break;
      }
      batch.add(waiting.remove());
      waitingBytes -= item.length();
    }
  }
}
