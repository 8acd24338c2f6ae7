package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.Problem.Kind;
import io.replistore.api.admin.Problem.Severity;
import io.replistore.api.cluster.StoreStatus;
import java.util.List;

/** Warns of a store that would be close to its quota even after a compaction. */
final class QuotaProblems {
  private static final int PERCENT_MAX = 80;

  private QuotaProblems() {}

  static List<Problem> of(ReplicatedStore store) {
    StoreStatus status = store.status();
    long bytes = status.liveBytes() - store.monitoring().reclaimableBytes();
    long percent = status.quotaBytes() > 0 ? 100 * bytes / status.quotaBytes() : 0;
    if (percent < PERCENT_MAX) {
      return List.of();
    }
    String text = "the store uses " + percent + " % of its quota";
    return List.of(new Problem(Kind.QUOTA_FILLING, Severity.WARNING, "", "", "", text));
  }
}
