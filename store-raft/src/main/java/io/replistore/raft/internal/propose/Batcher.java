package io.replistore.raft.internal.propose;

import io.replistore.core.threads.Tasks;
import io.replistore.raft.internal.context.RttEstimator;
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
 * while there is {@link PipelineDepth} in flight. Otherwise it waits until a batch completes or a
 * full batch has accumulated. So the busier the member is, the larger the batches and the lower the
 * cost per item (compare Nagle's algorithm, RFC 896).
 *
 * <p>The queue is bounded by the member's limits on pending requests.
 */
public final class Batcher<T extends Batcher.Item<T>> {
  /** The maximum number of items per batch. */
  static final int COUNT_MAX = 128;

  /** The maximum size of a batch; a larger item is sent alone. */
  static final int BYTES_MAX = 128 << 10;

  /**
   * How long a batch may hold up the queue. Usually it is just slow, but an error such as running
   * out of memory may have prevented its completion from being reported.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Supplier<PipelineDepth> depth;
  private final Executor executor;
  private final Sender<T> sender;
  private final LongSupplier nanos;
  private final BatchLinger linger;

  // All guarded by waiting.
  private final Queue<T> waiting = new ArrayDeque<>();
  private final List<OpenBatch> onTheWay = new ArrayList<>();
  private long waitingBytes;

  /** The number of items added so far; written under the lock, read without it. */
  private volatile long came;

  /** Whether a thread is dispatching, or about to, and will check for more items afterwards. */
  private boolean isHandingOn;

  /**
   * The in-flight window: new items are sent while fewer than {@code items} items or fewer than
   * {@code batches} batches are in flight.
   */
  public enum PipelineDepth {
    /** For low latency, where an extra batch costs more than waiting for the previous one. */
    ONE_BATCH(1, 1),

    /** For high latency: a few items need not wait, and two batches are pipelined. */
    SEVERAL(8, 2);

    final int items;
    final int batches;

    PipelineDepth(int items, int batches) {
      this.items = items;
      this.batches = batches;
    }

    static PipelineDepth on(RttEstimator rtt) {
      return rtt.isFar() ? SEVERAL : ONE_BATCH;
    }
  }

  /** An element of a batch. */
  public interface Item<T> {
    int length();

    /** Whether it can be in the same batch as {@code first}. */
    boolean goesWith(T first);
  }

  /** Sends the batches. */
  @FunctionalInterface
  public interface Sender<T> {
    /**
     * Sends one batch. Called by one thread at a time; must not block. If it throws, the batch
     * counts as complete.
     *
     * @param batch the items in arrival order; never empty
     * @param inFlight must be ended, on any thread, when the batch is no longer in flight
     */
    void carry(List<T> batch, InFlightBatch inFlight);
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
     * Ends the batch, without waiting, if it has a single item and the queue is empty; returns
     * whether it did. A caller notified afterwards can send its next item immediately.
     */
    default boolean endIfAlone() {
      return false;
    }
  }

  /**
   * Creates a batcher.
   *
   * @param depth the current in-flight window
   * @param executor dispatches further batches, so that the current thread does only its own; may
   *     reject them
   * @param nanos the clock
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

  public void add(T one) {
    OpenBatch next;
    synchronized (waiting) {
      waiting.add(one);
      came++;
      waitingBytes += one.length();
      next = nextBatch();
    }
    handOn(next);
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
      isFirst = !isHandingOn;
      isHandingOn = true;
    }
    try {
      adds.run();
    } finally {
      if (isFirst) {
        handOn(batchAfterHandingOn());
      }
    }
  }

  /** Runs on the thread that made the batch possible; waking another one would cost more. */
  private void handOn(@Nullable OpenBatch first) {
    for (OpenBatch inFlight = first; inFlight != null; inFlight = nextBatchHere()) {
      carry(inFlight);
    }
  }

  private void carry(OpenBatch inFlight) {
    try {
      sender.carry(inFlight.batch, inFlight);
    } catch (RuntimeException | Error e) {
      synchronized (waiting) {
        // No method call here, because the stack may be full.
        inFlight.isOver = true;
        isHandingOn = false;
      }
      Tasks.executeOrRun(executor, () -> onOver(inFlight));
      throw e;
    }
  }

  /** The next batch for this thread; null if there is none or the executor took it. */
  private @Nullable OpenBatch nextBatchHere() {
    OpenBatch next = batchAfterHandingOn();
    return next == null || Tasks.isTaken(executor, () -> handOn(next)) ? null : next;
  }

  private final class OpenBatch implements InFlightBatch {
    final List<T> batch;
    private final long begunAt = nanos.getAsLong();
    private final Runnable end =
        Tasks.onlyOnce(
            () -> {
              awaitCallers();
              onOver(this);
            });
    private volatile int callers;
    private volatile long cameBefore;

    /** Guarded by waiting. */
    private boolean isOver;

    /** A trip with capacity for {@code items}. */
    OpenBatch(int items) {
      batch = new ArrayList<>(items);
    }

    boolean isLost() {
      return nanos.getAsLong() - begunAt > TIMEOUT.toNanos();
    }

    @Override
    public void expect(int callers) {
      cameBefore = came;
      this.callers = callers;
    }

    private void awaitCallers() {
      // A single caller with an empty queue has nothing to be batched with.
      if (callers > 1 || (callers == 1 && waitingCount() > 0)) {
        linger.await(callers, () -> came - cameBefore);
      }
    }

    @Override
    public boolean endIfAlone() {
      synchronized (waiting) {
        boolean isAlone = batch.size() == 1 && waiting.isEmpty();
        isOver |= isAlone;
        return isAlone;
      }
    }

    @Override
    public void end() {
      end.run();
    }
  }

  private void onOver(OpenBatch inFlight) {
    OpenBatch next;
    synchronized (waiting) {
      inFlight.isOver = true;
      next = nextBatch();
    }
    handOn(next);
  }

  private @Nullable OpenBatch batchAfterHandingOn() {
    synchronized (waiting) {
      isHandingOn = false;
      return nextBatch();
    }
  }

  /** The batch to dispatch now, or null. The caller holds the lock, and must dispatch the batch. */
  private @Nullable OpenBatch nextBatch() {
    forgetThoseOver();
    if (isHandingOn || waiting.isEmpty() || isWorthWaiting()) {
      return null;
    }
    // Allocate first, so that no item is lost if memory runs out.
    OpenBatch next = new OpenBatch(Math.min(waiting.size(), COUNT_MAX));
    onTheWay.add(next);
    take(next.batch);
    isHandingOn = true;
    return next;
  }

  private void forgetThoseOver() {
    onTheWay.removeIf(inFlight -> inFlight.isOver);
    if (!onTheWay.isEmpty() && onTheWay.get(0).isLost()) {
      onTheWay.remove(0);
      // It may never have been dispatched. Only the newest batch can be in that state.
      isHandingOn &= !onTheWay.isEmpty();
    }
  }

  private boolean isWorthWaiting() {
    boolean isFull = waiting.size() >= COUNT_MAX || waitingBytes >= BYTES_MAX;
    PipelineDepth now = depth.get();
    return !isFull && onTheWay.size() >= now.batches && itemsOnTheWay() >= now.items;
  }

  private int itemsOnTheWay() {
    int items = 0;
    for (OpenBatch inFlight : onTheWay) {
      items += inFlight.batch.size();
    }
    return items;
  }

  private void take(List<T> batch) {
    long bytes = 0;
    for (T one = waiting.peek(); one != null; one = waiting.peek()) {
      bytes += one.length();
      boolean fits = batch.size() < COUNT_MAX && bytes <= BYTES_MAX;
      if (!batch.isEmpty() && !(fits && one.goesWith(batch.get(0)))) {
        break;
      }
      batch.add(waiting.remove());
      waitingBytes -= one.length();
    }
  }
}
