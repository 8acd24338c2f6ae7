package io.replistore.raft.internal.io.jraft.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.OptionalLong;

/**
 * The append that a busy follower keeps rejecting. After each rejection, the leader waits for a
 * heartbeat interval, sends an empty probe, and resends its whole pipeline if the probe succeeds.
 * The follower therefore rejects the probe too, for as long as it would reject the entries. Leaders
 * of all releases then only repeat the probe, and resume within a heartbeat interval.
 */
final class RejectedAppend {
  /** A probe also commits entries, which often makes room by the time that the resend arrives. */
  private static final int REJECTIONS_MIN = 2;

  /**
   * A leader skips the probe if it has discarded the preceding entry, and sends a snapshot. An
   * empty log has no such entry, so only an accepted probe can cause that snapshot.
   */
  static final int PROBES_PER_RESEND_TO_EMPTY_LOG = 100;

  @GuardedBy("this")
  private long term;

  @GuardedBy("this")
  private long previousIndex;

  @GuardedBy("this")
  private long bytes;

  @GuardedBy("this")
  private long rejections;

  @GuardedBy("this")
  private long probes;

  synchronized void onRejected(AppendEntriesRequest append) {
    rejections = isAtSamePosition(append) ? rejections + 1 : 1;
    term = append.getTerm();
    previousIndex = append.getPrevLogIndex();
    bytes = append.getData().size();
  }

  synchronized void onAccepted() {
    rejections = 0;
  }

  /** The size of the entries that would follow {@code probe}; empty if the probe must succeed. */
  synchronized OptionalLong onProbe(AppendEntriesRequest probe) {
    if (rejections < REJECTIONS_MIN || !isAtSamePosition(probe)) {
      return OptionalLong.empty();
    }
    probes++;
    return previousIndex == 0 && probes % PROBES_PER_RESEND_TO_EMPTY_LOG == 0
        ? OptionalLong.empty()
        : OptionalLong.of(bytes);
  }

  @GuardedBy("this")
  private boolean isAtSamePosition(AppendEntriesRequest request) {
    return request.getTerm() == term && request.getPrevLogIndex() == previousIndex;
  }
}
