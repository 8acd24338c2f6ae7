package io.replistore.api.coordination;

import io.replistore.api.error.StoreException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Is notified when the leader of an election changes.
 *
 * <ul>
 *   <li>Notifications: first the current leader, then each new leader, and each new value of the
 *       leader. An earlier leader is never reported after a later one. If changes arrive faster
 *       than the listener handles them, intermediate ones are skipped, but never the latest.
 *   <li>Thread, blocking, exceptions: as documented for {@link
 *       io.replistore.api.view.ViewListener}.
 *   <li>Last call: {@link #onClosed}, once. The last reported leader may be stale from then on.
 * </ul>
 *
 * <pre>{@code
 * election.observe(leader -> System.out.println(leader.map(l -> l.value().utf8())));
 * }</pre>
 */
@FunctionalInterface
public interface LeaderListener {
  /** Called with the new {@code leader}; empty if there is none. */
  void onLeader(Optional<Leader> leader);

  /**
   * Called when observing has ended; later leaders are not reported. Does nothing by default.
   *
   * @param failure the cause, for example that the store was closed or has failed; null if the
   *     subscription was closed
   */
  default void onClosed(@Nullable StoreException failure) {}
}
