package io.replistore.gateway.service.flow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.EtcdStatus;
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
 * The responses of one stream, sent in order, as fast as the client reads. No call blocks; senders
 * must follow the backpressure signals of {@link Flow} instead.
 */
public final class ResponseQueue<A extends Message> {
  /** How many responses may be queued before the stream is full. */
  static final int WAITING_MAX = 64;

  /** The transport to the client. It is never called concurrently. */
  public interface Sink<A> {
    /**
     * Whether it accepts another response now; after it did not, it calls {@link
     * ResponseQueue#drain}.
     */
    boolean isReady();

    void send(A response);

    void end(Status status);
  }

  /** Receives backpressure signals. */
  @FunctionalInterface
  public interface Flow {
    /** The stream has become full, or is no longer full. */
    void onChange(boolean isFull);
  }

  private final Sink<A> sink;
  private final SendBudget budget;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Queue<A> waiting = new ArrayDeque<>();

  @GuardedBy("lock")
  private long waitingBytes;

  /** Bytes that the sink has accepted but still buffers, because the client reads slowly. */
  @GuardedBy("lock")
  private long takenBytes;

  @GuardedBy("lock")
  private boolean isClosed;

  @GuardedBy("lock")
  private @Nullable CompletableFuture<Boolean> read;

  @GuardedBy("lock")
  private @Nullable Status end;

  private volatile Flow flow = isFull -> {};

  /** Non-zero while a thread notifies the flow. Other threads do not wait: they may hold locks. */
  private final AtomicInteger notifiers = new AtomicInteger();

  private boolean notifiedFull; // owned by the notifying thread

  /** Responses sent through {@code sink}; {@code budget} limits the queued bytes. */
  public ResponseQueue(Sink<A> sink, SendBudget budget) {
    this.sink = sink;
    this.budget = budget;
  }

  public void onFlow(Flow listener) {
    flow = listener;
  }

  /** Queues {@code response}. Does nothing after the stream has ended. */
  public void send(A response) {
    add(List.of(response));
  }

  /**
   * Sends {@code parts} contiguously. Returns false, and sends nothing, if clients have so much
   * unread data that large responses would fill the heap; {@link #awaitBudget} signals when to
   * retry.
   */
  public boolean sendAll(List<A> parts) {
    long bytes = parts.stream().mapToLong(Message::getSerializedSize).sum();
    if (bytes > SendBudget.SMALL && budget.isUsedUp()) {
      return false;
    }
    add(parts);
    return true;
  }

  /** See {@link SendBudget#makeLarge}; if this returns false, {@link #awaitBudget}. */
  public boolean makeLarge(LongPredicate action) {
    return budget.makeLarge(action);
  }

  /**
   * Passes {@code next} a reservation for a large response as soon as one is available. It must
   * close the reservation when it has the response, or if it has none to send. If clients read
   * nothing for a long time, the stream ends instead.
   */
  public void awaitBudget(Consumer<Subscription> next) {
    budget.await(
        () -> {
          AtomicBoolean isKept = new AtomicBoolean(true);
          next.accept(() -> {
            if (isKept.compareAndSet(true, false)) {
              budget.addWaiting(-SendBudget.STREAM_MAX);
            }
          });
        },
        () -> fail(EtcdStatus.TOO_MANY_REQUESTS.exception()));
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
    notifyFlow();
  }

  /** Ends the stream gracefully, after the queued responses. */
  public void end() {
    end(Status.OK);
  }

  /** Ends the stream with {@code failure}, after the queued responses. */
  public void fail(Throwable failure) {
    budget.warnings().onFailure(failure);
    end(ErrorMapping.status(failure));
  }

  private void end(Status status) {
    synchronized (lock) {
      if (!isClosed && end == null) {
        end = status;
        sendWhatFits();
      }
    }
  }

  /** Called when the sink accepts responses again. */
  public void drain() {
    CompletableFuture<Boolean> awaited = null;
    synchronized (lock) {
      sendWhatFits();
      if (waiting.size() <= WAITING_MAX) {
        awaited = read;
        read = null;
      }
    }
    notifyFlow();
    if (awaited != null) {
      awaited.complete(true);
    }
  }

  /** Completes when the client has read enough for its next request to be handled. */
  public CompletableFuture<Boolean> whenRead() {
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

  /** Drops all responses, because the client no longer reads them. */
  public void close() {
    synchronized (lock) {
      isClosed = true;
      waiting.clear();
      budget.addWaiting(-waitingBytes - takenBytes);
      waitingBytes = 0;
      takenBytes = 0;
    }
  }

  /** How the stream ended. If the server did not end it, the client disconnected. */
  public Status ending() {
    synchronized (lock) {
      return end == null ? Status.CANCELLED : end;
    }
  }

  @GuardedBy("lock")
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

  /** Whether too much is queued; once full, the queue must drain to half. */
  private boolean isFull(boolean wasFull) {
    int part = wasFull ? 2 : 1;
    synchronized (lock) {
      return waiting.size() > WAITING_MAX / part
          || waitingBytes > SendBudget.STREAM_MAX / part
          || (budget.isScarce() && waitingBytes + takenBytes > SendBudget.SMALL / part);
    }
  }

  private void notifyFlow() {
    if (notifiers.getAndIncrement() != 0) {
      return;
    }
    int missed = 1;
    while (missed != 0) {
      while (isFull(notifiedFull) != notifiedFull) {
        notifiedFull = !notifiedFull;
        flow.onChange(notifiedFull);
      }
      missed = notifiers.addAndGet(-missed);
    }
  }
}
