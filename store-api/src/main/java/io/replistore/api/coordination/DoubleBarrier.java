package io.replistore.api.coordination;

import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.SessionLostException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.TooManyParticipantsException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;

/**
 * Lets a fixed number of participants begin a task together and end it together. {@link #enter}
 * returns only when all have entered, and {@link #leave} only when all have left. Then the next
 * round can begin, with the same or different participants.
 *
 * <p><b>Failed participants.</b> A participant counts only as long as its session exists. The
 * session ends if its process dies, or is paused or partitioned for longer than the TTL. If that
 * happens before all have entered, the other participants wait for a replacement. If it happens
 * later, the participant counts as having left, so it cannot block the barrier forever. If its
 * process is still running, it gets a {@link HoldLostException}.
 *
 * <p><b>Threads.</b> Each object is one participant, and may be used by one thread at a time. Calls
 * of {@code enter} and {@code leave} must alternate, otherwise they throw {@link
 * IllegalStateException}. Calls block. They need a leader when they begin to wait and when they
 * stop waiting, but not in between.
 *
 * <p><b>Errors.</b> Both calls throw {@link UnavailableException} if nothing was changed because
 * the store could not be reached, or because the thread was interrupted (the interrupt flag stays
 * set). They throw {@link IndeterminateException} if other participants may have counted this one,
 * for example when either happens while {@link #enter} waits. In both cases it no longer counts as
 * soon as the store can be reached, at the latest when its session ends. They also throw {@link
 * StoreClosedException}, and {@link NotPermittedException} on a read-only view.
 *
 * <p><b>Cost.</b> Every waiting participant is notified of each one that enters or leaves. So a
 * barrier is meant for hundreds of participants rather than tens of thousands.
 *
 * <p>The semantics are those of etcd's double barrier, except that a round whose participants have
 * all failed does not prevent the next one.
 *
 * <p><b>Keys.</b> {@code /coordination/double-barrier/NAME/waiting/...}, one for each participant,
 * attached to the lease of its session; and {@code .../ready} from the moment when all have entered
 * until all have left.
 *
 * <pre>{@code
 * DoubleBarrier barrier = store.coordination().doubleBarrier("import", 3);
 * if (barrier.enter(Duration.ofSeconds(30))) {
 *   importOwnPart();
 *   barrier.leave(Duration.ofMinutes(5));
 * }
 * }</pre>
 */
public interface DoubleBarrier {
  /** The number of participants that the barrier waits for. */
  int participants();

  /**
   * Enters, and waits until all participants have entered.
   *
   * @return false if not all had entered within {@code timeout}; then this participant has not
   *     entered either
   * @throws TooManyParticipantsException if enough participants have already entered, or if the
   *     previous round is not over; this participant has not entered
   * @throws SessionLostException if the session was lost; this participant has not entered
   * @throws InvalidDurationException if {@code timeout} is negative; zero tries once, and there is
   *     no upper limit
   * @throws IllegalStateException if this participant has already entered, and has not left since
   */
  boolean enter(Duration timeout);

  /**
   * Leaves, and waits until all participants have left. This participant counts as having left as
   * soon as the call begins to wait, whatever the result. If this returns false or throws because
   * the store could not be reached, it can be called again to continue waiting.
   *
   * @return false if not all had left within {@code timeout}
   * @throws HoldLostException if the session was lost; the other participants have then not waited
   *     for this one
   * @throws InvalidDurationException if {@code timeout} is negative; zero tries once, and there is
   *     no upper limit
   * @throws IllegalStateException if this participant has not entered
   */
  boolean leave(Duration timeout);
}
