package io.replistore.raft.internal.io.transport.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.Backoff;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.CallFailedException.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to one other member, connecting on demand. After a failure it reconnects with
 * exponential backoff, unless that member has connected to us in the meantime.
 */
final class PeerLink {
  private static final Log log = Slf4jLog.of(PeerLink.class);
  private static final Duration RECONNECT_MIN = Duration.ofMillis(20);
  private static final Duration RECONNECT_MAX = Duration.ofSeconds(1);

  /** How long a suspected connection is kept. The limit bounds the effect of a stale DNS record. */
  private static final Duration SUSPECTED_MIN = Duration.ofSeconds(1);

  private static final Duration SUSPECTED_MAX = Duration.ofSeconds(4);

  private final NetworkPort port;
  private final String member;
  private final AddressBook addresses;
  private final Ticker ticker;
  private final Observer observer;

  @GuardedBy("this")
  private @Nullable ConnectionAttempt current;

  @GuardedBy("this")
  private String lastReason = "never connected";

  /** The last conclusive failure since a connection was open, and its reason. */
  @GuardedBy("this")
  private ConnectFailure failure = ConnectFailure.INCONCLUSIVE;

  @GuardedBy("this")
  private String failureReason = "";

  /** How the last attempt to connect failed; inconclusive if it succeeded. */
  @GuardedBy("this")
  private ConnectFailure lastAttempt = ConnectFailure.INCONCLUSIVE;

  /** Where the last connection was opened. */
  @GuardedBy("this")
  private @Nullable RemoteMember reached;

  @GuardedBy("this")
  private final Backoff backoff = new Backoff(RECONNECT_MIN, RECONNECT_MAX);

  @GuardedBy("this")
  private long retryNanos;

  @GuardedBy("this")
  private final Backoff suspicions = new Backoff(SUSPECTED_MIN, SUSPECTED_MAX);

  @GuardedBy("this")
  private boolean closed;

  /** Notified on the network thread. After a loss or a miss, the next attempt can start. */
  interface Observer {
    Observer NONE = new Observer() {};

    default void onReached(String member) {}

    /** An open connection has ended. */
    default void onLost(String member) {}

    /** An attempt to connect has failed. */
    default void onMissed(String member) {}
  }

  /** Creates a link to {@code member}, whose address comes from {@code addresses}. */
  PeerLink(
      NetworkPort port, String member, AddressBook addresses, Ticker ticker, Observer observer) {
    this.observer = observer;
    this.port = port;
    this.member = member;
    this.addresses = addresses;
    this.ticker = ticker;
    retryNanos = ticker.nanos();
  }

  void call(Frame frame, PendingCall call) throws CallFailedException {
    connection().call(frame, call);
  }

  /** Opens a connection ahead of the first call, unless the backoff forbids that. */
  void connect() {
    try {
      connection();
    } catch (CallFailedException e) {
      // The next call reports the reason.
    }
  }

  /** The current connection, or a new one. */
  private synchronized ClientConnection connection() throws CallFailedException {
    ClientConnection running = current();
    if (running != null) {
      return running;
    }
    if (closed || retryNanos - ticker.nanos() > 0) {
      throw new CallFailedException(Reason.NOT_SENT, "not connected: " + lastReason);
    }
    RemoteMember remote = addresses.find(member).orElse(null);
    if (remote == null) {
      failure = ConnectFailure.NOT_RUNNING; // discovery finds no address for it
      throw new CallFailedException(Reason.NOT_SENT, "not a member");
    }
    ConnectionAttempt attempt = new ConnectionAttempt(remote);
    current = attempt;
    try {
      port.connect(remote, attempt.connection);
    } catch (OutOfMemoryError e) {
      // The system may be out of threads. Retry as after any other failure.
      attempt.connection.onClosed("cannot open a connection now: " + e.getMessage());
    }
    return attempt.connection;
  }

  synchronized boolean isNotRunning() {
    return failure == ConnectFailure.NOT_RUNNING;
  }

  synchronized boolean closesConnections() {
    return lastAttempt == ConnectFailure.CLOSED && failure != ConnectFailure.REJECTED;
  }

  /**
   * Runs {@code action} if there is no process at the address that last worked. Uses a connection
   * of its own, because the link may be backing off, or looking for the member at other addresses.
   */
  synchronized void ifRefused(Runnable action) {
    RemoteMember remote = reached != null ? reached : addresses.find(member).orElse(null);
    if (!closed && remote != null) {
      port.probe(remote, new Probe(action, failure == ConnectFailure.REJECTED));
    }
  }

  synchronized Optional<String> rejection() {
    return failure == ConnectFailure.REJECTED ? Optional.of(failureReason) : Optional.empty();
  }

  /** Lets the next attempt start at once, because the member has started or stopped. */
  synchronized void endBackoff() {
    backoff.reset();
    retryNanos = ticker.nanos();
  }

  /**
   * Called with each response that may come from a namesake of the member. If that lasts, the
   * connection is closed, and the next call resolves the address again. The backoff passes while
   * the connection is open, so no call fails, and a conflict does not look like an outage.
   */
  void suspect() {
    ConnectionAttempt suspected;
    synchronized (this) {
      suspected = current;
      if (suspected == null || !suspected.opened) {
        return;
      }
      long now = ticker.nanos();
      if (suspected.suspectedUntil.isEmpty()) {
        suspected.suspectedUntil = OptionalLong.of(now + suspicions.next().toNanos());
      }
      if (now - suspected.suspectedUntil.getAsLong() < 0 || suspected.connection.hasPending()) {
        return;
      }
      addresses.onSuspected(member, suspected.remote);
      current = null;
    }
    suspected.connection.close("the other member may belong to another cluster");
  }

  /**
   * Closes the link permanently if no call is pending; returns whether it did. A concurrent call
   * fails as not sent, instead of waiting on a link that is no longer checked for timeouts.
   */
  boolean endIfIdle() {
    ClientConnection running;
    synchronized (this) {
      running = current();
      if (running != null && running.hasPending()) {
        return false;
      }
      closed = true;
    }
    if (running != null) {
      running.close("no longer needed");
    }
    return true;
  }

  /** Ends the link. Called when the network no longer calls any listener. */
  void close() {
    ClientConnection running;
    synchronized (this) {
      closed = true;
      running = current();
    }
    if (running != null) {
      running.onClosed("closed");
    }
  }

  synchronized @Nullable ClientConnection current() {
    return current == null ? null : current.connection;
  }

  /**
   * A proxy without a process behind it accepts a connection and then closes it, and so does a
   * dying process whose port outlasts its connections.
   *
   * @param isRejected whether a running member is known to close connections too
   */
  private record Probe(Runnable onRefused, boolean isRejected) implements ConnectionListener {
    @Override
    public void onConnectFailed(ConnectFailure found, String reason) {
      if (found == ConnectFailure.NOT_RUNNING || (found == ConnectFailure.CLOSED && !isRejected)) {
        onRefused.run();
      }
    }

    @Override
    public void onOpen(Connection connection) {
      connection.close("no longer needed");
    }

    @Override
    public void onFrame(Frame frame) {}

    @Override
    public void onClosed(String reason) {}
  }

  /** Reports a connection's events to its link. */
  private final class ConnectionAttempt implements ClientConnection.End {
    final ClientConnection connection = new ClientConnection(this);
    private final RemoteMember remote;
    private boolean opened;
    private long openedNanos;
    private OptionalLong suspectedUntil = OptionalLong.empty();

    ConnectionAttempt(RemoteMember remote) {
      this.remote = remote;
    }

    @Override
    public void onOpened() {
      synchronized (PeerLink.this) {
        opened = true;
        reached = remote;
        openedNanos = ticker.nanos();
        lastAttempt = ConnectFailure.INCONCLUSIVE;
        failure = ConnectFailure.INCONCLUSIVE;
        backoff.reset();
      }
      addresses.onReached(member, remote);
      observer.onReached(member);
      log.debug("connected other={} address={}", member, remote.address());
    }

    @Override
    public void onConnectFailed(ConnectFailure found, String reason) {
      synchronized (PeerLink.this) {
        lastAttempt = found;
        // A TLS alert can be overtaken by a connection reset, which must not hide the rejection.
        if (found == ConnectFailure.NOT_RUNNING || found == ConnectFailure.REJECTED) {
          failure = found;
          failureReason = reason;
        } else if (found == ConnectFailure.OTHER_MEMBER
            && failure == ConnectFailure.INCONCLUSIVE
            && reached == null) {
          failure = ConnectFailure.NOT_RUNNING; // discovery finds only the others
        }
      }
    }

    @Override
    public void onEnded(String reason) {
      boolean isChange;
      synchronized (PeerLink.this) {
        if (!opened) {
          // Before the next attempt can start, or this miss could be recorded after its success.
          addresses.onMissed(member, remote);
        }
        if (current == this) {
          current = null;
        }
        if (opened && suspectedUntil.isEmpty()) {
          suspicions.reset();
        }
        isChange = !closed && (opened || !reason.equals(lastReason));
        lastReason = reason;
        long pauseNanos = backoff.next().toNanos();
        retryNanos = ticker.nanos() + (opened ? 0 : pauseNanos);
      }
      // Do not log the same reason again and again.
      if (isChange) {
        log.debug("not connected other={} address={} reason={}", member, remote.address(), reason);
      }
      if (!opened) {
        observer.onMissed(member);
      } else if (ticker.nanos() - openedNanos >= RECONNECT_MIN.toNanos()) {
        // The observer may reconnect, which must not spin if each connection ends at once.
        observer.onLost(member);
      }
    }

    @Override
    public long nanos() {
      return ticker.nanos();
    }
  }
}
