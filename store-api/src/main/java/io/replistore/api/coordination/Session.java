package io.replistore.api.coordination;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.Optional;

/**
 * A lease that is renewed automatically until the session is closed. Locks and all other resources
 * that are held with a session are released when the session ends. A session also ends if this
 * process dies, or cannot renew the lease within its TTL.
 *
 * <p><b>Guarantees.</b> The lease is renewed every 2 s with the default options. When the lease has
 * ended, or may have ended, listeners are called exactly once ({@link #onLost}), and the session
 * stays lost. {@link #isAlive} returns false no later than one TTL, minus the {@linkplain
 * SessionOptions#safetyMargin(Duration) safety margin}, after the last acknowledged renewal was
 * <em>sent</em>. The leader only starts counting when it receives the renewal, so {@code isAlive}
 * is false before the lease can expire.
 *
 * <p><b>Limits.</b> A process may be paused directly after {@code isAlive} has returned true, and
 * resume when the session has already ended. Its writes to the store are then rejected if they have
 * a {@link Fenced#guard} as a condition. Writes to other systems are not, unless these systems
 * check a {@link FencingToken}. Guards and tokens also cover a monotonic clock that is slower than
 * the leader's, with which {@code isAlive} turns false late, by that difference over one TTL,
 * unless the safety margin covers it.
 *
 * <p>Thread-safe. A session is not garbage collected while it is open: close it, or the store. To
 * simulate the loss of a session in a test, call {@code store.leases().revoke(session.lease())}.
 *
 * <pre>{@code
 * try (Session session = store.coordination().openSession(o -> o.ttl(Duration.ofSeconds(5)))) {
 *   session.onLost(reason -> System.out.println("lost: " + reason));
 *   store.kv().put("/live/a", "up", o -> o.lease(session.lease()));
 * } // the key is gone
 * }</pre>
 */
public interface Session extends SessionRecipes, AutoCloseable {
  /** The lease of the session. Keys that are put with it are deleted when the session ends. */
  LeaseId lease();

  /** The TTL that the store has granted. */
  Duration ttl();

  /**
   * Whether the lease definitely still exists, judged by the clock of this process. Never blocks.
   * Once false, it stays false.
   */
  boolean isAlive();

  /** Why the session has ended; empty while it is alive. */
  Optional<LossReason> lossReason();

  /**
   * Calls {@code listener} exactly once when the session ends, or immediately if it has already
   * ended. This includes a session that is closed, with {@link LossReason#CLOSED}.
   */
  Subscription onLost(LossListener listener);

  /**
   * Ends the session and revokes its lease. This deletes all its keys in one revision, so other
   * clients need not wait for them to expire. Blocks for at most two seconds, and never throws: if
   * the store cannot be reached, the lease is no longer renewed, and expires after its TTL. Does
   * nothing if the session was already closed or lost.
   *
   * <p>A session that was opened in a namespace never deletes keys outside of it. If its lease has
   * such a key, this deletes the keys inside the namespace one by one and logs a warning; the
   * others remain until the lease expires.
   */
  @Override
  void close();
}
