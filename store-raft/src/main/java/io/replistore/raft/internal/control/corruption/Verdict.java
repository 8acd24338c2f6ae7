package io.replistore.raft.internal.control.corruption;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.wire.CheckCodec.Result;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the hashes of one round mean. Only witnesses count towards a majority; see {@link Standing}.
 *
 * @param members the members that differ; empty if none does
 */
record Verdict(Kind kind, Set<MemberId> members) {
  enum Kind {
    /** A majority agrees, and no member differs. */
    CONSISTENT,
    /** No member differs, but too few witnesses took part. */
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
    Set<MemberId> majority = majority(groups.values(), result);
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

  /** Whether a majority has agreed, so that members may act on the round. */
  boolean isConclusive() {
    return kind == Kind.CONSISTENT || kind == Kind.MINORITY_DIFFERS;
  }

  /**
   * Counts every member as a witness if none differs and all of {@code required} took part. No
   * better data exists then. Otherwise a cluster that has grown from one member, or has replaced
   * most of its voters, would never have a majority of witnesses.
   */
  static Result acceptIfUnanimous(Result result, Collection<MemberId> required) {
    Set<MemberId> delivered = result.hashes().keySet();
    boolean isUnanimous = groups(result).size() == 1 && delivered.containsAll(required);
    return isUnanimous ? result.withWitnesses(Set.copyOf(delivered)) : result;
  }

  private static Set<MemberId> majority(Collection<Set<MemberId>> groups, Result result) {
    return groups.stream().filter(group -> isMajority(group, result)).findAny().orElse(Set.of());
  }

  /** A sole voter needs a learner that agrees: otherwise its learners may hold the correct data. */
  private static boolean isMajority(Set<MemberId> group, Result result) {
    List<MemberId> witnesses = group.stream().filter(result.witnesses()::contains).toList();
    Set<MemberId> voters = result.voters();
    return witnesses.size() > 1
        && witnesses.stream().filter(voters::contains).count() > voters.size() / 2;
  }
}
