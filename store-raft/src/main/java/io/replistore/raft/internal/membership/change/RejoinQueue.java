package io.replistore.raft.internal.membership.change;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Takes turns among the members to readmit, so that one that keeps failing does not block the rest.
 */
final class RejoinQueue {
  /** The members whose last attempt failed, which may continue for a long time or forever. */
  private final Set<MemberId> failed = ConcurrentHashMap.newKeySet();

  /** Members that still count as voters although they have lost their data come first. */
  Optional<MemberChange> next(List<MemberChange> due) {
    return due.stream()
        .min(
            Comparator.comparing((MemberChange change) -> failed.contains(change.member()))
                .thenComparing(change -> !(change instanceof MemberChange.Renew)));
  }

  void succeeded() {
    failed.clear();
  }

  void failed(MemberId member) {
    if (failed.contains(member)) {
      failed.clear(); // All others have had their turn, and the next round begins.
    }
    failed.add(member);
  }
}
