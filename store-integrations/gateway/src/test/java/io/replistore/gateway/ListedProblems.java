package io.replistore.gateway;

import io.replistore.api.admin.Admin;
import io.replistore.api.admin.Problem;
import io.replistore.api.internal.ProblemCheck;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Implements {@link Admin#problems} for a stub, from the lists that it returns. */
public final class ListedProblems {
  private ListedProblems() {}

  public static List<Problem> of(Admin admin) {
    ProblemCheck check = new ProblemCheck(Instant.now(), _ -> Optional.empty());
    check.recipes(
        new ProblemCheck.Lists(
            admin::jobs,
            admin::partitionGroups,
            admin::configurations,
            admin::queues,
            admin::locks),
        new ProblemCheck.Facts() {},
        "");
    return check.problems();
  }
}
