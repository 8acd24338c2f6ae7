package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;

/**
 * The leadership of a candidate, until it resigns or loses it. See {@link Fenced} for the
 * guarantees and their limits: two processes may briefly both consider themselves the leader, but
 * only the guarded transactions of one of them succeed.
 *
 * <pre>{@code
 * store.txn().when(leadership.guard()).then(Op.put("/plan", plan)).commit();
 * }</pre>
 */
public interface Leadership extends Fenced {
  /** The name of the election. */
  String name();

  /**
   * Changes the value of this leader, which {@link Election#leader} and {@link Election#observe}
   * report. Blocks for one write.
   *
   * @throws HoldLostException if the leadership was lost; nothing has changed
   * @throws UnavailableException if the store could not be reached; nothing has changed
   * @throws IndeterminateException if it is not known whether the value was changed; safe to retry
   */
  void proclaim(Bytes value);

  /** As {@link #proclaim(Bytes)}, for the UTF-8 encoding of {@code value}. */
  default void proclaim(String value) {
    proclaim(Bytes.utf8(value));
  }

  /**
   * Passes the leadership to the next candidate. This candidate moves to the end of the queue, and
   * its {@link CandidateListener#onRevoked} is called. Does not block, and never throws. Does
   * nothing if the leadership was lost.
   *
   * <p>{@link #isHeld} returns false at once. The guard holds until {@code onRevoked} or the
   * worker's handler has returned; see {@link ElectionOptions#handOverTimeout}.
   */
  void resign();
}
