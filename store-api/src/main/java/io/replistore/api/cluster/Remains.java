package io.replistore.api.cluster;

import io.replistore.api.Revision;
import io.replistore.api.Term;
import java.util.List;
import java.util.Optional;

/**
 * The former {@link DirectorySummary}, with the same components in the same order.
 *
 * @deprecated use {@link DirectorySummary}
 */
@Deprecated(since = "0.4.0")
public record Remains(
    String cluster,
    MemberId member,
    Optional<String> founding,
    List<Member> members,
    Term lastTerm,
    long lastIndex,
    Revision revision,
    List<String> findings) {
  /** Stores unmodifiable copies of the lists. */
  public Remains {
    members = List.copyOf(members);
    findings = List.copyOf(findings);
  }

  /** Creates a summary without findings. */
  public Remains(
      String cluster,
      MemberId member,
      Optional<String> founding,
      List<Member> members,
      Term lastTerm,
      long lastIndex,
      Revision revision) {
    this(cluster, member, founding, members, lastTerm, lastIndex, revision, List.of());
  }
}
