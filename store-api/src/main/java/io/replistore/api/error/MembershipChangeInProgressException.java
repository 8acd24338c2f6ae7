package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;

/**
 * Another membership change is in progress, and only one can be made at a time. The rejected change
 * was not made, but earlier steps of {@code add} or {@code replace} stay applied. Retry when the
 * other change has completed.
 */
public final class MembershipChangeInProgressException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final transient MemberId member;

  /** Reports that a membership change for {@code member} is in progress. */
  public MembershipChangeInProgressException(MemberId member) {
    super("another membership change is in progress: " + member + "; retry when it has ended");
    this.member = member;
  }

  /** Returns the member that is being added, promoted, removed or moved. */
  public MemberId member() {
    return member;
  }
}
