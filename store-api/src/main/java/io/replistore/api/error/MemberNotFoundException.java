package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;

/** No member has this name (etcd: {@code member not found}). Nothing was changed. */
public final class MemberNotFoundException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient MemberId member;

  /** Reports that {@code member} is not in the cluster. */
  public MemberNotFoundException(MemberId member) {
    super("member not found: " + member);
    this.member = member;
  }

  /** Returns the name that was given. */
  public MemberId member() {
    return member;
  }
}
