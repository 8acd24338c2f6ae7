package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;

/**
 * Only a learner can be promoted, but this member is already a voter (etcd: {@code can only promote
 * a learner member}). Nothing was changed.
 */
public final class NotLearnerException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient MemberId member;

  /** Reports that {@code member} is already a voter. */
  public NotLearnerException(MemberId member) {
    super("the member is not a learner: " + member);
    this.member = member;
  }

  /** Returns the member that was to be promoted. */
  public MemberId member() {
    return member;
  }
}
