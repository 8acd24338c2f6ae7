package io.replistore.examples.guide;

import static java.time.ZoneOffset.UTC;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import java.time.Duration;
import java.time.LocalTime;

/** The snippets of the guides to scheduled jobs and leader election. */
public final class JobsGuide {
  private JobsGuide() {}

  /** Settles the day at 02:00, on one of the instances that call this. */
  public static ScheduledJob scheduleSettlement(ReplicatedStore store, SessionRecipes recipes) {
    return recipes.schedule(
        "settle",
        Schedule.daily(LocalTime.of(2, 0), UTC),
        run -> {
          String key = "/settled/" + run.dueTime();
          store.txn().when(run.guard(), Compare.notExists(key)).then(Op.put(key, "done")).commit();
        },
        o -> o.catchUp(Duration.ofHours(6)).runTimeout(Duration.ofHours(1)));
  }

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

  /** Writes a plan every second while this instance leads. */
  public static LeaderWorker plan(ReplicatedStore store) {
    LeaderHandler planner =
        leadership -> {
          while (true) {
            store.txn().when(leadership.guard()).then(Op.put("/plan", "latest")).commit();
            Thread.sleep(1_000); // interrupted when the leadership ends
          }
        };
    return store.coordination().election("planner").worker(planner);
  }
}
