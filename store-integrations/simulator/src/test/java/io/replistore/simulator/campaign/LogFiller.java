package io.replistore.simulator.campaign;

import io.replistore.api.Bytes;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.simulator.ProcessDownException;
import io.replistore.simulator.SimulatedMember;
import java.time.Duration;

/**
 * Fills the log memory of a leader that cannot commit. The large values are in a branch that is
 * never taken, so they pass through the log and leave the data small.
 */
final class LogFiller {
  private static final Bytes KEY = Bytes.utf8("never-written");
  private static final Bytes VALUE = Bytes.of(new byte[1_000_000]);

  /** The smallest budget has 8 MiB for entries that are not applied yet. */
  private static final int WRITES_MAX = 12;

  /** All writes must be proposed before the leader steps down. */
  private static final Duration TIMEOUT = Duration.ofMillis(15);

  private LogFiller() {}

  /** Writes in the background for as long as writes time out. */
  static void start(SimulatedMember leader) {
    new Thread(() -> fill(leader), "log-filler").start();
  }

  private static void fill(SimulatedMember leader) {
    try {
      int writes = 0;
      while (writes < WRITES_MAX && leader.call(() -> timesOut(leader))) {
        writes++;
      }
    } catch (StoreException | ProcessDownException e) {
      // It accepts no more.
    }
  }

  private static boolean timesOut(SimulatedMember leader) {
    try {
      leader
          .store()
          .txn()
          .when(Compare.version(KEY).isEqualTo(1))
          .then(Op.put(KEY, VALUE))
          .commit(options -> options.timeout(TIMEOUT));
      return false;
    } catch (IndeterminateException e) {
      return true;
    }
  }
}
