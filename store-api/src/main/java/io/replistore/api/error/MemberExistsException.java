package io.replistore.api.error;

import io.replistore.api.cluster.Member;

/**
 * Another member already has this name or address (etcd: {@code member ID already exist}, {@code
 * Peer URLs already exists}). Nothing was changed.
 */
public final class MemberExistsException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Member existing;

  /** Reports a conflict with the name or address of {@code existing}. */
  public MemberExistsException(Member existing) {
    super("name or address already used by member: " + existing.id() + " at " + existing.address());
    this.existing = existing;
  }

  /** Returns the member that has the name or address. */
  public Member existing() {
    return existing;
  }
}
