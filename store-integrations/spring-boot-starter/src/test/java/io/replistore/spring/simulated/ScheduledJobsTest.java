package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.recipes.Proxies;
import io.replistore.core.recipes.job.JobRecord;
import io.replistore.core.recipes.job.ownership.JobRegistry;
import io.replistore.micrometer.internal.JobMeters;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.spring.LeaderElections;
import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import io.replistore.spring.ReplistoreAutoConfiguration;
import io.replistore.spring.ScheduledRun;
import io.replistore.spring.internal.actuator.AnnotatedJobs;
import io.replistore.spring.internal.jobs.JobLifecycle;
import io.replistore.spring.internal.jobs.Jobs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** The life of scheduled jobs, in simulated time, on application contexts that share one store. */
@NeedsProcesses
@Simulated(seeds = 1)
class ScheduledJobsTest {
  private static final String MINUTELY = "cron=0 * * * * *";

  record Call(String instance, int partition, Instant due) {}

  private final List<Call> calls = new CopyOnWriteArrayList<>();
  private volatile Consumer<Call> work = call -> {};
  private volatile boolean readsDueTime = true;
  private Simulation simulation;
  private ReplicatedStore store;

  /** What the applications get, because they cannot close a namespace. */
  private ReplicatedStore part;

  @EnableScheduling
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class Application {}

  static class Leading {
    @Autowired IntConsumer body;

    @Scheduled(cron = "${cron:}", fixedDelayString = "${delay:}")
    @OnLeader(value = "e", catchUp = "${catch-up:}", runTimeout = "${timeout:}")
    void run() {
      body.accept(0);
    }
  }

  static class Partitioned {
    @Autowired IntConsumer body;

    @Scheduled(cron = "${cron:}", fixedDelayString = "${delay:}")
    @OnPartitions(name = "g", count = 4)
    void run(HeldPartition partition) {
      body.accept(partition.number());
    }
  }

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

  /** Each test begins 10 s after a full minute. */
  @BeforeEach
  void open() {
    simulation = Simulation.current();
    sleep(70 - Instant.now().getEpochSecond() % 60);
    store = InMemoryStore.create(o -> o.limits(o.limits().toBuilder().quotaBytes(200_000).build()));
    part = store.namespace("/app/");
  }

  private AnnotationConfigApplicationContext start(
      String name, Class<?> job, String... properties) {
    var context = new AnnotationConfigApplicationContext();
    TestPropertyValues.of(properties).applyTo(context);
    context.registerBean(ReplicatedStore.class, () -> part);
    if (List.of(properties).contains("threads=virtual")) {
      context.registerBean(SimpleAsyncTaskScheduler.class);
    } else {
      context.registerBean(ThreadPoolTaskScheduler.class);
    }
    context.registerBean(
        IntConsumer.class,
        () ->
            partition -> {
              Call call =
                  new Call(
                      name,
                      partition,
                      readsDueTime ? ScheduledRun.dueTime().orElseThrow() : Instant.now());
              calls.add(call);
              work.accept(call);
            });
    context.register(job, Application.class);
    if (List.of(properties).contains("start=fails")) {
      context.register(FailingToStart.class);
    }
    context.refresh();
    sleep(2);
    return context;
  }

  private void sleep(long seconds) {
    simulation.sleep(Duration.ofSeconds(seconds));
  }

  private static void untilInterrupted() {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
  }

  private List<String> instances() {
    return calls.stream().map(Call::instance).toList();
  }

  /** The instance that has made the calls of the next seconds. */
  private String owner() {
    sleep(5);
    calls.clear();
    sleep(5);
    return String.join(",", new TreeSet<>(instances()));
  }

  private static Map<String, Object> status(ApplicationContext context) {
    return context.getBean(Jobs.class).statuses().get(0).describe();
  }

  private static MeterRegistry meters(ApplicationContext context) {
    MeterRegistry meters = new SimpleMeterRegistry();
    JobRegistry groups = context.getBean(JobLifecycle.class).registry();
    new JobMeters(new AnnotatedJobs(context.getBean(Jobs.class), groups), Tags.empty())
        .bindTo(meters);
    return meters;
  }

  private static List<Integer> ranFailedSkippedMissed(ApplicationContext context) {
    return Stream.of("ran", "failed", "skipped", "missed")
        .map(
            outcome ->
                (int)
                    meters(context)
                        .get("replistore.job.runs")
                        .tag("outcome", outcome)
                        .functionCounter()
                        .count())
        .toList();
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
  void fullStore_runsAndRecordsEachTickOnce() {
    var first = start("a", Leading.class, MINUTELY, "catch-up=1h");
    var second = start("b", Leading.class, MINUTELY, "catch-up=1h");
    assertThatThrownBy(
            () ->
                IntStream.range(0, 1_000)
                    .forEach(i -> store.kv().put("fill" + i, "x".repeat(1_000))))
        .isInstanceOf(NoSpaceException.class);
    fillCompletely();
    sleep(60);
    assertThat(instances()).containsExactly("a");
    first.close();
    fillCompletely();
    sleep(60);

    assertThat(instances()).containsExactly("a", "b");
    assertThat(summary().lastRun().orElseThrow().outcome()).isEqualTo(JobSummary.Outcome.SUCCEEDED);
    assertThat(summary().nextRun().orElseThrow()).isAfter(Instant.now());
    assertThat(second.getBean(Jobs.class).problems()).isEmpty();
  }

  @Test
  void fullStore_withoutAReserve_catchUpRepeatsNoTick() {
    part = withDecoratedRecipes(part);
    var first = start("a", Leading.class, MINUTELY, "catch-up=1h");
    start("b", Leading.class, MINUTELY, "catch-up=1h");
    sleep(60);
    store.kv().put("fill", "x".repeat(190_000));
    fillCompletely();
    sleep(60);
    first.close();
    fillCompletely();
    sleep(60);

    assertThat(instances()).containsExactly("a", "a", "b");
  }

  @Test
  void fullStore_withoutAReserve_afterAHandOver_repeatsNoTick() {
    part = withDecoratedRecipes(part);
    failIf(call -> calls.size() == 1);
    var first = start("a", Leading.class, MINUTELY);
    sleep(60);
    var second = start("b", Leading.class, MINUTELY);
    start("c", Leading.class, MINUTELY);
    Bytes record = part.kv().stream(KeyRange.prefix("/coordination/job/")).toList().get(0).key();
    first.close();
    sleep(1);
    // As if the store had already been full when b took over.
    JobRecord adopted = JobRecord.decode(part.kv().get(record).value()).orElseThrow();
    Instant then = adopted.updated();
    part.kv().put(record, adopted.adopted(1, 1, then).released(then).encode());
    store.kv().put("fill", "x".repeat(190_000));
    fillCompletely();
    sleep(60);
    second.close();
    fillCompletely();
    sleep(59);

    assertThat(instances()).containsExactly("a", "b", "c");
  }

  @Test
  void fullStore_withoutAReserve_keepsOpenFailuresAndReportsItUntilThereIsSpace() {
    part = withDecoratedRecipes(part);
    failIf(call -> calls.size() == 1);
    var first = start("a", Leading.class, MINUTELY);
    var second = start("b", Leading.class, MINUTELY);
    sleep(60);
    Instant failed = summary().lastFailure().orElseThrow().due();
    store.kv().put("fill", "x".repeat(190_000));
    fillCompletely();
    sleep(60);
    first.close();
    fillCompletely();
    sleep(60);

    assertThat(instances()).containsExactly("a", "a", "b");
    assertThat(summary().failures()).extracting(JobSummary.FailedRuns::first).contains(failed);
    assertThat(second.getBean(Jobs.class).problems())
        .singleElement()
        .asString()
        .contains("cannot record");
    store.kv().compact(store.kv().delete(KeyRange.prefix("fill")).revision());
    sleep(20);
    assertThat(second.getBean(Jobs.class).problems()).isEmpty();
  }

  private static ReplicatedStore withDecoratedRecipes(ReplicatedStore real) {
    Coordination recipes = real.coordination();
    Coordination decorated =
        Proxies.of(Coordination.class, recipes, (call, args) -> Proxies.call(recipes, call, args));
    return Proxies.of(
        ReplicatedStore.class,
        real,
        (call, args) ->
            call.getName().equals("coordination") ? decorated : Proxies.call(real, call, args));
  }

  private void fillCompletely() {
    assertThatThrownBy(
            () ->
                IntStream.range(0, 1_000)
                    .forEach(i -> store.kv().put("fill" + UUID.randomUUID(), "")))
        .isInstanceOf(NoSpaceException.class);
  }

  @Test
  void downtime_jobIgnoresItsDueTime_makesOneLateRun() {
    readsDueTime = false;
    for (String threads : List.of("threads=pool", "threads=virtual")) {
      start("a", Leading.class, MINUTELY).close();
      sleep(240);

      try (var context = start("a", Leading.class, MINUTELY, threads)) {
        assertThat(ranFailedSkippedMissed(context)).containsExactly(1, 0, 0, 3);
        assertThat(summary().lastFailure().orElseThrow().outcome())
            .isEqualTo(JobSummary.Outcome.MISSED);
        sleep(60);
        assertThat(ranFailedSkippedMissed(context)).containsExactly(2, 0, 0, 3);
      }
    }
  }

  @Test
  void downtime_partitionsMoveOnBeforeTheirLateRun_eachMakesOne() {
    readsDueTime = false;
    start("a", Partitioned.class, MINUTELY).close();
    sleep(180);
    work = call -> sleep(4);

    start("a", Partitioned.class, MINUTELY);
    start("b", Partitioned.class, MINUTELY);
    sleep(30);

    assertThat(calls).extracting(Call::partition).containsExactlyInAnyOrder(0, 1, 2, 3);
    assertThat(instances()).containsOnly("a", "b");
  }

  @Test
  void lateRunOutlastsItsPeriod_theOtherInheritedTicksStillRun() {
    start("a", Leading.class, MINUTELY).close();
    sleep(180);
    work = call -> sleep(calls.size() == 1 ? 70 : 0);

    var context = start("a", Leading.class, MINUTELY);
    sleep(75);

    assertThat(ranFailedSkippedMissed(context)).containsExactly(4, 0, 0, 0);
  }

  @Test
  void downtime_withCatchUp_keepsEachTick() {
    readsDueTime = false;
    start("a", Leading.class, MINUTELY, "catch-up=1h").close();
    sleep(240);

    assertThat(ranFailedSkippedMissed(start("a", Leading.class, MINUTELY, "catch-up=1h")))
        .containsExactly(4, 0, 0, 0);
  }

  @Test
  void disabledForADeployment_owesNothing_butALaterDowntimeCounts() {
    start("a", Leading.class, MINUTELY, "catch-up=1h").close();
    try (var disabled = start("a", Leading.class, "cron=-", "catch-up=1h")) {
      sleep(120);
    }

    try (var enabled = start("a", Leading.class, MINUTELY, "catch-up=1h")) {
      assertThat(ranFailedSkippedMissed(enabled)).containsOnly(0);
    }
    sleep(120);
    start("a", Leading.class, MINUTELY, "catch-up=1h");
    assertThat(calls).hasSize(2);
  }

  @Test
  void disabledOnAnotherInstance_downtimeOfTheOwnerCounts() {
    start("web", Leading.class, "cron=-");
    assertThat(part.kv().stream(KeyRange.prefix("/"))).isEmpty();
    start("worker", Leading.class, MINUTELY).close();
    sleep(120);

    start("worker", Leading.class, MINUTELY);

    assertThat(calls).hasSize(2);
  }

  static class FailingToStart {
    @EventListener(ContextRefreshedEvent.class)
    void fail() {
      throw new IllegalStateException("no database");
    }
  }

  @Test
  void startFailsAfterScheduling_isNoPause() {
    start("a", Leading.class, MINUTELY).close();
    assertThatThrownBy(() -> start("a", Leading.class, MINUTELY, "start=fails"))
        .hasMessage("no database");
    sleep(120);

    start("a", Leading.class, MINUTELY);

    assertThat(calls).hasSize(2);
  }

  private void pauseForTwoMinutes(ApplicationContext context) {
    context
        .getBean(ScheduledTaskHolder.class)
        .getScheduledTasks()
        .forEach(task -> task.cancel(false));
    sleep(120);
  }

  @Test
  void paused_isResumedOrHandedOver_owesNothing() {
    var first = start("a", Leading.class, MINUTELY, "catch-up=1h");
    var second = start("b", Leading.class, MINUTELY, "catch-up=1h");

    pauseForTwoMinutes(first);
    first
        .getBean(ScheduledAnnotationBeanPostProcessor.class)
        .postProcessAfterInitialization(first.getBean(Leading.class), "job");
    sleep(60);
    assertThat(ranFailedSkippedMissed(first)).containsExactly(1, 0, 0, 0);

    pauseForTwoMinutes(first);
    first.close();
    sleep(60);
    assertThat(ranFailedSkippedMissed(second)).containsExactly(1, 0, 5, 0);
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
            .setErrorHandler(
                failure -> {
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

  @EnableAsync
  static class Discarding {
    @Bean
    static Executor taskExecutor() {
      return new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          new ThreadPoolExecutor.DiscardPolicy());
    }
  }

  @Import(Discarding.class)
  static class Asynchronous extends Leading {
    @Override
    @Async("taskExecutor")
    @Scheduled(cron = "${cron}")
    void run() {
      super.run();
    }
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

  private JobSummary summary() {
    return part.coordination().admin().jobs(o -> o).items().get(0);
  }

  private Instant lastFailure() {
    return summary().lastFailure().orElseThrow().due();
  }

  private boolean rerun(Instant due) {
    return part.coordination().admin().rerun(summary().id(), due);
  }

  private void failIf(Predicate<Call> condition) {
    work =
        call -> {
          if (condition.test(call)) {
            throw new IllegalStateException("no database");
          }
        };
  }

  private void assertRepaired() {
    assertThat(summary().lastFailure()).isEmpty();
    assertThat(part.kv().stream(KeyRange.prefix("/coordination/job/")))
        .noneMatch(key -> key.key().utf8().contains("/rerun/"));
  }

  @Test
  void rerun_afterAnOutage_repairsEachTickOnce() {
    start("a", Leading.class, MINUTELY).close();
    sleep(12 * 60);
    var context = start("b", Leading.class, MINUTELY);
    sleep(60);
    assertThat(status(context))
        .containsEntry("id", summary().id())
        .extractingByKey("lastFailure", MAP)
        .containsEntry("outcome", "MISSED");

    for (int i = 0; i < 12; i++) {
      assertThat(rerun(lastFailure())).isTrue();
      sleep(10);
    }
    sleep(10);

    assertThat(calls).hasSize(12 + 3).doesNotHaveDuplicates();
    assertRepaired();
  }

  @Test
  void rerun_requestedWithoutAnOwner_nextOwnersRunTheFailedPartitionsOncePerRequest() {
    failIf(call -> call.partition() > 0);
    var first = start("a", Partitioned.class, MINUTELY);
    sleep(50);
    first.close();
    Instant due = lastFailure();
    calls.clear();
    failIf(call -> call.partition() > 1);

    assertThat(rerun(due)).isTrue();
    assertThat(rerun(due)).isFalse();
    start("b", Partitioned.class, MINUTELY);
    start("c", Partitioned.class, MINUTELY);
    sleep(15);
    failIf(call -> false);
    assertThat(rerun(due)).isTrue();
    sleep(15);

    assertThat(calls).extracting(Call::partition).containsExactlyInAnyOrder(1, 2, 3, 2, 3);
    assertThat(calls).extracting(Call::due).containsOnly(due);
    assertThat(summary().lastRun().orElseThrow().outcome()).isEqualTo(JobSummary.Outcome.SUCCEEDED);
    assertThat(rerun(due)).isFalse();
    assertRepaired();
  }

  @Test
  void rerun_outlastsTicksWithAThreadPerRun_neitherOverlapsNorLosesThem() {
    failIf(call -> true);
    start("a", Leading.class, MINUTELY, "threads=virtual");
    sleep(50);
    Instant due = lastFailure();
    work = call -> sleep(call.due().equals(due) ? 140 : 0);

    rerun(due);
    sleep(130);
    assertThat(calls).hasSize(2);
    assertThat(rerun(due)).isFalse();
    sleep(30);

    assertThat(calls)
        .extracting(Call::due)
        .containsExactly(due, due, due.plusSeconds(60), due.plusSeconds(120));
    assertRepaired();
  }

  @Test
  void rerun_jobIsAlwaysDue_getsItsTurn() {
    failIf(
        call -> {
          sleep(1);
          return calls.size() == 1;
        });
    start("a", Leading.class, "delay=1ns");
    sleep(15);

    rerun(lastFailure());
    sleep(15);

    assertThat(calls).filteredOn(calls.get(0)::equals).hasSize(2);
    assertRepaired();
  }

  @Test
  void rerun_fixedDelay_keepsTheScheduleAcrossAHandOver() {
    failIf(call -> calls.size() == 1);
    var first = start("a", Leading.class, "delay=100s");
    start("b", Leading.class, "delay=100s");
    var next = summary().nextRun();

    rerun(lastFailure());
    sleep(15);
    first.close();
    sleep(5);

    assertThat(summary().nextRun()).isEqualTo(next);
    assertRepaired();
  }

  private void releaseLeadership() {
    Admin admin = part.coordination().admin();
    var leader = admin.lock(LockKind.ELECTION, "e").orElseThrow().holders().get(0);
    assertThat(admin.release(LockKind.ELECTION, "e", leader.token())).isTrue();
    sleep(2);
  }

  @Test
  void release_duringARunOrARerun_interruptsItAndLeavesItToTheOperator() {
    work = call -> untilInterrupted();
    var first = start("a", Leading.class, MINUTELY);
    start("b", Leading.class, MINUTELY);
    sleep(50);

    releaseLeadership();
    assertThat(ranFailedSkippedMissed(first)).containsExactly(0, 1, 0, 0);
    assertThat(summary().lastFailure().orElseThrow().outcome())
        .isEqualTo(JobSummary.Outcome.INTERRUPTED);
    assertThat(rerun(lastFailure())).isTrue();
    sleep(10);
    releaseLeadership();
    sleep(10);
    assertThat(instances()).containsExactly("a", "b");

    work = call -> {};
    assertThat(rerun(lastFailure())).isTrue();
    sleep(15);
    assertThat(instances()).containsExactly("a", "b", "a");
    assertRepaired();
  }

  @Test
  void release_runIgnoresItsInterrupt_isReportedAndNoCandidateUntilItReturns() {
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    work = call -> mayReturn.join();
    Jobs hung = start("a", Leading.class, MINUTELY).getBean(Jobs.class);
    start("b", Leading.class, MINUTELY);
    sleep(50);
    Admin admin = part.coordination().admin();

    releaseLeadership();
    sleep(15);
    assertThat(hung.problems()).hasSize(1);
    assertThat(admin.lock(LockKind.ELECTION, "e").orElseThrow().waiterCount()).isZero();

    mayReturn.complete(null);
    sleep(5);
    assertThat(hung.problems()).isEmpty();
    assertThat(admin.lock(LockKind.ELECTION, "e").orElseThrow().waiterCount()).isOne();
  }

  @Test
  void release_withCatchUp_nextLeaderRepeatsTheRun() {
    work = call -> untilInterrupted();
    start("a", Leading.class, MINUTELY, "catch-up=1h");
    start("b", Leading.class, MINUTELY, "catch-up=1h");
    sleep(50);
    work = call -> {};

    releaseLeadership();

    assertThat(calls).containsExactly(calls.get(0), new Call("b", 0, calls.get(0).due()));
    assertRepaired();
  }

  @Test
  void rerun_executorDiscardsIt_isSubmittedAgain() {
    failIf(call -> calls.size() == 1);
    var context = start("a", Asynchronous.class, MINUTELY);
    sleep(50);
    Instant due = lastFailure();
    context.getBean("taskExecutor", Executor.class).execute(() -> sleep(20));

    rerun(due);
    sleep(100);

    assertThat(calls).extracting(Call::due).containsExactly(due, due.plusSeconds(60), due);
    assertRepaired();
  }

  @Test
  void schedulerIsShutDown_isReported() {
    var context = start("a", Leading.class, "delay=1s");
    context.getBean(ThreadPoolTaskScheduler.class).initiateShutdown();
    sleep(70);

    assertThat(context.getBean(Jobs.class).problems())
        .containsExactly("ScheduledJobsTest.Leading.run is rejected by its scheduler");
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
