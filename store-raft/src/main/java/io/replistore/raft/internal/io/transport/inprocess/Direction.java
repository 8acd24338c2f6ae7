package io.replistore.raft.internal.io.transport.inprocess;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** One direction of an in-process connection, with its bytes in flight. */
final class Direction {
  /** The limit on bytes in flight. */
  private static final long BYTES_MAX = 64L << 20;

  private final InProcessConnection connection;
  private final String from;
  private final String to;
  private final ConnectionListener listener;

  @GuardedBy("queue")
  private final ArrayDeque<Sent> queue = new ArrayDeque<>();

  @GuardedBy("queue")
  private long bytes;

  @GuardedBy("queue")
  private long lastDueNanos = System.nanoTime();

  @GuardedBy("queue")
  private boolean reading = true;

  private record Sent(ByteBuffer frame, long dueNanos) {}

  Direction(InProcessConnection connection, String from, String to, ConnectionListener listener) {
    this.connection = connection;
    this.from = from;
    this.to = to;
    this.listener = listener;
  }

  ConnectionListener listener() {
    return listener;
  }

  boolean send(Frame frame) {
    InProcessNetwork network = connection.network();
    if (network.faults().loses(from, to)) {
      connection.onLost(network.faults().isCut(from, to));
      return true;
    }
    long due = System.nanoTime() + network.faults().delayNanos(from, to);
    synchronized (queue) {
      if (connection.isEnded() || (bytes > 0 && bytes + frame.length() > BYTES_MAX)) {
        return false;
      }
      bytes += frame.length();
      // Never earlier than the frame before it.
      due = Math.max(due, lastDueNanos);
      lastDueNanos = due;
      queue.add(new Sent(ByteBuffer.wrap(frame.encode()), due));
    }
    network.loop().schedule(this::deliver, Math.max(0, due - System.nanoTime()));
    return true;
  }

  void setReading(boolean isReading) {
    synchronized (queue) {
      reading = isReading;
    }
    if (isReading) {
      connection.network().loop().schedule(this::deliver, 0);
    }
  }

  /** Delivers what is due. On the event loop. */
  void deliver() {
    for (Sent sent = takeDue(); sent != null; sent = takeDue()) {
      try {
        listener.onFrame(Frame.decode(sent.frame()));
      } catch (Frame.MalformedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private @Nullable Sent takeDue() {
    boolean isFrozen = connection.network().faults().isFrozen(from, to);
    synchronized (queue) {
      Sent first = queue.peek();
      boolean isDue = first != null && first.dueNanos - System.nanoTime() <= 0;
      if (!isDue || !reading || isFrozen || connection.isEnded()) {
        return null;
      }
      bytes -= first.frame.remaining();
      return queue.poll();
    }
  }
}
