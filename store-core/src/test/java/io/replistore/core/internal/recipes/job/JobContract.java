package io.replistore.core.internal.recipes.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.internal.recipes.RecipeContract;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The guarantees of scheduled jobs and of leader workers, on any store. */
public abstract class JobContract extends RecipeContract {
  private static final Schedule OFTEN = Schedule.every(Duration.ofMillis(20));

  private final List<String> calls = new CopyOnWriteArrayList<>();

  private void until(BooleanSupplier condition) {
    eventually(() -> {
      letPass(Duration.ofMillis(50));
      return condition.getAsBoolean();
    });
  }

  private JobHandler writing(String instance) {
    return run -> calls.add(instance + run.partition() + (canWrite(run) ? "" : " fenced"));
  }

  @Test
  void schedule_ownerCloses_theOtherInstanceContinues() {
    ScheduledJob a = recipes().schedule("j", OFTEN, writing("a"));
    until(() -> calls.contains("a0"));
    assertThatThrownBy(() -> recipes().schedule("j", OFTEN, writing("b"), o -> o.partitions(2)))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContainingAll("an open job", "another name", ": j");
    try (Session other = recipes().openSession();
        ScheduledJob b = other.schedule("j", OFTEN, writing("b"))) {
      awaitQueue("election/job:j", 2);
      assertThat(calls).containsOnly("a0");

      a.close();

      until(() -> calls.contains("b0"));
      assertThat(calls).containsOnly("a0", "b0").isSorted();
    }
    awaitQueue("election/job:j", 0);
    assertThat(recipes().admin().jobs(o -> o).items())
        .singleElement()
        .satisfies(job -> assertThat(job.name()).isEqualTo("j"))
        .satisfies(job -> assertThat(job.lastSuccess()).isPresent());
  }

  @Test
  void schedule_partitions_areSharedByTheInstances() {
    try (Session other = recipes().openSession();
        ScheduledJob a = recipes().schedule("j", OFTEN, writing("a"), o -> o.partitions(2));
        ScheduledJob b = other.schedule("j", OFTEN, writing("b"), o -> o.partitions(2))) {
      until(() -> calls.containsAll(List.of("a0", "b1")) || calls.containsAll(List.of("a1", "b0")));
    }
    assertThat(calls).noneMatch(call -> call.endsWith("fenced"));
    awaitQueue("partitions/job:j", 0);
  }

  @Test
  void schedule_keepsFailingOnOneInstance_movesToAnother() {
    JobHandler failing =
        run -> {
          throw new IOException("no space left on device");
        };
    try (ScheduledJob a = recipes().schedule("j", OFTEN, failing)) {
      until(() -> store().status().alarms().contains(Alarm.RECIPE_BLOCKED));
      assertThat(store().cluster().localHealth().reason()).contains("no space left on device");

      try (Session other = recipes().openSession();
          ScheduledJob b = other.schedule("j", OFTEN, writing("b"))) {
        until(() -> calls.contains("b0"));
      }
    }
    until(() -> !store().cluster().localHealth().reason().contains("no space left on device"));
  }

  /** Works until it is interrupted, and then writes once more. */
  private LeaderHandler leading(String instance) {
    return leadership -> {
      calls.add(instance + " starts");
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        calls.add(instance + (canWrite(leadership) ? " stops" : " is fenced"));
      }
    };
  }

  @Test
  void worker_closed_handsOverWhenItsHandlerHasReturned() {
    LeaderWorker a = recipes().election("e").worker(leading("a"));
    eventually(() -> calls.size() == 1);
    try (LeaderWorker b = recipes().election("e").worker(leading("b"))) {
      awaitQueue("election/e", 2);

      a.close();

      eventually(() -> calls.size() == 3);
    }
    assertThat(calls).containsExactly("a starts", "a stops", "b starts", "b stops");
    awaitQueue("election/e", 0);
  }

  @Test
  void worker_deposed_isInterruptedAndCampaignsAgain() {
    try (LeaderWorker a = recipes().election("e").worker(leading("a"))) {
      eventually(() -> calls.size() == 1);

      store().kv().delete(queue("election/e").get(0).key());

      eventually(() -> calls.size() == 3);
      assertThat(calls).containsExactly("a starts", "a is fenced", "a starts");
    }
  }

  @Test
  void worker_throws_theNextCandidateLeads() {
    CountDownLatch mayFail = new CountDownLatch(1);
    LeaderHandler failing =
        leadership -> {
          mayFail.await();
          throw new IOException("the broker is not reachable");
        };
    try (LeaderWorker a = recipes().election("e").worker(failing)) {
      awaitQueue("election/e", 1);
      try (LeaderWorker b = recipes().election("e").worker(leading("b"))) {
        awaitQueue("election/e", 2);

        mayFail.countDown();

        eventually(() -> calls.contains("b starts"));
      }
    }
  }
}
