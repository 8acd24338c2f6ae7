package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;

/**
 * A member with this name was removed from the cluster. The name cannot be reused, because the
 * cluster relies on the votes and acknowledgements given under that name, which a new member would
 * not know about. Give the new member another name.
 *
 * <p>This is thrown by a request that adds a member with the name of a removed one. It is also
 * thrown by every request to a member that has learned that it was removed, or that it was
 * superseded by a member of the same name with another data directory and cannot repair itself.
 * Such a member has stopped itself, and reports this exception as the failure in its {@code
 * status()}.
 */
public final class MemberRemovedException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient MemberId member;

  /** Reports that {@code member} was removed. */
  public MemberRemovedException(MemberId member) {
    this(member, "the member was removed from the cluster, and a new one needs another name");
  }

  /** Reports that {@code member} was removed, with a more specific {@code reason}. */
  public MemberRemovedException(MemberId member, String reason) {
    super(reason + ": " + member);
    this.member = member;
  }

  /** Returns the removed member. */
  public MemberId member() {
    return member;
  }
}
