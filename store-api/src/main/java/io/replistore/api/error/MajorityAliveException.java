package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Bootstrapping a new cluster from the data of one member was rejected, because other members still
 * have that data, or may have it. Nothing was changed. The message lists the members that
 * responded, and what to do instead.
 */
public final class MajorityAliveException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Set<MemberId> answering;

  /**
   * Reports that the members in {@code answering} have the data; {@code reason} is the consequence.
   */
  public MajorityAliveException(Set<MemberId> answering, String reason) {
    super(reason + "; members that responded: " + new TreeSet<>(answering));
    this.answering = Set.copyOf(answering);
  }

  /** Returns the members that responded. */
  public Set<MemberId> answering() {
    return answering;
  }
}
