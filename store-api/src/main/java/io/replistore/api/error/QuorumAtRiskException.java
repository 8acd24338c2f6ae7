package io.replistore.api.error;

import io.replistore.api.cluster.MemberId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Too few members are reachable to form a quorum after the membership change. The cluster would
 * then accept no writes, and the change could not be undone (etcd: {@code unhealthy cluster},
 * {@code re-configuration failed due to not enough started members}). Nothing was changed. Retry
 * when more members are reachable.
 */
public final class QuorumAtRiskException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final int quorum;
  private final transient Set<MemberId> answering;
  private final transient Set<MemberId> silent;

  /**
   * Reports that {@code quorum} voters would be needed after the change. Of the future voters,
   * {@code answering} respond to the leader, and {@code silent} do not, or have lost their data.
   */
  public QuorumAtRiskException(int quorum, Set<MemberId> answering, Set<MemberId> silent) {
    super(
        "the membership change would need a quorum of "
            + quorum
            + ", with "
            + answering.size()
            + " reachable: "
            + new TreeSet<>(answering)
            + "; unreachable or without their data: "
            + new TreeSet<>(silent));
    this.quorum = quorum;
    this.answering = Set.copyOf(answering);
    this.silent = Set.copyOf(silent);
  }

  /** Returns the quorum size after the change. */
  public int quorum() {
    return quorum;
  }

  /** Returns the voters after the change that respond to the leader. */
  public Set<MemberId> answering() {
    return answering;
  }

  /** Returns the voters after the change that do not respond, or have lost their data. */
  public Set<MemberId> silent() {
    return silent;
  }
}
