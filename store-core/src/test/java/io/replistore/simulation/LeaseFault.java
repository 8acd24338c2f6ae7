package io.replistore.simulation;

import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.codec.ScheduleCodec;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.time.Ticker;
import io.replistore.simulation.ChangeList.Change;
import java.time.Duration;
import java.util.List;

/** Faults in a member's lease timing and lease table. */
final class LeaseFault {
  private LeaseFault() {}

  /** A clock that runs twice as fast as the other members' clocks. */
  static Sabotage fastClock() {
    return new Sabotage() {
      @Override
      Ticker leaseTicker(Ticker ticker) {
        return new Ticker() {
          @Override
          public long nanos() {
            return 2 * ticker.nanos();
          }

          @Override
          public Timer schedule(Duration delay, Runnable task) {
            return ticker.schedule(delay.dividedBy(2), task);
          }
        };
      }
    };
  }

  static Sabotage actingAfterItsTerm() {
    return new Sabotage() {
      @Override
      boolean isBoundToTerm() {
        return false;
      }
    };
  }

  /** Leases keep their state from before a snapshot was installed. */
  static Sabotage keptOverSnapshot() {
    return new Sabotage() {
      @Override
      void onRestored(OrderedStorage storage, List<Change> before) {
        ChangeList.commit(storage, before.stream().filter(c -> c.table() == Table.LEASES).toList());
      }
    };
  }

  /** The lessor keeps tracking leases that have ended. */
  static Sabotage ignoringLeaseEnds() {
    return new Sabotage() {
      @Override
      LeaseListener leaseListener(LeaseListener listener) {
        return new LeaseListener() {
          @Override
          public void onGranted(GrantedLease lease, long ttlMillis) {
            listener.onGranted(lease, ttlMillis);
          }

          @Override
          public void onUnscheduled(GrantedLease lease, long ttlMillis) {
            listener.onUnscheduled(lease, ttlMillis);
          }

          @Override
          public void onSchedule(ScheduleCodec.Clock clock) {
            listener.onSchedule(clock);
          }

          @Override
          public void onEnded(LeaseId id) {}

          @Override
          public void onCheckpointed(LeaseId id, long remainingMillis) {
            listener.onCheckpointed(id, remainingMillis);
          }
        };
      }
    };
  }
}
