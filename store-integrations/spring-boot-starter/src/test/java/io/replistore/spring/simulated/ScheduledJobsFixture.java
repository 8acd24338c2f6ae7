package io.replistore.spring.simulated;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.micrometer.internal.JobMeters;
import io.replistore.simulator.Simulation;
import io.replistore.spring.OnLeader;
import io.replistore.spring.OnPartitions;
import io.replistore.spring.ReplistoreAutoConfiguration;
import io.replistore.spring.ScheduledRun;
import io.replistore.spring.internal.actuator.AnnotatedJobs;
import io.replistore.spring.internal.jobs.JobLifecycle;
import io.replistore.spring.internal.jobs.Jobs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Application contexts with scheduled jobs, which share one store in simulated time. */
abstract class ScheduledJobsFixture {
  static final String MINUTELY = "cron=0 * * * * *";

  record Call(String instance, int partition, Instant due) {}

  final List<Call> calls = new CopyOnWriteArrayList<>();
  volatile Consumer<Call> work = call -> {};
  volatile boolean readsDueTime = true;
  Simulation simulation;
  ReplicatedStore store;

  /** What the applications get, because they cannot close a namespace. */
  ReplicatedStore part;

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

  /** Each test begins 10 s after a full minute. */
  @BeforeEach
  void open() {
    simulation = Simulation.current();
    sleep(70 - Instant.now().getEpochSecond() % 60);
    store = InMemoryStore.create(o -> o.limits(o.limits().toBuilder().quotaBytes(200_000).build()));
    part = store.namespace("/app/");
  }

  AnnotationConfigApplicationContext start(String name, Class<?> job, String... properties) {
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

  void sleep(long seconds) {
    simulation.sleep(Duration.ofSeconds(seconds));
  }

  static void untilInterrupted() {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
  }

  List<String> instances() {
    return calls.stream().map(Call::instance).toList();
  }

  /** The instance that has made the calls of the next seconds. */
  String owner() {
    sleep(5);
    calls.clear();
    sleep(5);
    return String.join(",", new TreeSet<>(instances()));
  }

  static Map<String, Object> status(ApplicationContext context) {
    return context.getBean(Jobs.class).statuses().get(0).describe();
  }

  static MeterRegistry meters(ApplicationContext context) {
    MeterRegistry meters = new SimpleMeterRegistry();
    JobRegistry groups = context.getBean(JobLifecycle.class).registry();
    new JobMeters(new AnnotatedJobs(context.getBean(Jobs.class), groups), Tags.empty())
        .bindTo(meters);
    return meters;
  }

  static List<Integer> ranFailedSkippedMissed(ApplicationContext context) {
    return Stream.of("ran", "failed", "skipped", "missed")
        .map(outcome ->
            (int)
                meters(context)
                    .get("replistore.job.runs")
                    .tag("outcome", outcome)
                    .functionCounter()
                    .count())
        .toList();
  }

  static class FailingToStart {
    @EventListener(ContextRefreshedEvent.class)
    void fail() {
      throw new IllegalStateException("no database");
    }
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

  JobSummary summary() {
    return part.coordination().admin().jobs(o -> o).items().get(0);
  }

  Instant lastFailure() {
    return summary().lastFailure().orElseThrow().due();
  }

  void failIf(Predicate<Call> condition) {
    work =
        call -> {
          if (condition.test(call)) {
            throw new IllegalStateException("no database");
          }
        };
  }
}
