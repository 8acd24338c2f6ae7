package io.replistore.core.internal.common.health;

import static io.replistore.core.internal.common.health.Fact.BEHIND;
import static io.replistore.core.internal.common.health.Fact.FAILED;
import static io.replistore.core.internal.common.health.Fact.HANDSHAKE_FAILS;
import static io.replistore.core.internal.common.health.Fact.HAS_LEADER;
import static io.replistore.core.internal.common.health.Fact.JUST_LOST_LEADER;
import static io.replistore.core.internal.common.health.Fact.LEADER_OUT_OF_REACH;
import static io.replistore.core.internal.common.health.Fact.NEEDED_AS_VOTER;
import static io.replistore.core.internal.common.health.Fact.NOT_ADMITTED;
import static io.replistore.core.internal.common.health.Fact.NO_PROGRESS;
import static io.replistore.core.internal.common.health.Fact.QUORUM_RESPONDS;
import static io.replistore.core.internal.common.health.Fact.REPLACING_DATA;
import static io.replistore.core.internal.common.health.Fact.VOTERS_NOT_STARTED;
import static io.replistore.core.internal.common.health.Fact.VOTER_TO_REPLACE;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberHealth.Condition;
import io.replistore.api.internal.HealthReasons;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The one definition of ready and healthy. A member is in the first state whose {@link Fact}s all
 * hold. It is healthy only if it is {@link #SERVING} without a critical alarm.
 *
 * <p>To add a condition that makes a member not ready, add a fact and a row. For one that only
 * needs attention, add an {@link Alarm}. Members exchange both by name and skip unknown names, so
 * neither changes the wire format. A test compares this table with the one in the manual.
 */
public enum MemberState {
  STOPPED(false, Condition.STOPPED, "the member has stopped", FAILED),
  REPAIRING(
      false,
      Condition.LAGGING,
      "the member is replacing its data with a copy from the other members",
      REPLACING_DATA),
  JOINING(
      false,
      Condition.LAGGING,
      "the cluster has not admitted the member yet, or the member is still connecting to the leader",
      NOT_ADMITTED),
  STALLED(
      false,
      Condition.STALLED,
      "the member or its leader has log entries to apply, but makes no progress",
      HAS_LEADER,
      NO_PROGRESS),
  CATCHING_UP(
      false,
      Condition.LAGGING,
      "the member has not caught up with the leader yet",
      HAS_LEADER,
      BEHIND),
  AWAITING_VOTE(
      false,
      Condition.LAGGING,
      "the member is needed as a voter, and has not been promoted yet",
      HAS_LEADER,
      NEEDED_AS_VOTER),
  REPLACING_VOTER(
      false,
      Condition.HEALTHY,
      "a voter is down and has not been replaced yet, so stopping another could cost the quorum",
      HAS_LEADER,
      VOTER_TO_REPLACE),
  SERVING(true, Condition.HEALTHY, "the member serves requests", HAS_LEADER),
  FAILOVER(true, Condition.HEALTHY, "the member has just lost its leader", JUST_LOST_LEADER),
  REJECTED(false, Condition.UNREACHABLE, HealthReasons.REJECTED, HANDSHAKE_FAILS),
  DISCONNECTED(false, Condition.UNREACHABLE, HealthReasons.DISCONNECTED, LEADER_OUT_OF_REACH),
  ELECTING(false, Condition.HEALTHY, "a leader is being elected", QUORUM_RESPONDS),
  AWAITING_VOTERS(
      true,
      Condition.HEALTHY,
      "requests fail until the missing voters are started",
      VOTERS_NOT_STARTED),
  NO_QUORUM(false, Condition.HEALTHY, "no leader can be elected");

  private final boolean isReady;
  private final Condition condition;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
  private final Set<Fact> required;

  MemberState(boolean isReady, Condition condition, String description, Fact... required) {
    this.isReady = isReady;
    this.condition = condition;
    this.description = description;
    this.required = Set.of(required);
  }

  /** The state of a member for which exactly {@code facts} hold. */
  public static MemberState of(Set<Fact> facts) {
    for (MemberState state : values()) {
      if (facts.containsAll(state.required)) {
        return state;
      }
    }
    throw new AssertionError("the last row requires nothing");
  }

  public boolean isReady() {
    return isReady;
  }

  /** Whether this state proves that the member leads, or has a leader that responds. */
  public boolean hasLeader() {
    return required.contains(HAS_LEADER);
  }

  /** How the cluster's health lists such a member. A missing leader is reported separately. */
  public Condition condition() {
    return condition;
  }

  public String description() {
    return description;
  }

  /**
   * Readiness and health of a member in this state.
   *
   * @param detail what else is known about the cause
   */
  public LocalHealth health(Set<Alarm> alarms, Optional<String> detail) {
    if (this != SERVING) {
      String reason = description + detail.map(text -> ": " + text).orElse("");
      return new LocalHealth(name(), isReady, false, reason);
    }
    List<Alarm> critical = alarms.stream().filter(Alarm::isCritical).sorted().toList();
    return new LocalHealth(
        name(), isReady, critical.isEmpty(), critical.isEmpty() ? "" : "alarms " + critical);
  }
}
