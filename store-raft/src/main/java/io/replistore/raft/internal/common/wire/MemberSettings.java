package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberId;
import java.time.Duration;

/**
 * The cluster settings that an instance reports to the leader, as a member or in order to join.
 *
 * @param address its configured address
 * @param zone its zone; empty if not set
 * @param voters the configured number of voters; 0 if not set
 * @param gracePeriod how long a member may be unreachable before it is replaced, as configured
 * @param neverVotes whether it is a permanent learner, or hands over its vote before it closes
 * @param leaves whether it is leaving the cluster permanently
 */
public record MemberSettings(
    MemberId member,
    String address,
    String zone,
    int voters,
    Duration gracePeriod,
    boolean neverVotes,
    boolean leaves) {
  public static final int VOTERS_MAX = 7;

  /** The maximum length of a zone name. */
  public static final int ZONE_CHARS_MAX = 64;
}
