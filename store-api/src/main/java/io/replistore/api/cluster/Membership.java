package io.replistore.api.cluster;

import io.replistore.api.error.QuorumAtRiskException;
import java.time.Duration;
import java.util.List;

/**
 * Adds and removes members of the cluster while it runs. Every call can be made on any member that
 * has been added, and is executed by the leader.
 *
 * <p><b>One change at a time.</b> While a manual change is in progress, another one is rejected
 * with {@link io.replistore.api.error.MembershipChangeInProgressException}. If an automatic change
 * is in progress, the call waits for it. If the leader fails in the middle of a change, the next
 * leader first completes that change, or rolls it back if it cannot be completed, before it accepts
 * another one.
 *
 * <p><b>Quorum check.</b> Before a change, the leader probes all members that would be voters
 * afterwards. If fewer than a quorum of them respond within two seconds, the change is rejected
 * with {@link QuorumAtRiskException}. (etcd instead requires connections that have lasted for five
 * seconds.)
 *
 * <p><b>Names and addresses.</b> Each name and each address belongs to at most one member. The name
 * of a removed member can never be reused ({@link io.replistore.api.error.MemberRemovedException}),
 * but its address can.
 *
 * <p><b>Outcome.</b> When a call returns, the change has been made, and the result is the list of
 * members right after it. When a call throws a {@link io.replistore.api.error.RequestException} or
 * an {@link io.replistore.api.error.UnavailableException}, nothing has changed; only {@link #add}
 * and {@link #replace}, which take several steps, may then have completed some of them. Those steps
 * stay applied, and repeating the call continues with the rest. An {@link
 * io.replistore.api.error.IndeterminateException} means that the timeout expired before the outcome
 * was known; check {@link #list()} later. If the leader or a message is lost during a call, the
 * store retries the request, and the change is still made only once.
 *
 * <p><b>Autopilot.</b> If the members are configured with {@code voters}, the cluster maintains
 * that number of voters automatically; see {@link #autopilotStatus}.
 *
 * <p>Calls block: those with a timeout for at most that time, all others for at most the store's
 * request timeout. None of them affects keys, revisions or watches.
 *
 * <pre>{@code
 * // node-d is already running, opened with join(...) instead of peers(...).
 * Membership membership = store.cluster().membership();
 * membership.add(MemberId.of("node-d"), "10.0.0.4:7400", Duration.ofMinutes(5));
 * membership.remove(MemberId.of("node-a"));
 * }</pre>
 */
public interface Membership {
  /**
   * Returns the members, sorted by name. This read is linearizable: it reflects every change that
   * was made before the call. {@link Cluster#members()} returns the local knowledge of this member
   * instead.
   *
   * @throws io.replistore.api.error.UnavailableException if no leader confirmed the list in time
   */
  List<Member> list();

  /**
   * Adds {@code id} as a learner. A learner receives all data and serves its application like any
   * other member, but does not vote, so it cannot put the quorum at risk. The process of the new
   * member may be started before or after this call, with {@code join} in its configuration. There
   * can be 100 learners at a time, but only one as long as any member runs release 0.1.
   *
   * @param address the new member's peer address, as {@code host:port}
   * @throws io.replistore.api.error.InvalidArgumentException if the address is not of that form
   * @throws io.replistore.api.error.MemberExistsException if a member has the name or the address,
   *     or if an instance of that name is trying to join from another address, such as a member
   *     that was forgotten and not closed
   * @throws io.replistore.api.error.MemberRemovedException if the name belonged to a removed member
   * @throws io.replistore.api.error.LimitExceededException if there are too many learners
   */
  List<Member> addLearner(MemberId id, String address);

  /**
   * Promotes a learner that has caught up to a voter.
   *
   * @throws io.replistore.api.error.MemberNotFoundException if there is no such member
   * @throws io.replistore.api.error.NotLearnerException if the member already votes
   * @throws io.replistore.api.error.LearnerNotReadyException if the learner has less than 90 % of
   *     the leader's log, is receiving a snapshot, or does not respond
   * @throws QuorumAtRiskException if too few voters respond to form a quorum after the change
   */
  List<Member> promote(MemberId id);

  /**
   * Adds a voter: adds {@code id} as a learner, waits until it has caught up, and promotes it. If
   * {@code id} is already a learner at this address, the first step is skipped.
   *
   * <p>If this throws after the first step, {@code id} stays a learner, as {@link #list()} shows.
   * Then retry this call, or {@link #remove} the learner.
   *
   * @param address the new member's peer address, as {@code host:port}
   * @param timeout the total time for all steps; copying the data takes most of it. Each step may
   *     take a full request timeout, even if less than that is left, so that its outcome is known
   * @throws io.replistore.api.error.RequestException as for {@link #addLearner}
   * @throws io.replistore.api.error.LearnerNotReadyException if the learner has not caught up in
   *     time
   * @throws QuorumAtRiskException as for {@link #promote}
   */
  List<Member> add(MemberId id, String address, Duration timeout);

  /**
   * Removes a member. It need not be reachable, and it may be this member or the leader; a leader
   * first transfers leadership to another member. The removed member stops itself as soon as it
   * learns that it was removed, and its requests then fail with {@link
   * io.replistore.api.error.MemberRemovedException}.
   *
   * @throws io.replistore.api.error.MemberNotFoundException if there is no such member
   * @throws io.replistore.api.error.MemberRemovedException if the member was already removed
   * @throws QuorumAtRiskException if too few of the remaining voters respond to form a quorum, or
   *     if none remains
   */
  List<Member> remove(MemberId id);

  /**
   * Removes a member like {@link #remove}, but its name can be added again: with its data, or with
   * an empty directory. The member does not stop itself; close it. This is rejected as long as any
   * member runs release 0.1.
   *
   * @return the remaining members
   * @throws io.replistore.api.error.MemberNotFoundException if there is no such member
   * @throws QuorumAtRiskException as for {@link #remove}
   */
  List<Member> forget(MemberId id);

  /**
   * Replaces a member that is permanently lost: removes {@code lost}, then {@link #add}s {@code
   * id}. If this throws, the completed steps stay applied, and a retry continues where it stopped:
   * it is not an error if {@code lost} is already removed or {@code id} is already a learner.
   *
   * @param lost the member that is lost; its name cannot be used again
   * @param id the name of the new member; must never have been used in this cluster
   * @param address the peer address of the new member; may be the address of the lost one
   * @param timeout the total time for all steps, as for {@link #add}
   * @throws io.replistore.api.error.StoreException as for {@link #remove} and {@link #add}
   */
  List<Member> replace(MemberId lost, MemberId id, String address, Duration timeout);

  /**
   * Changes the peer address of {@code id}. The member keeps its name and its data. It has to be
   * reopened with the new address in its configuration, before or after this call. A member that
   * has moved announces its new address automatically; this call is for one that cannot reach any
   * other member.
   *
   * @param address the new peer address, as {@code host:port}
   * @throws io.replistore.api.error.InvalidArgumentException if the address is not of that form
   * @throws io.replistore.api.error.MemberNotFoundException if there is no such member
   * @throws io.replistore.api.error.MemberExistsException if another member has the address
   */
  List<Member> changeAddress(MemberId id, String address);

  /**
   * Returns the status of the autopilot: the voters, and the next automatic membership change.
   * Queries the leader, and blocks for at most the request timeout.
   *
   * @throws io.replistore.api.error.UnavailableException if no leader responds in time
   */
  AutopilotStatus autopilotStatus();

  /**
   * Pauses the autopilot until {@link #resumeAutopilot} is called on any member. The pause survives
   * leader changes and a restart of all members. A step that is in progress is completed. Manual
   * changes through this interface still work.
   *
   * @return the current members
   */
  List<Member> pauseAutopilot();

  /** Resumes the autopilot after {@link #pauseAutopilot}. */
  List<Member> resumeAutopilot();

  /**
   * Removes this member from the cluster gracefully, before its application is decommissioned. If
   * it is a voter, another member is promoted first, if there is one. Before calling this, close
   * what other processes wait for: locks, candidacies and sessions. A member that has left can no
   * longer release them, so they last until their TTL expires. Close the store afterwards. The name
   * may be reused.
   *
   * <p>Not for restarts: {@link io.replistore.api.ReplicatedStore#close()} does not change the
   * membership.
   *
   * @param timeout how long to wait for a replacement voter
   * @throws QuorumAtRiskException if this member is the only voter, or if too few other members
   *     respond
   * @throws io.replistore.api.error.UnavailableException if this member is still a member after the
   *     timeout
   */
  void leave(Duration timeout);
}
