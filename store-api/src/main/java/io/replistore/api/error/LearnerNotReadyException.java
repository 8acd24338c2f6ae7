package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;

/**
 * The learner has not caught up with the leader yet (etcd: {@code can only promote a learner member
 * which is in sync with leader}). Promoting it now would enlarge the quorum with a voter that
 * cannot contribute to it. It is still a learner, and can be promoted later. The steps that {@code
 * add} or {@code replace} completed before stay applied, and repeating the call continues.
 */
public final class LearnerNotReadyException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final transient MemberId member;
  private final long matchedIndex;
  private final long leaderIndex;

  /** Reports that {@code member} is at {@code matchedIndex}, the leader at {@code leaderIndex}. */
  public LearnerNotReadyException(MemberId member, long matchedIndex, long leaderIndex) {
    super(
        "the learner has not caught up: "
            + member
            + " is at "
            + matchedIndex
            + " of "
            + leaderIndex
            + (matchedIndex == 0 ? "; start it if it is not running" : ""));
    this.member = member;
    this.matchedIndex = matchedIndex;
    this.leaderIndex = leaderIndex;
  }

  /** Returns the learner that was to be promoted. */
  public MemberId member() {
    return member;
  }

  /**
   * Returns the index of the learner's last log entry; 0 if it has not responded to the leader yet.
   */
  public long matchedIndex() {
    return matchedIndex;
  }

  /** Returns the index of the leader's last log entry. */
  public long leaderIndex() {
    return leaderIndex;
  }
}
