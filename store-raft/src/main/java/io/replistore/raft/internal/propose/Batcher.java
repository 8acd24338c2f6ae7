package io.replistore.raft.internal.propose;

import io.replistore.core.threads.Tasks;
import io.replistore.raft.internal.context.Distance;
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
 * Collects items in batches, and hands each batch on as a whole. An item goes at once while there
 * is {@link Room} on the way. Otherwise it waits until a batch is over, or until there is enough
 * for a full one. So the busier the member is, the larger are the batches, and the less each item
 * costs (compare Nagle's algorithm, RFC 896).
 *
 * <p>What waits is bounded by the limits on pending requests of the member.
 */
public final class Batcher<T extends Batcher.Item<T>> {
  /** How many are handed on together at most. */
  static final int COUNT_MAX = 128;

  /** How many bytes they have together at most; what is larger by itself goes alone. */
  static final int BYTES_MAX = 128 << 10;

  /**
   * After so long a batch is no longer waited for. Mostly it is only slow, but an error, such as a
   * lack of memory, may have kept somebody from telling that it is over.
   */
  static final Duration PATIENCE = Duration.ofSeconds(5);

  private final Supplier<Room> room;
  private final Executor executor;
  private final Carrier<T> carrier;
  private final LongSupplier nanos;
  private final Regrouping regrouping;

  // All guarded by waiting.
  private final Queue<T> waiting = new ArrayDeque<>();
  private final List<OpenTrip> onTheWay = new ArrayList<>();
  private long waitingBytes;

  /** How many have come so far; written under the lock, and read without it. */
  private volatile long came;

  /** Whether somebody hands on, or is about to, and will look for more afterwards. */
  private boolean isHandingOn;

  /**
   * What may be on its way before further items wait: fewer than {@code items}, or fewer than
   * {@code batches}.
   */
  public enum Room {
    /** For a short way, on which each batch costs more than the wait for the one before. */
    ONE_BATCH(1, 1),

    /** For a long way: a few items need not wait, and while one batch arrives, another leaves. */
    SEVERAL(8, 2);

    final int items;
    final int batches;

    Room(int items, int batches) {
      this.items = items;
      this.batches = batches;
    }

    static Room on(Distance distance) {
      return distance.isFar() ? SEVERAL : ONE_BATCH;
    }
  }

  /** What batches consist of. */
  public interface Item<T> {
    /** How many bytes it has. */
    int length();

    /** Whether it can be handed on together with {@code first}. */
    boolean goesWith(T first);
  }

  /** Takes the batches. */
  @FunctionalInterface
  public interface Carrier<T> {
    /**
     * Takes one batch; is called by one thread at a time, and does not block. If it throws, the
     * batch is over.
     *
     * @param batch in the order in which they came; never empty
     * @param trip to be told, on any thread, when the batch is no longer on its way
     */
    void carry(List<T> batch, Trip trip);
  }

  /** The way of a batch. */
  @FunctionalInterface
  public interface Trip {
    /** It is over. Only counts once. */
    void end();

    /**
     * So many callers will be told before the end, which then takes a moment in which they may come
     * back.
     */
    default void expect(int callers) {}

    /**
     * Ends it if it has a single item and no others wait, which takes no time; returns whether it
     * did. Whoever is told afterwards finds the way free.
     */
    default boolean endIfAlone() {
      return false;
    }
  }

  /**
   * Makes it.
   *
   * @param room how much there is at present
   * @param executor lends a thread, or refuses to, if there is more to hand on than the present one
   *     has come for
   * @param nanos the time
   */
  public Batcher(Supplier<Room> room, Executor executor, Carrier<T> carrier, LongSupplier nanos) {
    this(room, executor, carrier, nanos, new Regrouping(System::nanoTime, Thread::yield));
  }

  Batcher(
      Supplier<Room> room,
      Executor executor,
      Carrier<T> carrier,
      LongSupplier nanos,
      Regrouping regrouping) {
    this.room = room;
    this.executor = executor;
    this.carrier = carrier;
    this.nanos = nanos;
    this.regrouping = regrouping;
  }

  public void add(T one) {
    OpenTrip next;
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
   * Holds back what {@code adds} adds, so that it goes together as far as it fits. If another
   * thread is just handing on, that one may take a part of it.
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

  /** On the thread that has made the batch possible: to call another one would cost more. */
  private void handOn(@Nullable OpenTrip first) {
    for (OpenTrip trip = first; trip != null; trip = nextBatchHere()) {
      carry(trip);
    }
  }

  private void carry(OpenTrip trip) {
    try {
      carrier.carry(trip.batch, trip);
    } catch (RuntimeException | Error e) {
      synchronized (waiting) {
        // Without a call, for which a full stack may have no room.
        trip.isOver = true;
        isHandingOn = false;
      }
      Tasks.executeOrRun(executor, () -> onOver(trip));
      throw e;
    }
  }

  /** What follows a batch that was handed on, unless the executor takes care of it, or null. */
  private @Nullable OpenTrip nextBatchHere() {
    OpenTrip next = batchAfterHandingOn();
    return next == null || Tasks.isTaken(executor, () -> handOn(next)) ? null : next;
  }

  private final class OpenTrip implements Trip {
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

    /** One that has room for {@code items}. */
    OpenTrip(int items) {
      batch = new ArrayList<>(items);
    }

    boolean isLost() {
      return nanos.getAsLong() - begunAt > PATIENCE.toNanos();
    }

    @Override
    public void expect(int callers) {
      cameBefore = came;
      this.callers = callers;
    }

    private void awaitCallers() {
      // A single one has nobody to go with.
      if (callers > 1 || (callers == 1 && waitingCount() > 0)) {
        regrouping.await(callers, () -> came - cameBefore);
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

  private void onOver(OpenTrip trip) {
    OpenTrip next;
    synchronized (waiting) {
      trip.isOver = true;
      next = nextBatch();
    }
    handOn(next);
  }

  private @Nullable OpenTrip batchAfterHandingOn() {
    synchronized (waiting) {
      isHandingOn = false;
      return nextBatch();
    }
  }

  /** What is to be handed on now, or null; the caller holds the lock, and then hands it on. */
  private @Nullable OpenTrip nextBatch() {
    forgetThoseOver();
    if (isHandingOn || waiting.isEmpty() || isWorthWaiting()) {
      return null;
    }
    // First what takes memory, so that nothing is lost if there is none.
    OpenTrip next = new OpenTrip(Math.min(waiting.size(), COUNT_MAX));
    onTheWay.add(next);
    take(next.batch);
    isHandingOn = true;
    return next;
  }

  private void forgetThoseOver() {
    onTheWay.removeIf(trip -> trip.isOver);
    if (!onTheWay.isEmpty() && onTheWay.get(0).isLost()) {
      onTheWay.remove(0);
      // Perhaps it was not even handed on. Only the newest one can be on its way there.
      isHandingOn &= !onTheWay.isEmpty();
    }
  }

  private boolean isWorthWaiting() {
    boolean isFull = waiting.size() >= COUNT_MAX || waitingBytes >= BYTES_MAX;
    Room now = room.get();
    return !isFull && onTheWay.size() >= now.batches && itemsOnTheWay() >= now.items;
  }

  private int itemsOnTheWay() {
    int items = 0;
    for (OpenTrip trip : onTheWay) {
      items += trip.batch.size();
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
