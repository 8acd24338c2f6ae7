package io.replistore.raft.internal.control.recovery;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.raft.internal.common.peers.PeerState;
import io.replistore.raft.internal.control.recovery.Survey.Finding;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides from a {@link Survey} whether a new cluster may be forced from one member's data. A pure
 * function.
 *
 * @param members the members according to the survivor, which is {@code self}
 * @param isDamaged whether the survivor cannot start, so that it is not part of any majority
 */
record SurvivorCheck(
    MemberId self, List<Member> members, long lastIndex, boolean isDamaged, Survey survey) {
  /** Whether the result depends on members that have not responded. */
  boolean isOpen() {
    return survey.conflict().isEmpty()
        && others()
            .anyMatch(one -> one.voter() && survey.of(one.id()).state().is(PeerState.Kind.SILENT))
        && isMajorityWithout(Finding::isLost)
        && !isMajorityWithout(one -> !one.hasData());
  }

  /**
   * Returns the state of each member, for the operator.
   *
   * @throws MajorityAliveException if a new cluster must not be bootstrapped from this data
   */
  List<String> requireLost() {
    if (survey.conflict().isPresent()) {
      throw new MajorityAliveException(
          Set.of(),
          survey.conflict().get()
              + ": join that cluster with an empty directory, or stop it first");
    }
    List<String> findings = others().map(this::describe).toList();
    Set<MemberId> present =
        others().map(Member::id).filter(id -> survey.of(id).hasData()).collect(Collectors.toSet());
    if (isMajorityWithout(one -> !one.hasData())) {
      throw new MajorityAliveException(
          present,
          "a majority still has the data: start this member unchanged and the cluster will resume; "
              + findings);
    }
    others().map(Member::id).forEach(id -> checkNoMore(id, survey.of(id).state().index()));
    if (isMajorityWithout(Finding::isLost)) {
      throw new MajorityAliveException(
          present,
          "a majority may still have the data: "
              + findings
              + (survey.trigger().isCommand()
                  ? ". Use the cluster's TLS settings and network; if a machine is gone for good, name its member in 'replistore recover --assume-lost'"
                  : ". Start the lost members with empty directories and restart this one, or stop it and run 'replistore recover'"));
    }
    return findings;
  }

  private Stream<Member> others() {
    return members.stream().filter(member -> !member.id().equals(self));
  }

  private String describe(Member member) {
    return (member.voter() ? "voter " : "learner ")
        + member.id()
        + " at "
        + member.address()
        + " "
        + survey.of(member.id()).detail();
  }

  /** Whether the voters that are not {@code excluded}, this one included, are a majority. */
  private boolean isMajorityWithout(Predicate<Finding> excluded) {
    List<MemberId> voters = members.stream().filter(Member::voter).map(Member::id).toList();
    return voters.stream()
            .filter(id -> id.equals(self) ? !isDamaged : !excluded.test(survey.of(id)))
            .count()
        > voters.size() / 2;
  }

  private void checkNoMore(MemberId id, long committed) {
    if (committed > lastIndex) {
      throw new MajorityAliveException(
          Set.of(id),
          "member "
              + id
              + " has more data, up to index "
              + committed
              + " instead of "
              + lastIndex
              + ": stop it and recover from its directory");
    }
  }
}
