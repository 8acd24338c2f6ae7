package io.replistore.raft.internal.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.wire.CheckCodec.Result;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What the hashes of one round mean.
 *
 * @param members the members that differ; empty if none does
 */
record Verdict(Kind kind, Set<MemberId> members) {
  enum Kind {
    /** A majority agrees, and no member differs. */
    CONSISTENT,
    /** No member differs, but too few took part. */
    INCONCLUSIVE,
    /** A difference was seen for the first time. Another round must confirm it. */
    UNCONFIRMED,
    /** A majority agrees, and the members have differed twice. */
    MINORITY_DIFFERS,
    /** Members have differed twice, and no majority agrees. */
    DISPUTED
  }

  static Verdict of(Result result) {
    Map<Long, Set<MemberId>> groups = groups(result);
    Set<MemberId> suspects = result.round().suspects();
    Set<MemberId> differing = new HashSet<>(result.hashes().keySet());
    Set<MemberId> majority = majority(groups.values(), result.voters());
    differing.removeAll(majority);
    if (groups.size() <= 1) {
      return new Verdict(majority.isEmpty() ? Kind.INCONCLUSIVE : Kind.CONSISTENT, Set.of());
    }
    if (majority.isEmpty()) {
      return new Verdict(suspects.isEmpty() ? Kind.UNCONFIRMED : Kind.DISPUTED, differing);
    }
    boolean isConfirmed = suspects.containsAll(differing);
    return new Verdict(isConfirmed ? Kind.MINORITY_DIFFERS : Kind.UNCONFIRMED, differing);
  }

  /** The members by their hash. */
  static Map<Long, Set<MemberId>> groups(Result result) {
    Map<Long, Set<MemberId>> groups = new HashMap<>();
    result
        .hashes()
        .forEach((id, hash) -> groups.computeIfAbsent(hash, key -> new HashSet<>()).add(id));
    return groups;
  }

  /** A sole voter needs a learner that agrees: otherwise its learners may hold the correct data. */
  private static Set<MemberId> majority(Collection<Set<MemberId>> groups, Set<MemberId> voters) {
    return groups.stream()
        .filter(group -> group.size() > 1)
        .filter(group -> group.stream().filter(voters::contains).count() > voters.size() / 2)
        .findAny()
        .orElse(Set.of());
  }
}
