package io.replistore.raft.internal.io.transport.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.call.CallFailedException.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The calls over one connection, from the connection attempt to its close. Calls made before the
 * connection is open are queued. Each call gets exactly one result, from the thread that removes it
 * from the table of pending calls. The table is empty after the close.
 */
final class ClientConnection implements ConnectionListener {
  private static final Log log = Slf4jLog.of(ClientConnection.class);

  private static final int CALLS_MAX = 1 << 16;

  /** The limit on bytes queued while connecting. */
  private static final long WAITING_BYTES_MAX = 32L << 20;

  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long QUIET_IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long PONG_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final End end;

  @GuardedBy("this")
  private final Map<Long, PendingCall> pending = new LinkedHashMap<>();

  @GuardedBy("this")
  private final ArrayDeque<Frame> waiting = new ArrayDeque<>();

  @GuardedBy("this")
  private @Nullable Connection connection;

  /** Why the connection has closed or is about to. */
  @GuardedBy("this")
  private @Nullable String endReason;

  @GuardedBy("this")
  private long waitingBytes;

  @GuardedBy("this")
  private long receivedNanos;

  @GuardedBy("this")
  private long pingedNanos;

  @GuardedBy("this")
  private boolean pinged;

  @GuardedBy("this")
  private long movedBytes;

  @GuardedBy("this")
  private long requestedBytes;

  /** How many of these have arrived, as a response to a later request proves. */
  @GuardedBy("this")
  private long arrivedBytes;

  /** Notified when the connection opens and closes. */
  interface End {
    void onOpened();

    /** Comes before {@link #onEnded} if the connection could not be opened. */
    default void onConnectFailed(ConnectFailure failure, String reason) {}

    void onEnded(String reason);

    long nanos();
  }

  ClientConnection(End end) {
    this.end = end;
  }

  /** Sends a request now, or when the connection is open. */
  synchronized void call(Frame frame, PendingCall call) throws CallFailedException {
    if (endReason != null) {
      throw new CallFailedException(Reason.NOT_SENT, endReason);
    }
    if (pending.size() >= CALLS_MAX || !take(frame)) {
      throw new CallFailedException(Reason.OVERLOADED, "too many pending requests to that member");
    }
    requestedBytes += frame.length();
    call.endOffset = requestedBytes;
    pending.put(frame.id(), call);
  }

  /** Sends a request that needs no response, if there is space. Returns false if not open. */
  synchronized boolean sendNotice(Frame frame) {
    if (connection == null || endReason != null) {
      return false;
    }
    connection.send(frame);
    return true;
  }

  synchronized boolean isOpen() {
    return connection != null && endReason == null;
  }

  /** The bytes that a new request may have to wait for, in any buffer on the way. */
  synchronized long backlogBytes() {
    return requestedBytes - arrivedBytes;
  }

  @GuardedBy("this")
  private boolean take(Frame frame) {
    if (connection != null) {
      return connection.send(frame);
    }
    if (waitingBytes > 0 && waitingBytes + frame.length() > WAITING_BYTES_MAX) {
      return false;
    }
    waitingBytes += frame.length();
    return waiting.add(frame);
  }

  synchronized boolean hasPending() {
    return !pending.isEmpty();
  }

  @Override
  public void onOpen(Connection opened) {
    List<PendingCall> rejected = new ArrayList<>();
    synchronized (this) {
      if (endReason == null) {
        connection = opened;
        receivedNanos = end.nanos();
        sendWaiting(opened, rejected);
      } else {
        // The connection was abandoned. Pending calls fail when the network reports the close.
        opened.close(endReason);
      }
    }
    fail(rejected, Reason.OVERLOADED, "too many pending requests to that member");
    end.onOpened();
  }

  @GuardedBy("this")
  private void sendWaiting(Connection opened, List<PendingCall> rejected) {
    for (Frame frame = waiting.poll(); frame != null; frame = waiting.poll()) {
      // Calls that have timed out are no longer in the table.
      if (pending.containsKey(frame.id()) && !opened.send(frame)) {
        rejected.add(pending.remove(frame.id()));
      }
    }
  }

  @Override
  public void onFrame(Frame frame) {
    PendingCall responded = null;
    synchronized (this) {
      receivedNanos = end.nanos();
      pinged = false;
      switch (frame.kind()) {
        case RESPONSE, REJECTION -> responded = pending.remove(frame.id());
        case PONG -> {}
        case REQUEST, PING -> close("unexpected request on an outgoing connection");
      }
      if (responded != null) {
        arrivedBytes = Math.max(arrivedBytes, responded.endOffset);
      }
    }
    // If there is no call, this is a late response to one that has timed out.
    if (responded != null) {
      responded.end(frame);
    }
  }

  @Override
  public void onConnectFailed(ConnectFailure failure, String reason) {
    end.onConnectFailed(failure, reason);
    onClosed(reason);
  }

  @Override
  public void onClosed(String reason) {
    List<PendingCall> calls;
    Reason what;
    synchronized (this) {
      endReason = reason;
      what = connection == null ? Reason.NOT_SENT : Reason.LOST;
      calls = List.copyOf(pending.values());
      pending.clear();
      waiting.clear();
    }
    try {
      // Do this first, so that a retry does not use this connection again.
      end.onEnded(reason);
    } finally {
      fail(calls, what, reason);
    }
  }

  /** Fails all {@code calls} even if one throws, because nothing else references them any more. */
  private static void fail(List<PendingCall> calls, Reason what, String reason) {
    Throwable thrown = null;
    for (PendingCall call : calls) {
      try {
        call.fail(what, reason);
      } catch (RuntimeException | Error e) {
        thrown = e;
      }
    }
    if (thrown != null) {
      log.error("a call's failure listener threw an exception", thrown);
    }
  }

  /**
   * Closes the connection from this side, at the latest when it is open. The network then reports
   * its end.
   */
  synchronized void close(String reason) {
    endReason = reason;
    if (connection != null) {
      connection.close(reason);
    }
  }

  /**
   * Fails calls that have timed out, and closes the connection if the other side no longer
   * responds.
   */
  void sweep() {
    long now = end.nanos();
    List<PendingCall> expired = new ArrayList<>();
    try {
      synchronized (this) {
        pending.values().removeIf(call -> call.isExpired(now) && expired.add(call));
        checkLiveness(now);
      }
    } finally {
      fail(expired, Reason.TIMED_OUT, "the request timed out");
    }
  }

  @GuardedBy("this")
  private void checkLiveness(long now) {
    if (connection == null || endReason != null) {
      return;
    }
    if (connection.movedBytes() != movedBytes) {
      movedBytes = connection.movedBytes();
      receivedNanos = now;
      pingedNanos = now;
    }
    if (pinged && now - pingedNanos > PONG_NANOS) {
      connection.close("the other member did not respond to a ping");
    } else if (!pinged
        && now - receivedNanos > (pending.isEmpty() ? QUIET_IDLE_NANOS : QUIET_NANOS)) {
      pinged = true;
      pingedNanos = now;
      connection.send(Frame.of(Frame.Kind.PING));
    }
  }
}
