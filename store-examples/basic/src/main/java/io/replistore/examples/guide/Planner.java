package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.kv.Op;

/** Writes a plan every second, on the instance that leads. */
class Planner {
  static LeaderWorker start(ReplicatedStore store, String instance) {
    LeaderHandler plan =
        leadership -> {
          Op write = Op.put("/plan", "by " + instance);
          while (store.txn().when(leadership.guard()).then(write).commit().succeeded()) {
            Thread.sleep(1_000); // interrupted when the leadership ends
          }
        };
    return store.coordination().election("planner").worker(plan);
  }
}
