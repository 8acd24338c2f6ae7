package io.replistore.api.coordination;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.kv.Compare;

/**
 * A resource that is held with a session: a lock, permits, a leadership, or a queue item.
 *
 * <p><b>Guarantees.</b> The store decides who the holder is, so at every revision there is at most
 * one (for a semaphore, at most as many as there are permits). A transaction with {@link #guard} as
 * a condition succeeds only if the resource is still held <em>at the revision of that
 * transaction</em>, regardless of the holder's local state. So once there is a new holder, no
 * guarded transaction of a former one can succeed. Each later holder has a larger fencing {@link
 * #token}.
 *
 * <p><b>Limits.</b> Nothing can stop a former holder from running. A process that was paused, for
 * example by garbage collection, may resume without knowing that its session has ended, even
 * directly after {@link #isHeld} has returned true. Its actions outside the store take effect,
 * unless the other system checks the {@link #token}. So use {@code isHeld} only to avoid useless
 * work, and rely on the guard or the token for correctness.
 *
 * <pre>{@code
 * store.txn().when(held.guard()).then(Op.put("/jobs/nightly", "done")).commit();
 * }</pre>
 */
public interface Fenced {
  /** The fencing token, which is larger than that of every earlier holder. */
  FencingToken token();

  /**
   * A condition for transactions that is true only while the resource is held. Once it is false, it
   * stays false. It works in every namespace of the store; see {@link Compare.Guard}.
   */
  Compare guard();

  /**
   * Whether the resource is held, as far as this process knows: it was not released, its key was
   * not deleted, and its {@link Session#isAlive session is alive}. Once false, it stays false.
   * Never blocks, except that on a client the first call reads the key, for at most 2 seconds,
   * unless {@link #onLost} was called before.
   */
  boolean isHeld();

  /**
   * Calls {@code listener} exactly once when the resource is lost, or immediately if it already is.
   * The listener is not called if the resource is released first.
   */
  Subscription onLost(LossListener listener);
}
