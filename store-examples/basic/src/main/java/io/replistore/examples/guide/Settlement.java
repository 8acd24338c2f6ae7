package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;

/** Settles each day at 02:00, on one instance. */
class Settlement {
  static ScheduledJob start(ReplicatedStore store) {
    Coordination recipes = store.coordination();
    return recipes.schedule(
        "settle",
        Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC),
        run -> {
          String key = "/settled/" + run.dueTime();
          store.txn().when(run.guard(), Compare.notExists(key)).then(Op.put(key, "done")).commit();
        },
        o -> o.catchUp(Duration.ofHours(6)).runTimeout(Duration.ofHours(1)));
  }
}
