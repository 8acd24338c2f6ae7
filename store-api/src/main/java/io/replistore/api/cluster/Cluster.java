package io.replistore.api.cluster;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The members of the cluster and their leader, as far as this member knows. Only {@link
 * #transferLeadership} and {@link #membership()} need a quorum; {@link #health} queries the leader
 * if there is one.
 *
 * <pre>{@code
 * store.cluster().leader().ifPresent(leader -> System.out.println(leader + " leads"));
 * }</pre>
 */
public interface Cluster {
  /** Returns the name of the cluster, which all its members have in their configuration. */
  String name();

  /** Returns the name of this member. */
  MemberId self();

  /** Returns the members, sorted by name; never blocks. */
  List<Member> members();

  /** Returns the leader, if this member knows one; never blocks. */
  Optional<MemberId> leader();

  /**
   * Transfers leadership to {@code target}. Returns when this member has learned that {@code
   * target} is the leader, which is immediately if it already is. Blocks for at most twice the
   * store's request timeout.
   *
   * @throws InvalidConfigException if {@code target} is not a voting member
   * @throws StoreClosedException if the store is closed
   * @throws UnavailableException if there is no leader, or the transfer did not complete in time;
   *     {@link #leader()} then returns the current leader
   */
  void transferLeadership(MemberId target);

  /**
   * Adds and removes members while the cluster runs. An in-memory store always has exactly one
   * member, and rejects every change with {@link io.replistore.api.error.InvalidArgumentException}.
   */
  Membership membership();

  /**
   * Returns the health of all members, as reported by the leader. If there is no leader, or if it
   * does not respond promptly, this returns the local knowledge of this member, with the reason why
   * there is no leader. Blocks for at most four election timeouts or two seconds, whichever is
   * longer. Needs no quorum, and also works after this member has stopped itself.
   *
   * @throws StoreClosedException if the store is closed
   */
  ClusterHealth health();

  /**
   * Returns whether this member may receive requests, and a rolling update may continue with the
   * next one: for the readiness probe of a container. Never blocks. {@link #localHealth} has the
   * reason.
   *
   * <p>False while this member is joining, catching up or stalled, while its peers reject it, and
   * while it is new and stopping another voter could cost the quorum. A member that loses its
   * leader stays ready for ten election timeouts, so that a failover takes no instance out of
   * service. A full store is ready, because reads and deletes work.
   *
   * <p>In one case a member is ready although its requests fail: when the voters that it needs are
   * not running, because an orchestrator may start them only after this member is ready. That takes
   * 30 seconds after a start, and five minutes after a lost quorum.
   */
  boolean isReady();

  /**
   * Returns the readiness and health of this member, with the reason. Never blocks, and never
   * throws.
   */
  LocalHealth localHealth();

  /**
   * Returns whether the members can return to the previous release, and for how long. Never blocks,
   * so a follower's result may be a few seconds old.
   *
   * @return empty if the cluster uses the storage format of this release, in memory, and on a
   *     client
   */
  Optional<RollbackWindow> rollbackWindow();

  /**
   * Ends the {@link #rollbackWindow} now, and switches to the storage format of this release.
   * <b>This cannot be undone:</b> older releases then reject the data directories. Does nothing if
   * the cluster already uses that format, so it is safe to retry. Blocks for at most the request
   * timeout.
   *
   * @throws UnavailableException if there is no leader, or if a member is unreachable or runs an
   *     older release; the upgrade was not finalized
   * @throws io.replistore.api.error.IndeterminateException if the outcome is unknown
   * @throws io.replistore.api.error.NotPermittedException on a client, in a namespace, and on a
   *     read-only store
   */
  void finalizeUpgrade();

  /**
   * Waits until {@link #isReady}. If this member has stopped itself, throws the failure that
   * stopped it.
   *
   * @throws UnavailableException if this member is not ready within {@code timeout}; the message
   *     gives the reason
   * @throws StoreClosedException if the store is closed
   */
  void awaitReady(Duration timeout);

  /**
   * Calls {@code listener} whenever the leader changes; see {@link LeadershipListener} for
   * threading and order. The first call reports the current leader, and may occur before this
   * method returns. Does not block. After the store has been closed, no call is made.
   *
   * @return a subscription to close to remove the listener
   */
  Subscription addListener(LeadershipListener listener);

  /**
   * Calls {@code listener} whenever the membership changes; see {@link MembershipListener} for
   * threading and order. The first call reports the current members, and may occur before this
   * method returns. Does not block.
   *
   * @return a subscription to close to remove the listener
   */
  Subscription addMembershipListener(MembershipListener listener);

  /**
   * Calls {@code listener} whenever the health of the cluster changes; see {@link HealthListener}
   * for threading and order. The first call reports the current health. Does not block.
   *
   * @return a subscription to close to remove the listener
   */
  Subscription addHealthListener(HealthListener listener);
}
