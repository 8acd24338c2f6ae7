package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import io.replistore.spring.ReplistoreAutoConfiguration;
import io.replistore.spring.ScheduledRun;
import io.replistore.spring.internal.actuator.StoreHealth;
import io.replistore.spring.internal.jobs.Jobs;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Workers and jobs through a refresh by Spring Cloud, and through a pause of their context. */
@NeedsProcesses
@Simulated(seeds = 1)
class InterruptedBeansTest {
  private static final String MINUTELY = "cron=0 * * * * *";

  private ReplicatedStore store;
  private AnnotationConfigApplicationContext context;
  private Calls calls;

  /** What the handlers have observed. A tick is the number of its minute. */
  static final class Calls {
    final Instant origin = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    final List<String> all = new CopyOnWriteArrayList<>();
    volatile int runSeconds;

    void add(String job, Instant due) {
      all.add(job + Duration.between(origin, due).toMinutes());
      sleep(runSeconds);
    }
  }

  @EnableScheduling
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class Application {
    @Bean
    static org.springframework.cloud.context.scope.refresh.RefreshScope refreshScope() {
      return new org.springframework.cloud.context.scope.refresh.RefreshScope();
    }

    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setPoolSize(2);
      return scheduler;
    }
  }

  @RefreshScope
  static class Leading {
    @Autowired Calls calls;

    Leading(@Value("${creation:0}") int seconds) {
      sleep(seconds);
    }

    @Scheduled(cron = "${cron:}", fixedDelayString = "${delay:}")
    @Scheduled(cron = "${second-cron:-}")
    @OnLeader(value = "e", catchUp = "${catch-up:}")
    void run() {
      calls.add("leader", ScheduledRun.dueTime().orElseThrow());
    }
  }

  @RefreshScope
  static class Partitioned {
    @Autowired Calls calls;

    @Scheduled(cron = "${cron:}", fixedDelayString = "${delay:}")
    @OnPartitions(name = "g", count = 1)
    void run(HeldPartition partition) {
      calls.add("partition", ScheduledRun.dueTime().orElseThrow());
    }
  }

  static class Plain {
    @Bean
    @RefreshScope
    ScheduledJob job(Coordination shared, Calls calls) {
      Schedule minutely = Schedule.of(time -> time.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60));
      return shared.schedule("j", minutely, run -> calls.add("plain", run.dueTime()));
    }
  }

  static class Workers {
    @Bean
    @RefreshScope
    QueueWorker worker(Coordination shared, Calls calls, @Value("${size:1}") int size) {
      return shared
          .queue("q")
          .worker(claim -> calls.all.add(claim.utf8()), o -> o.concurrency(size));
    }

    @Bean
    @Lazy
    @RefreshScope
    LeaderWorker leader(Coordination shared, Calls calls) {
      return shared
          .election("w")
          .worker(leadership -> {
            calls.all.add("elected");
            new CountDownLatch(1).await();
          });
    }
  }

  /** Each test begins 10 s after minute 0. */
  @BeforeEach
  void open() {
    sleep(70 - Instant.now().getEpochSecond() % 60);
    store = InMemoryStore.create();
    calls = new Calls();
    context = new AnnotationConfigApplicationContext();
  }

  private static void sleep(long seconds) {
    Simulation.current().sleep(Duration.ofSeconds(seconds));
  }

  private void start(List<Class<?>> beans, String... properties) {
    TestPropertyValues.of(properties).applyTo(context);
    context.registerBean(ReplicatedStore.class, () -> store);
    context.registerBean(Calls.class, () -> calls);
    context.register(Application.class);
    beans.forEach(context::register);
    context.refresh();
    sleep(2);
  }

  /** As the actuator's endpoint does, which involves no stored property. */
  private void refresh(String... properties) {
    TestPropertyValues.of(properties).applyTo(context);
    scope().refreshAll();
    sleep(2);
  }

  private org.springframework.cloud.context.scope.refresh.RefreshScope scope() {
    return context.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class);
  }

  private StoreHealth health() {
    return new StoreHealth("UP", Map.of()).with(context.getBean(Jobs.class));
  }

  private void enqueue(String item) {
    store.coordination().queue("q").add(item);
    sleep(2);
  }

  private List<JobSummary> jobs() {
    return store.coordination().admin().jobs(o -> o).items();
  }

  @Test
  void refresh_workersContinue_andFollowTheContext() {
    start(List.of(Workers.class));
    refresh();
    enqueue("a");
    assertThat(calls.all).as("without the lazy one").containsExactly("a");

    context.getBean("scopedTarget.leader");
    sleep(2);
    refresh();
    assertThat(calls.all).containsExactly("a", "elected", "elected");

    calls.all.clear();
    context.stop();
    refresh();
    enqueue("b");
    assertThat(calls.all).isEmpty();
    context.start();
    sleep(2);
    assertThat(calls.all).containsExactlyInAnyOrder("b", "elected");
  }

  @Test
  void refresh_workerThatTheApplicationHasClosed_staysClosed() {
    start(List.of(Workers.class));
    context.getBean("worker", QueueWorker.class).close();

    refresh();

    enqueue("a");
    assertThat(calls.all).isEmpty();
  }

  static class Listener {
    @Autowired Calls calls;

    @EventListener(RefreshScopeRefreshedEvent.class)
    void prepare() {
      sleep(2);
      calls.all.add("prepared");
    }
  }

  @Test
  void refresh_recreatesBeansAfterTheApplicationsListeners() {
    start(List.of(Workers.class, Listener.class));
    context.getBean("scopedTarget.leader");
    sleep(2);

    refresh();

    assertThat(calls.all).containsExactly("elected", "prepared", "elected");
  }

  static class CallingListener {
    @Autowired QueueWorker worker;

    @EventListener(RefreshScopeRefreshedEvent.class)
    void call() {
      String _ = worker.toString();
    }
  }

  @Test
  void refresh_listenerCallsTheWorker_itFollowsTheContext_andTheNextRefresh() {
    start(List.of(Workers.class, CallingListener.class));
    refresh();

    context.stop();
    enqueue("a");
    assertThat(calls.all).isEmpty();

    context.start();
    refresh();
    enqueue("b");
    assertThat(calls.all).containsExactly("a", "b");
  }

  @Test
  void refresh_listenerCallsTheWorker_neverStartStillApplies() {
    start(List.of(Workers.class, CallingListener.class), "replistore.worker-start=never");

    refresh();

    enqueue("a");
    assertThat(calls.all).isEmpty();
  }

  @Test
  void refresh_failsAndACallCreatesTheWorker_itIsHealthy_andSurvivesTheNextRefresh() {
    start(List.of(Workers.class));
    refresh("size=0");

    TestPropertyValues.of("size=1").applyTo(context);
    context.getBean("scopedTarget.worker");
    assertThat(health().status()).isEqualTo("UP");

    context.stop();
    enqueue("a");
    assertThat(calls.all).isEmpty();
    context.start();
    refresh();
    enqueue("b");
    assertThat(calls.all).containsExactly("a", "b");
  }

  static class FailingListener {
    @EventListener(RefreshScopeRefreshedEvent.class)
    void fail() {
      throw new IllegalStateException("no database");
    }
  }

  @Test
  void refresh_listenerThrows_workContinues_andTheCallerGetsTheException() {
    start(List.of(Workers.class, Leading.class, FailingListener.class), MINUTELY);

    assertThatThrownBy(this::refresh).hasMessage("no database");
    assertThatThrownBy(() -> scope().refresh("worker")).hasMessage("no database");

    enqueue("a");
    sleep(60);
    assertThat(calls.all).containsExactly("a", "leader1");
    assertThat(health().status()).isEqualTo("UP");
  }

  @Test
  void refresh_listenerThrowsDuringTheStart_allBeansRunAfterIt() {
    SmartInitializingSingleton early =
        () -> {
          context.getBean("scopedTarget.leader");
          assertThatThrownBy(this::refresh).hasMessage("no database");
        };
    context.registerBean(SmartInitializingSingleton.class, () -> early);

    start(List.of(Workers.class, FailingListener.class));

    enqueue("a");
    assertThat(calls.all).containsExactly("elected", "a");
  }

  @Test
  void refresh_cannotCreateBeans_isDegradedUntilTheyAreReplaced() {
    start(List.of(Workers.class, Leading.class), MINUTELY);

    refresh("size=0", "cron=never");
    assertThat(health().status()).isEqualTo("DEGRADED");
    assertThat(health().details().get("jobs").toString())
        .contains("bean worker ", "bean interruptedBeansTest.Leading ");

    refresh("size=1", MINUTELY);
    assertThat(health()).isEqualTo(new StoreHealth("UP", Map.of()));
  }

  /** Spring Cloud finds the scope by its class, to exclude its beans from rebinding. */
  @Test
  void registeredScope_keepsItsClass() {
    start(List.of(Workers.class));

    assertThat(context.getBeanFactory().getRegisteredScope("refresh"))
        .isInstanceOf(scope().getClass());
  }

  @EnableAsync
  static class Discarding {
    @Bean
    Executor taskExecutor() {
      AtomicBoolean hasDiscarded = new AtomicBoolean();
      return task -> {
        if (hasDiscarded.getAndSet(true)) {
          new Thread(task).start();
        }
      };
    }
  }

  @RefreshScope
  static class Asynchronous {
    @Autowired Calls calls;

    @Async
    @Scheduled(cron = "${cron}")
    @OnLeader("e")
    void run() {
      calls.add("async", ScheduledRun.dueTime().orElseThrow());
    }
  }

  @Test
  void refresh_afterAnExecutorHasDiscardedARun_makesItLateAndContinues() {
    start(List.of(Asynchronous.class, Discarding.class), MINUTELY);
    sleep(55);

    refresh();

    sleep(60);
    assertThat(calls.all).containsExactly("async1", "async2");
  }

  @Test
  void refresh_keepsTheInterval() {
    start(List.of(Leading.class, Partitioned.class), "delay=5m");

    refresh();
    refresh();

    sleep(300);
    assertThat(calls.all)
        .containsExactlyInAnyOrder("leader0", "partition0", "leader5", "partition5");
  }

  @Test
  void refresh_duringARun_doesNotRepeatIt() {
    calls.runSeconds = 30;
    start(List.of(Leading.class), MINUTELY, "catch-up=1h");
    sleep(55);

    refresh();
    refresh();

    sleep(90);
    assertThat(calls.all).containsExactly("leader1", "leader2");
    assertThat(jobs()).singleElement().satisfies(job -> assertThat(job.failures()).isEmpty());
  }

  @Test
  void refresh_ticksFallDueMeanwhile_runLate() {
    start(List.of(Leading.class, Partitioned.class, Plain.class), MINUTELY);
    sleep(45);

    refresh("creation=10");

    assertThat(calls.all).containsExactlyInAnyOrder("leader1", "partition1", "plain1");
  }

  @Test
  void refresh_disablesAJob_itOwesNothing() {
    start(List.of(Leading.class), MINUTELY, "catch-up=1h");

    refresh("cron=-");
    sleep(120);
    refresh(MINUTELY);

    sleep(60);
    assertThat(calls.all).containsExactly("leader3");
  }

  @Test
  void refresh_failsForOneSchedule_leavesNoSecondJobBehind() {
    start(List.of(Leading.class), "delay=5m");

    refresh("second-cron=never");
    refresh("second-cron=-");

    sleep(300);
    assertThat(calls.all).containsExactly("leader0", "leader5");
  }

  @Test
  void pause_jobReadsItsDueTime_makesOneLateRunAndListsTheOthers() {
    start(List.of(Leading.class, Partitioned.class, Plain.class), MINUTELY);

    context.stop();
    sleep(180);
    context.start();

    sleep(5);
    assertThat(calls.all).containsExactlyInAnyOrder("leader3", "partition3", "plain3");
    assertThat(jobs()).hasSize(3).allSatisfy(job -> assertThat(job.failures()).hasSize(1));
  }

  @Test
  void pause_withCatchUp_keepsEachTick() {
    start(List.of(Leading.class), MINUTELY, "catch-up=1h");

    context.stop();
    sleep(180);
    context.start();

    sleep(5);
    assertThat(calls.all).containsExactly("leader1", "leader2", "leader3");
  }

  @Test
  void pause_withARefresh_keepsTheInterval() {
    start(List.of(Leading.class), "delay=5m");

    context.stop();
    refresh();
    context.start();

    sleep(5);
    assertThat(calls.all).containsExactly("leader0");
  }
}
