package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.coordination.HeldPartition;
import io.replistore.spring.internal.jobs.PartitionScheduling;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * How jobs attach to Spring's scheduling. This covers what the starter assumes of its internals.
 */
class JobSchedulingTest {
  private static final List<String> runs = new CopyOnWriteArrayList<>();

  private final ApplicationContextRunner application =
      ReplistoreAutoConfigurationTest.MEMORY.withUserConfiguration(
          OnPartitionsTest.Scheduling.class);

  @AfterEach
  void clear() {
    runs.clear();
  }

  private static void note() {
    runs.add(
        Thread.currentThread().getName()
            + (ScheduledRun.dueTime().isPresent() ? " recorded" : " direct"));
  }

  private static ThreadPoolTaskScheduler scheduler(String prefix) {
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    scheduler.setThreadNamePrefix(prefix);
    return scheduler;
  }

  static class Daily {
    @Scheduled(fixedDelayString = "1d", scheduler = "${scheduler:}")
    @OnLeader(value = "default", catchUp = "${catch-up:}")
    void run() {
      note();
    }
  }

  static class Partitioned {
    @Scheduled(fixedDelay = Long.MAX_VALUE)
    @OnPartitions(name = "g", count = 2)
    void run(HeldPartition partition) {
      note();
    }

    @Scheduled(initialDelay = 0)
    void plain() {
      note();
    }
  }

  @Test
  void withoutPartitions_keepsSpringsProcessorAndTheQualifiedScheduler() {
    application
        .withBean(Daily.class)
        .withPropertyValues("scheduler=second")
        .withBean("taskScheduler", ThreadPoolTaskScheduler.class, () -> scheduler("first-"))
        .withBean("second", ThreadPoolTaskScheduler.class, () -> scheduler("second-"))
        .run(context -> {
          assertThat(context.getBean(ScheduledTaskHolder.class))
              .isExactlyInstanceOf(ScheduledAnnotationBeanPostProcessor.class);
          await().until(() -> runs.contains("second-1 recorded"));
          context.getBean(Daily.class).run();
          assertThat(runs).hasSize(2).last().asString().endsWith("direct");
        });
  }

  @Test
  void configurerSetsAScheduler_runsThereAndIsRecorded() {
    ThreadPoolTaskScheduler own = scheduler("own-");
    own.initialize();
    application
        .withBean(Daily.class)
        .withBean(SchedulingConfigurer.class, () -> tasks -> tasks.setScheduler(own))
        .run(context -> await().until(() -> runs.contains("own-1 recorded")));
    own.destroy();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void partitions_areScheduledWhateverTheDeclaredType(boolean isHidden) {
    (isHidden
            ? application.withBean("job", Object.class, Partitioned::new)
            : application.withBean(Partitioned.class))
        .run(context -> {
          ScheduledTaskHolder processor = context.getBean(ScheduledTaskHolder.class);
          assertThat(processor instanceof PartitionScheduling).isEqualTo(!isHidden);
          assertThat(processor.getScheduledTasks()).hasSize(2);
          await().until(() -> runs.size() == 3);
          assertThat(runs).filteredOn(run -> run.endsWith("recorded")).hasSize(2);
        });
  }

  @Test
  void noRunIsDue_startsTheSchedulersThreadWhichKeepsTheJvmAlive() {
    application
        .withBean(OnLeaderPlacementTest.Cron.class)
        .withBean(ThreadPoolTaskScheduler.class)
        .run(context ->
            assertThat(
                    context
                        .getBean(ThreadPoolTaskScheduler.class)
                        .getScheduledThreadPoolExecutor()
                        .getPoolSize())
                .isOne());
  }

  @EnableAsync
  static class Asynchronous {}

  static class AsyncJob {
    @Async
    @Scheduled(fixedRateString = "1d")
    @OnLeader("default")
    public void run() {
      note();
    }
  }

  @Test
  void asyncMethod_isRecordedOnItsExecutor() {
    application
        .withUserConfiguration(Asynchronous.class, AsyncJob.class)
        .run(context -> await().until(() -> runs.contains("SimpleAsyncTaskExecutor-1 recorded")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"6", "-1h", "0s", "soon", "${absent}"})
  void catchUp_isNoDuration_failsTheStart(String value) {
    application
        .withBean(Daily.class)
        .withPropertyValues("catch-up=" + value)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining(
                    "catchUp = \"" + value + "\", which is not a positive whole number"));
  }

  static class Unscheduled {
    @OnLeader(value = "default", catchUp = "1h")
    void run() {}
  }

  @Test
  void catchUp_withoutASchedule_failsTheStart() {
    application
        .withBean(Unscheduled.class)
        .run(context -> assertThat(context).getFailure().hasMessageContaining("needs @Scheduled"));
  }
}
