package io.replistore.api.cluster;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The members of the cluster and their leader, as far as this member knows. Only {@link
 * #transferLeadership} and {@link #membership()} need a quorum; {@link #health} asks the leader if
 * there is one.
 *
 * <pre>{@code
 * store.cluster().leader().ifPresent(leader -> System.out.println(leader + " leads"));
 * }</pre>
 */
public interface Cluster {
  /** The name of the cluster, which all its members have in their configuration. */
  default String name() {
    return "local";
  }

  /** This member. */
  MemberId self();

  /** The members, in order of their names; never blocks. */
  List<Member> members();

  /**
   * What {@code member} tells of itself, by name; for example where its clients find it. This asks
   * the member, and blocks for at most an election timeout. If it does not answer, this is what it
   * said last, and nothing if it was not asked before.
   */
  default Map<String, String> attributes(MemberId member) {
    Objects.requireNonNull(member, "member");
    return Map.of();
  }

  /**
   * Has this member tell {@code value} under {@code name} to whoever asks for its {@link
   * #attributes}, until it is closed.
   *
   * @throws io.replistore.api.error.InvalidArgumentException if the two have more than 4096
   *     characters, or if there are 16 attributes already
   */
  default void setAttribute(String name, String value) {}

  /** The leader, if this member knows one; never blocks. */
  Optional<MemberId> leader();

  /**
   * Asks the leader to hand leadership over to {@code target}. Returns when this member has learned
   * that {@code target} leads, which is at once if it already does. Blocks for at most twice the
   * store's request timeout.
   *
   * @throws InvalidConfigException if {@code target} is not a voting member
   * @throws StoreClosedException if the store is closed
   * @throws UnavailableException if there is no leader, or it did not hand over in time; {@link
   *     #leader()} then tells who leads
   */
  void transferLeadership(MemberId target);

  /**
   * Adds and removes members while the cluster runs. A store in memory always has exactly one
   * member, and refuses every change with {@link io.replistore.api.error.InvalidArgumentException}.
   */
  Membership membership();

  /**
   * The health of all members, as reported by the leader. If there is no leader, or if it does not
   * answer soon, this returns what this member knows by itself, with the reason why there is no
   * leader. Blocks for four election timeouts at most, or for two seconds if they are shorter.
   * Needs no quorum, and also works after this member has stopped itself.
   *
   * @throws StoreClosedException if the store is closed
   */
  ClusterHealth health();

  /**
   * Whether this member may receive requests, and a rolling update may continue with the next one:
   * for the readiness probe of a container. Never blocks. {@link #localHealth} has the reason.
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
  default boolean isReady() {
    return leader().isPresent();
  }

  /** Readiness and health of this member, with the reason. Never blocks, and never throws. */
  default LocalHealth localHealth() {
    return isReady()
        ? new LocalHealth("SERVING", true, true, "")
        : new LocalHealth("NO_QUORUM", false, false, "this member is not ready");
  }

  /**
   * Waits until {@link #isReady}. If this member has stopped itself, throws what has stopped it.
   *
   * @throws UnavailableException if it is not ready within {@code timeout}; the message says why
   * @throws StoreClosedException if the store is closed
   */
  default void awaitReady(Duration timeout) {
    Objects.requireNonNull(timeout, "timeout");
    if (!isReady()) {
      throw new UnavailableException("this member is not ready");
    }
  }

  /**
   * Calls {@code listener} whenever the leader changes; {@link LeadershipListener} says on which
   * thread and in which order. The first call reports the present leader, and may come before this
   * method returns. Does not block. After the store has been closed, no call is made.
   *
   * @return close it to end the calls
   */
  Subscription addListener(LeadershipListener listener);

  /**
   * Calls {@code listener} whenever the members change; {@link MembershipListener} says on which
   * thread and in which order. The first call reports the present members, and may come before this
   * method returns. Does not block.
   *
   * @return close it to end the calls
   */
  Subscription addMembershipListener(MembershipListener listener);

  /**
   * Calls {@code listener} whenever the health of the cluster changes; {@link HealthListener} says
   * on which thread and in which order. The first call reports the present health. Does not block.
   *
   * @return close it to end the calls
   */
  Subscription addHealthListener(HealthListener listener);
}
