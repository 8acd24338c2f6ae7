package io.replistore.simulator.campaign.recipes;

import io.replistore.simulator.campaign.check.DeliveryLedger;
import java.time.Duration;

/** An item of {@link WorkerCampaignTest}, and what its handlers have done with it. */
final class WorkItem {
  /** What the handler does with an item while its dependency works. */
  enum Kind {
    GOOD,
    SLOW,
    FAILS_ONCE,
    RELEASES_ONCE,
    BAD,
    /** Fails with the exception of an outage. */
    UNREACHABLE,
    /** Returns normally when it is interrupted. */
    TIMES_OUT,
    IGNORES_INTERRUPTS;

    boolean canSucceed() {
      return compareTo(BAD) < 0;
    }
  }

  final Kind kind;
  final String name;
  final DeliveryLedger ledger;
  int calls;
  boolean isRunning;
  boolean hasSucceeded;
  boolean hasCrashed;

  /** Whether its worker has had every chance to complete it. */
  boolean mustBeCompleted;

  /** The earliest and the latest end of its backoff. */
  Duration notBefore = Duration.ZERO;

  Duration due;

  /** When its last call ended, and whether any of them may have been forgiven. */
  Duration failed = Duration.ZERO;

  boolean mayBeForgiven;
  Duration idleWait = Duration.ZERO;

  WorkItem(WorkerWorld world, Kind kind) {
    this.kind = kind;
    due = world.simulation.elapsed();
    name = kind + "-" + world.items.size();
    ledger = new DeliveryLedger(world.simulation, name, world.limit);
  }
}
