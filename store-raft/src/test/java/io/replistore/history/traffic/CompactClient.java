package io.replistore.history.traffic;

import io.replistore.api.Revision;
import io.replistore.history.Outcome;
import io.replistore.history.Request;
import java.time.Duration;

/**
 * Compacts revisions that are already recorded, and occasionally requests an invalid compaction.
 */
final class CompactClient extends Client {
  private static final Duration PAUSE = Duration.ofMillis(40);
  private static final int FUTURE = 1_000_000;
  private static final int KEPT_MAX = 120;

  CompactClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  void step() {
    pause(PAUSE);
    long last = traffic().compacted().get();
    if (chance(0.1)) {
      compact(Math.max(1, last - random().nextInt(3)));
    } else if (chance(0.05)) {
      compact(traffic().recorder().newestRevision() + FUTURE);
    } else {
      // A short history must be compacted too.
      long logged = traffic().logged();
      long revision = logged - random().nextLong(Math.min(KEPT_MAX, 1 + logged / 4));
      if (revision > last && traffic().compacts()) {
        compact(revision);
      }
    }
  }

  private void compact(long revision) {
    query(new Request.Compact(Revision.of(revision), chance(0.3)))
        .filter(operation -> !(operation.outcome() instanceof Outcome.Rejected))
        .ifPresent(operation -> traffic().compacted().accumulateAndGet(revision, Math::max));
  }
}
