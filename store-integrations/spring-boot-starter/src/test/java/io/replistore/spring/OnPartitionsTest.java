package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.OwnThread;
import io.replistore.core.time.ManualTicker;
import io.replistore.micrometer.internal.JobMeters;
import io.replistore.spring.internal.jobs.JobLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** Runs of {@link OnPartitions} methods, in application contexts that share one store. */
class OnPartitionsTest {
  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  /** What the applications get, because they cannot close a namespace. */
  private final ReplicatedStore part = store.namespace("/app/");

  private final List<Integer> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<HeldPartition> started = new CompletableFuture<>();
  private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
  private volatile Consumer<HeldPartition> work = partition -> {};

  static class Job {
    private final Consumer<HeldPartition> body;

    Job(Consumer<HeldPartition> body) {
      this.body = body;
    }

    @OnPartitions(name = "${region:eu}-outbox", count = 4)
    void run(HeldPartition partition) {
      body.accept(partition);
    }
  }

  @EnableScheduling
  static class Scheduling {}

  static class Outbox {
    private final ReplicatedStore store;

    Outbox(ReplicatedStore store) {
      this.store = store;
    }

    @Scheduled(fixedDelay = 60_000)
    @OnPartitions(name = "outbox", count = 64)
    void drain(HeldPartition partition) {
      Op checkpoint = Op.put("/drained/" + partition.number(), "yes");
      store.txn().when(partition.guard()).then(checkpoint).commit();
    }
  }

  static class OtherCount {
    @OnPartitions(name = "eu-outbox", count = 2)
    void run(HeldPartition partition) {}
  }

  @AfterEach
  void close() {
    mayReturn.complete(null);
    store.close();
  }

  private ApplicationContextRunner empty() {
    return ReplistoreAutoConfigurationTest.RUNNER
        .withPropertyValues("management.endpoints.web.exposure.include=replistore")
        .withBean(ReplicatedStore.class, () -> part);
  }

  private ApplicationContextRunner application() {
    return empty()
        .withBean(
            Job.class,
            () ->
                new Job(partition -> {
                  calls.add(partition.number());
                  work.accept(partition);
                }));
  }

  private static void runAll(ApplicationContext context) {
    context.getBean(Job.class).run(null);
  }

  private Map<Integer, String> owners() {
    Map<Integer, String> owners = new TreeMap<>();
    part.coordination()
        .partitions("eu-outbox", 4)
        .owners()
        .forEach((number, owner) -> owners.put(number, owner.value().utf8()));
    return owners;
  }

  /** Starts a run whose call for {@code number} blocks until {@link #mayReturn} completes. */
  private CompletableFuture<Void> blockIn(
      int number, ApplicationContext context, Consumer<HeldPartition> then) {
    work =
        partition -> {
          if (partition.number() == number && started.complete(partition)) {
            mayReturn.join();
            then.accept(partition);
          }
        };
    CompletableFuture<Void> run = OwnThread.run(() -> runAll(context));
    started.join();
    return run;
  }

  @Test
  void schedule_firstRun_coversEveryPartitionAndIsObserved() {
    MeterRegistry meters = new SimpleMeterRegistry();
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(DefaultMeterObservationHandler.builder(meters).build());
    try (ReplicatedStore concurrent = InMemoryStore.create()) {
      ReplistoreAutoConfigurationTest.RUNNER
          .withBean(ReplicatedStore.class, () -> concurrent)
          .withBean(
              SchedulingConfigurer.class, () -> tasks -> tasks.setObservationRegistry(observations))
          .withUserConfiguration(Scheduling.class, Outbox.class)
          .run(context -> {
            assertThat(context).hasNotFailed();
            await()
                .until(() ->
                    meters
                            .find("tasks.scheduled.execution")
                            .tags("code.function", "drain", "outcome", "SUCCESS")
                            .timer()
                        != null);
            assertThat(concurrent.kv().range(KeyRange.prefix("/drained/")).keyValues()).hasSize(64);
          });
    }
  }

  @Test
  void schedule_isDisabled_doesNotJoin() {
    empty()
        .withBean(Outbox.class)
        .run(context -> {
          context.getBean(Outbox.class).drain(null);

          assertThat(part.kv().range(KeyRange.prefix("/")).keyValues()).isEmpty();
        });
  }

  @Test
  void run_beforeTheStart_joinsAndRuns() {
    application()
        .withBean(Early.class)
        .run(context -> assertThat(calls).containsExactly(0, 1, 2, 3));
  }

  record Early(Job job) implements SmartInitializingSingleton {
    @Override
    public void afterSingletonsInstantiated() {
      job.run(null);
    }
  }

  @Test
  void run_withoutAStore_doesNothing() {
    application().withPropertyValues("replistore.enabled=false").run(OnPartitionsTest::runAll);

    assertThat(calls).isEmpty();
  }

  @Test
  void run_twoInstances_sharePartitionsAndTheSurvivorTakesAll() {
    application()
        .run(first -> {
          application()
              .run(second -> {
                runAll(first);
                assertThat(calls).containsExactly(0, 1);
                runAll(second);
                assertThat(calls).containsExactly(0, 1, 2, 3);
              });
          calls.clear();
          runAll(first);
          assertThat(calls).containsExactly(0, 1, 2, 3);
        });
  }

  @Test
  void run_somePartitionsThrow_callsTheOthersAndThrowsTheFirst() {
    work =
        partition -> {
          if (partition.number() % 2 == 0) {
            throw new IllegalStateException("failed " + partition.number());
          }
        };
    application()
        .run(context ->
            assertThatThrownBy(() -> runAll(context))
                .hasMessage("failed 0")
                .hasSuppressedException(new IllegalStateException("failed 2")));

    assertThat(calls).containsExactly(0, 1, 2, 3);
  }

  @Test
  void rebalance_callIsRunning_handsOverAfterItAndStartsNoOther() {
    application()
        .run(first -> {
          AtomicBoolean committed = new AtomicBoolean();
          var run =
              blockIn(
                  2,
                  first,
                  held ->
                      committed.set(
                          part.txn()
                              .when(held.guard())
                              .then(Op.put("/k", "v"))
                              .commit()
                              .succeeded()));
          String self = owners().get(0);
          application()
              .run(second -> {
                for (int i = 0; i < 60; i++) {
                  clock.advance(Duration.ofSeconds(1)); // beyond the recipe's default timeout
                }
                assertThat(owners()).containsEntry(2, self).containsEntry(3, self + "#2");
                assertThat(endpoint(first)).containsEntry("handingOver", List.of(2));
                calls.clear();
                runAll(first);
                first.getBean(Job.class).run(started.join());
                assertThat(calls).containsExactly(0, 1);

                mayReturn.complete(null);
                run.join();

                assertThat(committed).isTrue();
                assertThat(calls).containsExactly(0, 1);
                await().until(() -> (self + "#2").equals(owners().get(2)));
              });
        });
  }

  @Test
  void stop_callIsRunning_keepsOnlyItsPartitionUntilItReturns() {
    application()
        .run(context -> {
          var run = blockIn(1, context, context.getBean(Job.class)::run);
          AtomicBoolean stopped = new AtomicBoolean();

          context.getBean(JobLifecycle.class).stop(() -> stopped.set(true));

          runAll(context);
          assertThat(owners()).containsOnlyKeys(1);
          assertThat(stopped).isFalse();
          mayReturn.complete(null);
          run.join();
          await().untilTrue(stopped);
          assertThat(calls).as("with the nested call").containsExactly(0, 1, 1);
          assertThat(owners()).isEmpty();
        });
  }

  @Test
  void shutdown_callOutlastsThePhase_isInterruptedAndKeepsItsPartition() {
    application()
        .run(context -> {
          context.getBean(DefaultLifecycleProcessor.class).setTimeoutPerShutdownPhase(10);
          AtomicBoolean interrupted = new AtomicBoolean();
          var run =
              blockIn(0, context, held -> interrupted.set(Thread.currentThread().isInterrupted()));

          context.stop();

          assertThat(owners()).containsOnlyKeys(0);
          mayReturn.complete(null);
          run.join();
          assertThat(interrupted).isTrue();
          await().until(() -> owners().isEmpty());

          context.start();
          assertThat(owners()).hasSize(4);
        });
  }

  @Test
  void loss_callIsRunning_interruptsOnlyThatCall() {
    List<Boolean> interrupted = new CopyOnWriteArrayList<>();
    work =
        partition -> {
          if (partition.number() == 1) {
            part.kv().delete("/coordination/partitions/eu-outbox/owners/00001");
          }
          interrupted.add(Thread.currentThread().isInterrupted());
        };

    application().run(OnPartitionsTest::runAll);

    assertThat(interrupted).containsExactly(false, true, false, false);
  }

  @Test
  void actuator_otherCount_isDegradedWithTheReasonUntilTheOthersLeave() {
    application()
        .run(first ->
            empty()
                .withBean(OtherCount.class)
                .run(second -> {
                  assertThat(health(first).getStatus()).hasToString("UP");
                  assertThat(endpoint(first))
                      .containsEntry("numbers", List.of(0, 1, 2, 3))
                      .containsEntry("owners", Map.of(owners().get(0), 4));
                  assertThat(gauges(first)).containsExactly(4, 0, 0);

                  second.getBean(OtherCount.class).run(null); // does not wait
                  assertThat(health(second).getStatus()).hasToString("DEGRADED");
                  assertThat(health(second).getDetails())
                      .asString()
                      .contains("has 4 partitions, not 2");
                  assertThat(endpoint(second).get("rejection"))
                      .asString()
                      .contains("has 4 partitions");
                  assertThat(gauges(second)).containsExactly(0, 2, 1);

                  first.close();

                  assertThat(health(second).getStatus()).hasToString("UP");
                  assertThat(gauges(second)).containsExactly(2, 0, 0);
                }));
  }

  private static Health health(ApplicationContext context) {
    return context.getBean("replistoreHealthIndicator", HealthIndicator.class).health();
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> endpoint(ApplicationContext context) {
    Object groups = context.getBean(ReplistoreEndpoint.class).health().get("partitions");
    return ((Map<String, Map<String, Object>>) groups).get("eu-outbox");
  }

  private static List<Integer> gauges(ApplicationContext context) {
    MeterRegistry meters = new SimpleMeterRegistry();
    context.getBean(JobMeters.class).bindTo(meters);
    return Stream.of("owned", "unowned", "rejected")
        .map(name ->
            meters
                .get("replistore.partitions." + name)
                .tags("group", "eu-outbox", "member", "local")
                .gauge())
        .map(gauge -> (int) gauge.value())
        .toList();
  }

  static class NoParameter {
    @Scheduled(fixedDelay = 1)
    @OnPartitions(name = "a", count = 1)
    void run() {}
  }

  static class WithResult {
    @OnPartitions(name = "a", count = 1)
    int run(HeldPartition partition) {
      return 0;
    }
  }

  static class Final {
    @OnPartitions(name = "a", count = 1)
    final void run(HeldPartition partition) {}
  }

  static class Both {
    @OnLeader("default")
    @OnPartitions(name = "a", count = 1)
    void run(HeldPartition partition) {}
  }

  static class TooFew {
    @OnPartitions(name = "a", count = 0)
    void run(HeldPartition partition) {}
  }

  static class TooMany {
    @OnPartitions(name = "a", count = 4_097)
    void run(HeldPartition partition) {}
  }

  static class Unresolved {
    @OnPartitions(name = "${absent}", count = 1)
    void run(HeldPartition partition) {}
  }

  static class ParameterWithoutGroup {
    @Scheduled(fixedDelay = 1)
    void run(HeldPartition partition) {}
  }

  static Stream<Arguments> misuses() {
    return Stream.of(
        arguments(NoParameter.class, "@OnPartitions needs a method whose only parameter is a Held"),
        arguments(WithResult.class, "@OnPartitions needs a method that returns void"),
        arguments(Final.class, "private, static or final"),
        arguments(Both.class, "without @OnLeader"),
        arguments(TooFew.class, "a count from 1 to 4096, not 0"),
        arguments(TooMany.class, "a count from 1 to 4096, not 4097"),
        arguments(Unresolved.class, "\"${absent}\", which is not a group name"),
        arguments(OtherCount.class, "for the group \"eu-outbox\"; use one count"),
        arguments(ParameterWithoutGroup.class, "Only no-arg methods"));
  }

  @ParameterizedTest
  @MethodSource("misuses")
  void start_misuse_failsWithTheReason(Class<?> bean, String reason) {
    application()
        .withUserConfiguration(Scheduling.class, bean)
        .run(context -> assertThat(context).getFailure().hasMessageContaining(reason));
  }
}
