package io.replistore.core.internal.common.health;

/** What a member can observe about itself: the input of the table in {@link MemberState}. */
public enum Fact {
  /** It is closed, or has stopped after a failure. */
  FAILED,
  /** Its data is damaged, and it is waiting for a fresh copy or receiving one. */
  REPLACING_DATA,
  /**
   * The cluster has not admitted it since it lost its data or at all, or it is still connecting.
   */
  NOT_ADMITTED,
  /** It leads, or follows a leader that responded to its last request. */
  HAS_LEADER,
  /** It, or its leader, has had entries to apply for the grace period, and applied none. */
  NO_PROGRESS,
  /** It has not caught up since it found a leader, or trails by more than the grace period. */
  BEHIND,
  /** It is a learner that is about to be promoted. */
  NEEDED_AS_VOTER,
  /** It has never been ready, and a voter is down that autopilot can replace or remove. */
  VOTER_TO_REPLACE,
  /** It was serving, and lost its leader less than the grace period ago. */
  JUST_LOST_LEADER,
  /** A voter is running, but the handshake with it fails or it belongs to another cluster. */
  HANDSHAKE_FAILS,
  /** There is a leader, but requests do not get through in at least one direction. */
  LEADER_OUT_OF_REACH,
  /** A majority of the voters responds and has its data. */
  QUORUM_RESPONDS,
  /** Voters have been absent for so long that their start may be waiting for this member. */
  VOTERS_NOT_STARTED
}
