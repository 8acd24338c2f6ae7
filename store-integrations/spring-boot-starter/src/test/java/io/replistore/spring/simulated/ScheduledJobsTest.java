package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.spring.LeaderElections;
import io.replistore.spring.OnLeader;
import io.replistore.spring.ScheduledRun;
import io.replistore.spring.internal.jobs.Jobs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** The life of scheduled jobs, in simulated time, on application contexts that share one store. */
@NeedsProcesses
@Simulated(seeds = 1)
class ScheduledJobsTest extends ScheduledJobsFixture {
  /** The guide quotes this job. */
  static class Billing {
    @Autowired ReplicatedStore store;
    @Autowired LeaderElections elections;

    @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
    @OnLeader(value = "billing", catchUp = "6h", runTimeout = "1h")
    void settle() {
      String key = "/settled/" + ScheduledRun.dueTime().orElseGet(Instant::now);
      store
          .txn()
          .when(elections.guard("billing"), Compare.notExists(key))
          .then(Op.put(key, "done"))
          .commit();
    }
  }

  @Simulated(seeds = 1, minutesMax = 5_000)
  void guideJob_isDownForThreeNights_catchesUpOnTheLast() {
    var first = start("a", Billing.class);
    Instant third = Instant.parse((String) status(first).get("nextRun")).plus(Duration.ofDays(2));
    first.close();
    List<KeyValue> backup = part.kv().range(KeyRange.prefix("/coordination/job")).keyValues();
    store.close();
    simulation.sleep(Duration.between(Instant.now(), third).plusHours(5));
    open();
    backup.forEach(key -> part.kv().put(key.key(), key.value()));

    var second = start("a", Billing.class);

    assertThat(part.kv().get("/settled/" + third).exists()).isTrue();
    assertThat(ranFailedSkippedMissed(second)).containsExactly(1, 0, 0, 2);
  }

  @Test
  void interval_deploymentsAreMoreFrequent_runsOncePerInterval() {
    var running = start("0", Partitioned.class, "delay=50s");
    for (int i = 1; i <= 6; i++) {
      var next = start("" + i, Partitioned.class, "delay=50s");
      running.close();
      running = next;
      sleep(18);
    }
    assertThat(calls).hasSize(3 * 4);

    running.close();
    start("sole", Partitioned.class, "delay=50s");
    assertThat(calls).hasSize(4 * 4);
  }

  @Test
  void cron_instanceJoinsDuringTheRun_eachPartitionRunsOnce() {
    work = call -> sleep(10);
    start("a", Partitioned.class, MINUTELY);
    sleep(50);
    start("b", Partitioned.class, MINUTELY);
    sleep(45);

    assertThat(calls).extracting(Call::partition).containsExactlyInAnyOrder(0, 1, 2, 3);
    assertThat(instances()).containsOnly("a", "b");
  }

  @Test
  void cron_threadPerRun_overlapsOnlyIfARunOutlastsItsPeriod() {
    start("a", Leading.class, MINUTELY).close();
    sleep(180);
    work = call -> sleep(10);

    start("b", Leading.class, MINUTELY, "threads=virtual");
    assertThat(calls).hasSize(1);
    sleep(30);
    assertThat(calls).hasSize(3).doesNotHaveDuplicates();

    work = call -> untilInterrupted();
    sleep(120);
    assertThat(calls).hasSize(5);
  }

  @Test
  void otherInstance_showsTheLeadersRunAndNoSuccessOfItsOwn() {
    var leader = start("a", Leading.class, MINUTELY);
    var other = start("b", Leading.class, MINUTELY);
    sleep(60);
    work =
        call -> {
          throw new IllegalStateException("no database");
        };
    sleep(60);

    assertThat(status(other))
        .isEqualTo(status(leader))
        .containsEntry("nextRun", calls.get(1).due().plusSeconds(60).toString())
        .extractingByKey("lastRun", MAP)
        .containsEntry("outcome", "FAILED")
        .containsKeys("due", "instance", "start", "end");
    assertThat(meters(other).get("replistore.job.success.age").timeGauge().value(TimeUnit.SECONDS))
        .isBetween(70.0, 90.0);
    assertThat(ranFailedSkippedMissed(leader)).containsExactly(1, 1, 0, 0);
    assertThat(ranFailedSkippedMissed(other)).containsExactly(0, 0, 2, 0);
    assertThat(other.getBean(ScheduledTaskHolder.class).getScheduledTasks())
        .extracting(task -> task.getTask().getLastExecutionOutcome().status().name())
        .containsExactly("NONE");
  }

  private ApplicationContext interruptTheFirstRun(String catchUp) {
    work =
        call -> {
          if (calls.size() == 1) {
            untilInterrupted();
          }
        };
    var context = start("a", Leading.class, MINUTELY, "catch-up=" + catchUp);
    sleep(55);
    part.kv().delete(KeyRange.prefix("/coordination/election/"));
    sleep(20);
    return context;
  }

  @Test
  void interruptedRun_withCatchUp_isRepeatedWithItsDueTime() {
    assertThat(ranFailedSkippedMissed(interruptTheFirstRun("1m"))).containsExactly(1, 1, 0, 0);
    assertThat(calls).containsExactly(calls.get(0), calls.get(0));
  }

  @Test
  void interruptedRun_withoutCatchUp_isCountedAsMissed() {
    ApplicationContext context = interruptTheFirstRun("");

    assertThat(ranFailedSkippedMissed(context)).containsExactly(0, 1, 0, 1);
    assertThat(status(context))
        .extractingByKey("lastRun", MAP)
        .containsEntry("outcome", "INTERRUPTED");
  }

  @Test
  void runMeetsAnOutage_isRetriedUntilCatchUpEnds() {
    work =
        call -> {
          throw new IllegalStateException(new UnavailableException("no leader"));
        };
    var context = start("a", Leading.class, MINUTELY, "catch-up=13s");
    sleep(90);

    assertThat(ranFailedSkippedMissed(context)).containsExactly(0, 3, 0, 1);
  }

  @Test
  void rollbackAndUpgrade_repeatsNoTickOfTheOwnerWithoutRecords() {
    start("a", Leading.class, MINUTELY, "catch-up=1h").close();
    part.kv().put("/coordination/election/e/1", "old");
    var upgraded = start("b", Leading.class, MINUTELY, "catch-up=1h");
    sleep(60);

    part.kv().delete("/coordination/election/e/1");
    sleep(60);

    assertThat(ranFailedSkippedMissed(upgraded)).containsExactly(1, 0, 1, 0);
  }

  @Test
  void frequentJob_writesAtCheckpoints() {
    start("a", Leading.class, "delay=10ms");
    long before = store.status().revision().value();
    sleep(25);

    assertThat(calls).hasSizeGreaterThan(1_000);
    assertThat(store.status().revision().value() - before).isEqualTo(2);
  }

  @Test
  void errorHandlerThrows_endsTheJobAndReportsIt() {
    for (String schedule : List.of("cron=*/10 * * * * *", "delay=10s")) {
      failIf(call -> false);
      try (var context = start("a", Leading.class, schedule)) {
        calls.clear();
        failIf(call -> true);
        context
            .getBean(ThreadPoolTaskScheduler.class)
            .setErrorHandler(failure -> {
              if (calls.size() == 3) {
                throw new IllegalStateException("giving up", failure);
              }
            });

        sleep(60);

        assertThat(calls).hasSize(3);
        assertThat(context.getBean(Jobs.class).problems())
            .singleElement()
            .asString()
            .contains("has ended");
      }
    }
  }

  @Test
  void closing_leadsUntilTheWebServerHasDrained_andLosesNoTick() {
    readsDueTime = false;
    var first = start("a", Leading.class, "cron=*/5 * * * * *");
    LeaderElections elections = first.getBean(LeaderElections.class);
    List<Boolean> whileDraining = new ArrayList<>();
    first
        .getBeanFactory()
        .registerSingleton(
            "server",
            new SmartLifecycle() {
              @Override
              public void start() {}

              @Override
              public void stop() {
                sleep(12);
                ScheduledJobsTest.this.start("b", Leading.class, "cron=*/5 * * * * *");
                sleep(6);
                whileDraining.add(part.txn().when(elections.guard("e")).commit().succeeded());
              }

              @Override
              public boolean isRunning() {
                return true;
              }

              @Override
              public int getPhase() {
                return DEFAULT_PHASE - 1024;
              }
            });

    first.close();

    sleep(1);
    assertThat(whileDraining).containsExactly(true);
    assertThat(instances()).containsExactly("b", "b", "b", "b");
  }

  @Test
  void broken_runsOnlyWhileNoOtherInstanceCan() {
    var broken = start("a", Partitioned.class, "delay=1s");
    AvailabilityChangeEvent.publish(broken, LivenessState.BROKEN);
    assertThat(owner()).isEqualTo("a");

    var healthy = start("b", Partitioned.class, "delay=1s");
    assertThat(owner()).isEqualTo("b");
    healthy.close();
    assertThat(owner()).isEqualTo("a");

    start("c", Partitioned.class, "delay=1s");
    assertThat(owner()).isEqualTo("c");
    AvailabilityChangeEvent.publish(broken, LivenessState.CORRECT);
    assertThat(owner()).isEqualTo("a,c");
  }

  @Test
  void broken_interruptsALongRunOnlyIfItLasts() {
    work =
        call -> {
          if (call.instance().equals("a")) {
            untilInterrupted();
          }
        };
    var leader = start("a", Leading.class, "delay=1s");
    start("b", Leading.class, "delay=1s");

    AvailabilityChangeEvent.publish(leader, LivenessState.BROKEN);
    sleep(5);
    AvailabilityChangeEvent.publish(leader, LivenessState.CORRECT);
    sleep(60);
    assertThat(instances()).containsExactly("a");

    AvailabilityChangeEvent.publish(leader, LivenessState.BROKEN);
    sleep(30);
    assertThat(owner()).isEqualTo("b");
  }

  @Test
  void runTimeout_nextRunIsDueAtOnce_startsOnTheOtherInstance() {
    work = call -> untilInterrupted();
    start("a", Leading.class, "delay=1ns", "timeout=20s");
    start("b", Leading.class, "delay=1ns", "timeout=20s");
    sleep(25);

    assertThat(instances()).containsExactly("a", "b");
  }

  static class BesideALongRun extends Leading {
    @Scheduled(fixedRateString = "1d")
    @OnLeader("e")
    void longRun() {
      untilInterrupted();
    }
  }

  @Test
  void runTimeout_anotherJobOfTheElectionRunsForLong_doesNotStallTheSchedule() {
    work =
        call -> {
          if (calls.size() == 1) {
            untilInterrupted();
          }
        };
    start("a", BesideALongRun.class, "delay=1s", "timeout=10s", "threads=virtual");
    start("b", BesideALongRun.class, "delay=1s", "timeout=10s", "threads=virtual");
    sleep(70);

    assertThat(owner()).isEqualTo("a");
  }

  @Test
  void async_executorDiscardsRuns_laterOnesKeepTheirDueTimes() {
    work = call -> sleep(150);
    start("a", Asynchronous.class, MINUTELY);
    sleep(240);

    assertThat(calls).hasSize(2);
    assertThat(calls.get(1).due()).isEqualTo(calls.get(0).due().plusSeconds(180));
  }

  @Test
  void overlappingRuns_reachAPartitionOutOfOrder_handOverRepeatsNone() {
    work = call -> sleep(calls.size() == 1 ? 130 : 0);
    var first = start("a", Partitioned.class, MINUTELY, "threads=virtual");
    sleep(190);
    first.close();
    start("b", Partitioned.class, MINUTELY);

    assertThat(calls).hasSize(3 * 4).doesNotHaveDuplicates();
  }

  @Test
  void schedulerIsShutDown_isReported() {
    var context = start("a", Leading.class, "delay=1s");
    context.getBean(ThreadPoolTaskScheduler.class).initiateShutdown();
    sleep(70);

    assertThat(context.getBean(Jobs.class).problems())
        .containsExactly("ScheduledJobsFixture.Leading.run is rejected by its scheduler");
  }

  @Test
  void runTimeout_runIgnoresItsInterrupt_handsOverWithoutRepeatingIt() {
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    work =
        call -> {
          if (calls.size() == 1) {
            mayReturn.join();
          }
        };
    var hung = start("a", Leading.class, MINUTELY, "timeout=5s", "catch-up=1h");
    var other = start("b", Leading.class, MINUTELY, "timeout=5s", "catch-up=1h");
    sleep(70);
    assertThat(status(other)).extractingByKey("lastRun", MAP).containsEntry("outcome", "TIMED_OUT");
    assertThat(hung.getBean(Jobs.class).problems()).hasSize(1);
    sleep(60);
    assertThat(instances()).containsExactly("a", "b");

    mayReturn.complete(null);
    other.close();
    sleep(60);

    assertThat(instances()).containsExactly("a", "b", "a");
    assertThat(hung.getBean(Jobs.class).problems()).isEmpty();
  }
}
