package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;

/**
 * This member has not been added to the cluster yet. Until then it only serves serializable reads,
 * watches and {@code status()}. The request was not applied. Send it to another member, or retry
 * after this one has been added.
 */
public final class LearnerException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final transient MemberId member;

  /** Reports that {@code member} has not been added to the cluster. */
  public LearnerException(MemberId member) {
    super("request rejected; the member has not been added to the cluster yet: " + member);
    this.member = member;
  }

  /** Returns the member that rejected the request. */
  public MemberId member() {
    return member;
  }
}
