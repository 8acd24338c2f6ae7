package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.kv.Op;
import java.time.Duration;

/** The partitioned job of the guide to scheduled jobs. */
public final class JobsGuide {
  private JobsGuide() {}

  /** Drains each of 64 partitions every minute. */
  public static ScheduledJob scheduleDrain(ReplicatedStore store) {
    JobHandler drain =
        run -> {
          Op checkpoint = Op.put("/drained/" + run.partition(), "yes");
          store.txn().when(run.guard()).then(checkpoint).commit();
        };
    Schedule everyMinute = Schedule.every(Duration.ofMinutes(1));
    return store.coordination().schedule("outbox", everyMinute, drain, o -> o.partitions(64));
  }
}
