package io.replistore.gateway.service;

import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.Failures;
import io.replistore.gateway.translate.Refusal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The answers of one stream. They go out in the order in which they were sent here, as fast as the
 * client reads. No call blocks; whoever sends must listen to {@link Flow} instead.
 */
public final class Answers<A extends Message> {
  /** How many answers may wait before the stream is full. */
  static final int WAITING_MAX = 64;

  /** What carries the answers to the client. Its calls come one at a time. */
  public interface Sink<A> {
    /** Whether it takes another answer now; after it was not, it calls {@link Answers#drain}. */
    boolean isReady();

    /** Sends an answer. */
    void send(A answer);

    /** Ends the stream. */
    void end(Status status);
  }

  /** Is told whether to send more. */
  @FunctionalInterface
  public interface Flow {
    /** The stream is full, or it is not any more. */
    void onChange(boolean isFull);
  }

  private final Sink<A> sink;
  private final SendBudget budget;
  private final Object lock = new Object();

  // Guarded by lock, down to "end".
  private final Queue<A> waiting = new ArrayDeque<>();
  private long waitingBytes;

  /** What the sink has taken, and still has: the client reads slowly. */
  private long takenBytes;

  private boolean isClosed;
  private @Nullable CompletableFuture<Boolean> read;
  private @Nullable Status end;

  private volatile Flow flow = isFull -> {};

  /** Not 0 while a thread tells the flow. The others do not wait for it: they may hold locks. */
  private final AtomicInteger tellers = new AtomicInteger();

  private boolean toldFull; // of the thread that tells

  /** The answers that {@code sink} carries; {@code budget} says how many bytes may wait. */
  public Answers(Sink<A> sink, SendBudget budget) {
    this.sink = sink;
    this.budget = budget;
  }

  void onFlow(Flow listener) {
    flow = listener;
  }

  /** Sends {@code answer} after those before it. Does nothing after the end. */
  public void send(A answer) {
    add(List.of(answer));
  }

  /**
   * Sends {@code parts} one after the other, with nothing in between. Returns false, and sends
   * nothing, if clients do not read so much already that large ones would fill the heap; {@link
   * #awaitRoom} tells when to try again.
   */
  boolean sendAll(List<A> parts) {
    long bytes = parts.stream().mapToLong(Message::getSerializedSize).sum();
    if (bytes > SendBudget.SMALL && budget.isUsedUp()) {
      return false;
    }
    add(parts);
    return true;
  }

  /** See {@link SendBudget#makeLarge}; if this returns false, {@link #awaitRoom}. */
  boolean makeLarge(LongPredicate action) {
    return budget.makeLarge(action);
  }

  /**
   * Hands {@code next} room for a large answer, as soon as there is some. It has to close that
   * before it sends the answer, or when there is none. If clients read nothing for long, the stream
   * ends instead.
   */
  void awaitRoom(Consumer<Subscription> next) {
    budget.await(
        () -> {
          AtomicBoolean isKept = new AtomicBoolean(true);
          next.accept(
              () -> {
                if (isKept.compareAndSet(true, false)) {
                  budget.addWaiting(-SendBudget.STREAM_MAX);
                }
              });
        },
        () -> fail(Refusal.TOO_MANY_REQUESTS.exception()));
  }

  private void add(List<A> parts) {
    synchronized (lock) {
      if (isClosed || end != null) {
        return;
      }
      for (A part : parts) {
        waiting.add(part);
        waitingBytes += part.getSerializedSize();
        budget.addWaiting(part.getSerializedSize());
      }
      sendWhatFits();
    }
    tellFlow();
  }

  /** Ends the stream in good order, after what waits. */
  public void end() {
    end(Status.OK);
  }

  /** Ends the stream because of {@code failure}, after what waits. */
  public void fail(Throwable failure) {
    end(Failures.status(failure));
  }

  private void end(Status status) {
    synchronized (lock) {
      if (!isClosed && end == null) {
        end = status;
        sendWhatFits();
      }
    }
  }

  /** The sink takes answers again. */
  public void drain() {
    CompletableFuture<Boolean> awaited = null;
    synchronized (lock) {
      sendWhatFits();
      if (waiting.size() <= WAITING_MAX) {
        awaited = read;
        read = null;
      }
    }
    tellFlow();
    if (awaited != null) {
      awaited.complete(true);
    }
  }

  /** Completes when the client has read enough for its next request to be handled. */
  CompletableFuture<Boolean> whenRead() {
    synchronized (lock) {
      if (waiting.size() <= 2 * WAITING_MAX) {
        return CompletableFuture.completedFuture(true);
      }
      if (read == null) {
        read = new CompletableFuture<>();
      }
      return read;
    }
  }

  /** Drops all answers: nobody reads them any more. */
  public void close() {
    synchronized (lock) {
      isClosed = true;
      waiting.clear();
      budget.addWaiting(-waitingBytes - takenBytes);
      waitingBytes = 0;
      takenBytes = 0;
    }
  }

  /** How the stream has ended. If not from here, the client has gone away. */
  Status ending() {
    synchronized (lock) {
      return end == null ? Status.CANCELLED : end;
    }
  }

  private void sendWhatFits() {
    while (!isClosed && sink.isReady()) {
      budget.addWaiting(-takenBytes);
      takenBytes = 0;
      A next = waiting.poll();
      if (next == null) {
        break;
      }
      takenBytes = next.getSerializedSize();
      waitingBytes -= takenBytes;
      sink.send(next);
    }
    if (!isClosed && waiting.isEmpty() && end != null) {
      isClosed = true;
      sink.end(end);
    }
  }

  /** Whether too much waits; once it does, only half of that is little enough. */
  private boolean isFull(boolean wasFull) {
    int part = wasFull ? 2 : 1;
    synchronized (lock) {
      return waiting.size() > WAITING_MAX / part
          || waitingBytes > SendBudget.STREAM_MAX / part
          || (budget.isScarce() && waitingBytes + takenBytes > SendBudget.SMALL / part);
    }
  }

  private void tellFlow() {
    if (tellers.getAndIncrement() != 0) {
      return;
    }
    int missed = 1;
    while (missed != 0) {
      while (isFull(toldFull) != toldFull) {
        toldFull = !toldFull;
        flow.onChange(toldFull);
      }
      missed = tellers.addAndGet(-missed);
    }
  }
}
