package io.replistore.api.cluster;

import io.replistore.api.Term;
import java.util.Optional;

/**
 * A listener that is notified when the leader changes, as far as one member knows.
 *
 * <ul>
 *   <li>Thread: one that the store reserves for this listener, {@link MembershipListener} and
 *       {@link HealthListener}; one call at a time, unless one blocks. (In an in-memory store there
 *       is a single call, because the leader never changes. It runs on a listener thread, or with a
 *       manual clock on the thread that added the listener.)
 *   <li>Order: never an older leader after a newer one. If the leader changes several times before
 *       a call can be made, only the latest is reported.
 *   <li>Blocking: allowed; it delays the next call of this listener. Other listeners continue on
 *       another thread.
 *   <li>Exceptions: logged and otherwise ignored.
 *   <li>Last call: there is no final notification. After the {@link Subscription} or the store has
 *       been closed, no call begins.
 * </ul>
 *
 * <pre>{@code
 * store.cluster().addListener((leader, term) -> System.out.println("leader: " + leader));
 * }</pre>
 */
@FunctionalInterface
public interface LeadershipListener {
  /**
   * Called when there is a new leader, or the leader is no longer known.
   *
   * @param leader the current leader; empty if this member knows none
   * @param term the Raft term of this information
   */
  void onLeaderChanged(Optional<MemberId> leader, Term term);
}
