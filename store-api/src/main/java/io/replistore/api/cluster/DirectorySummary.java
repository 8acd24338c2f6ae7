package io.replistore.api.cluster;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import java.util.List;
import java.util.Optional;

/**
 * A summary of the data that survives in the data directory of a member, for disaster recovery.
 * Among the surviving members of a cluster, the one with the highest term is the most up to date;
 * for equal terms, the one with the highest index.
 *
 * @param cluster the name of the cluster
 * @param member the member
 * @param clusterId the cluster ID, a random number chosen at bootstrap, as 16 hexadecimal digits;
 *     empty if the cluster has none
 * @param members the membership, as far as this member knows
 * @param lastTerm the term of the member's last log entry
 * @param lastIndex the index of the member's last log entry
 * @param revision the revision of the member's data after applying that entry
 * @param findings what may be missing, as sentences for the operator: damage in the directory, and
 *     after a recovery the state of each other member
 */
public record DirectorySummary(
    String cluster,
    MemberId member,
    Optional<String> clusterId,
    List<Member> members,
    Term lastTerm,
    long lastIndex,
    Revision revision,
    List<String> findings) {
  /** Stores unmodifiable copies of the lists. */
  public DirectorySummary {
    members = List.copyOf(members);
    findings = List.copyOf(findings);
  }
}
