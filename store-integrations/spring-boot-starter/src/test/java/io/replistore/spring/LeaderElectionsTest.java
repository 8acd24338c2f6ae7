package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

class LeaderElectionsTest {
  static class Jobs {
    final AtomicInteger runs = new AtomicInteger();
    final List<Object> events = new CopyOnWriteArrayList<>();
    private final ReplicatedStore store;
    private final LeaderElections elections;

    Jobs(ReplicatedStore store, LeaderElections elections) {
      this.store = store;
      this.elections = elections;
    }

    @Scheduled(fixedDelay = 10)
    @OnLeader("billing")
    void bill() {
      runs.incrementAndGet();
      store.txn().when(elections.guard("billing")).then(Op.put("/billed", "yes")).commit();
    }

    int runs() {
      return runs.get();
    }

    List<Object> events() {
      return events;
    }

    @EventListener
    void onGranted(LeadershipGranted event) {
      events.add(event);
    }

    @EventListener
    void onRevoked(LeadershipRevoked event) {
      events.add(event);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableScheduling
  static class Application {
    @Bean
    Jobs jobs(ReplicatedStore store, LeaderElections elections) {
      return new Jobs(store, elections);
    }
  }

  @Test
  void onLeader_scheduledMethod_runsOnlyWhereItLeads() {
    ReplicatedStore store = InMemoryStore.create();
    Candidacy other =
        store.coordination().openSession().election("billing").join("b", NO_OP_LISTENER);
    await().until(() -> other.leadership().isPresent());
    ReplistoreAutoConfigurationTest.RUNNER
        .withBean(ReplicatedStore.class, () -> store)
        .withUserConfiguration(Application.class)
        .run(context -> {
          Jobs jobs = context.getBean(Jobs.class);
          LeaderElections elections = context.getBean(LeaderElections.class);
          assertThat(elections.isLeader("billing")).isFalse();
          assertThatThrownBy(() -> elections.guard("billing"))
              .isInstanceOf(HoldLostException.class);
          jobs.bill(); // as the scheduler does
          assertThat(jobs.runs()).isZero();

          other.close();

          await().until(() -> store.kv().get("/billed").exists());
          // Another thread publishes it, and the job does not wait for that.
          await().until(() -> !jobs.events().isEmpty());
          assertThat(jobs.events())
              .singleElement()
              .isInstanceOfSatisfying(
                  LeadershipGranted.class,
                  event -> assertThat(event.leadership().token().value()).isPositive());

          elections.stop();
          assertThat(jobs.events()).hasSize(2);
          assertThat(jobs.events().get(1))
              .isEqualTo(new LeadershipRevoked("billing", LossReason.CLOSED));
        });
  }

  @Test
  void guard_requestedByTheListenerOfTheGrant_isAvailable() {
    // With a manual clock it is called while this instance is still joining.
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      List<Compare> guards = new ArrayList<>();
      AtomicReference<LeaderElections> elections = new AtomicReference<>();
      ApplicationEventPublisher guarding = event -> guards.add(elections.get().guard("billing"));
      elections.set(new LeaderElections(store, guarding, List.of("billing")));
      elections.get().start();

      assertThat(guards).hasSize(1);
    }
  }

  @Test
  void stop_listenerIsSlow_returnsAfterItWasNotified() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<Object> events = new CopyOnWriteArrayList<>();
      CompletableFuture<Void> mayEnd = new CompletableFuture<>();
      ApplicationEventPublisher slow =
          event -> {
            events.add(event);
            if (event instanceof LeadershipRevoked) {
              mayEnd.join();
            }
          };
      LeaderElections elections = new LeaderElections(store, slow, List.of("billing"));
      elections.start();
      await().until(() -> events.size() == 1);

      AtomicBoolean stopped = new AtomicBoolean();
      elections.stop(() -> stopped.set(true));
      await().until(() -> events.size() == 2);
      assertThat(stopped).isFalse();

      mayEnd.complete(null);
      await().untilTrue(stopped);
    }
  }

  @Test
  void stop_calledByListener_doesNotWaitForItself() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<Object> events = new CopyOnWriteArrayList<>();
      AtomicReference<LeaderElections> elections = new AtomicReference<>();
      ApplicationEventPublisher stopping =
          event -> {
            elections.get().stop();
            events.add(event);
          };
      elections.set(new LeaderElections(store, stopping, List.of("billing")));
      elections.get().start();

      await().until(() -> events.size() == 2);
      assertThat(events.get(1)).isEqualTo(new LeadershipRevoked("billing", LossReason.CLOSED));
    }
  }

  interface Reports {
    @OnLeader("reports")
    void report();
  }

  static class CountedReports implements Reports {
    final AtomicInteger runs = new AtomicInteger();

    @Override
    public void report() {
      runs.incrementAndGet();
    }

    int runs() {
      return runs.get();
    }
  }

  @Test
  void onLeader_onAnInterfaceMethod_appliesToImplementations() {
    ReplicatedStore store = InMemoryStore.create();
    Candidacy other =
        store.coordination().openSession().election("reports").join("b", NO_OP_LISTENER);
    await().until(() -> other.leadership().isPresent());
    ReplistoreAutoConfigurationTest.RUNNER
        .withBean(ReplicatedStore.class, () -> store)
        .withBean(CountedReports.class)
        .run(context -> {
          CountedReports reports = context.getBean(CountedReports.class);
          reports.report();
          assertThat(reports.runs()).isZero();

          other.close();
          LeaderElections elections = context.getBean(LeaderElections.class);
          await().until(() -> elections.isLeader("reports"));
          reports.report();
          assertThat(reports.runs()).isEqualTo(1);
        });
  }

  @Test
  void onLeader_withoutAStore_doesNotRun() {
    ReplistoreAutoConfigurationTest.RUNNER
        .withPropertyValues("replistore.enabled=false")
        .withBean(CountedReports.class)
        .run(context -> {
          CountedReports reports = context.getBean(CountedReports.class);
          reports.report();
          assertThat(reports.runs()).isZero();
        });
  }

  /** The store is a bean of the class that has a job. */
  @Configuration(proxyBeanMethods = false)
  static class StoreWithJob {
    @Bean
    ReplicatedStore store() {
      return InMemoryStore.create();
    }

    @OnLeader("reports")
    void report() {}
  }

  @Test
  void onLeader_inTheClassThatDeclaresTheStore_joinsTheElection() {
    ApplicationContextRunner runner =
        ReplistoreAutoConfigurationTest.RUNNER.withUserConfiguration(StoreWithJob.class);
    runner.run(LeaderElectionsTest::awaitReports);
    runner
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .run(LeaderElectionsTest::awaitReports);
  }

  @Test
  void onLeader_beanCreatedLater_joinsTheElection() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withBean(
            CountedReports.class, CountedReports::new, definition -> definition.setLazyInit(true))
        .run(context -> {
          assertThat(context.getBean(CountedReports.class).runs()).isZero();
          awaitReports(context);
        });
  }

  private static void awaitReports(AssertableApplicationContext context) {
    assertThat(context).hasNotFailed();
    LeaderElections elections = context.getBean(LeaderElections.class);
    await().until(() -> elections.isLeader("reports"));
  }

  @Configuration(proxyBeanMethods = false)
  static class Failing {
    private final LeaderElections elections;

    Failing(LeaderElections elections) {
      this.elections = elections;
    }

    @EventListener(ContextRefreshedEvent.class)
    void fail() {
      await().until(() -> elections.isLeader("reports"));
      throw new IllegalStateException("as if");
    }
  }

  @Test
  void applicationStartFailsLate_leavesTheElection() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      ReplicatedStore part = store.namespace("/app/"); // which the application cannot close
      ReplistoreAutoConfigurationTest.MEMORY
          .withBean(ReplicatedStore.class, () -> part)
          .withUserConfiguration(Failing.class)
          .withPropertyValues("replistore.elections=reports")
          .run(context -> assertThat(context).hasFailed());

      assertThat(part.coordination().election("reports").leader()).isEmpty();
    }
  }

  private static final CandidateListener NO_OP_LISTENER =
      new CandidateListener() {
        @Override
        public void onElected(Leadership leadership) {}

        @Override
        public void onRevoked(LossReason reason) {}
      };

  @Configuration(proxyBeanMethods = false)
  static class WithResult {
    static class Job {
      @OnLeader("default")
      int count() {
        return 1;
      }
    }

    @Bean
    Job job() {
      return new Job();
    }
  }

  static class PrivateJob {
    @OnLeader("default")
    private void run() {}
  }

  static class StaticJob {
    @OnLeader("default")
    static void run() {}
  }

  static class FinalJob {
    @OnLeader("default")
    final void run() {}
  }

  /** No proxy could intercept it. */
  @ParameterizedTest
  @ValueSource(classes = {PrivateJob.class, StaticJob.class, FinalJob.class})
  void onLeader_methodThatCannotBeOverridden_isRejected(Class<?> job) {
    ReplistoreAutoConfigurationTest.MEMORY
        .withBean(job)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageStartingWith("@OnLeader needs a method that a proxy can override"));
  }

  static class UnnamedJob {
    @OnLeader
    void run() {}
  }

  @Test
  void onLeader_withoutAName_failsTheStart_alsoInABeanWithoutAProxy() {
    var runner = ReplistoreAutoConfigurationTest.MEMORY;
    for (var application :
        List.of(
            runner.withBean(UnnamedJob.class),
            runner.withInitializer(
                context -> context.getBeanFactory().registerSingleton("job", new UnnamedJob())))) {
      application.run(context ->
          assertThat(context)
              .getFailure()
              .hasStackTraceContaining("@OnLeader needs the name of an election")
              .hasStackTraceContaining("@OnLeader(\"default\")")
              .hasStackTraceContaining("UnnamedJob.run()"));
    }
  }

  static class DefaultJob {
    @OnLeader("default")
    void run(Runnable work) {
      work.run();
    }
  }

  @Test
  void onLeader_namedDefault_leadsTheElectionOfThatName() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withBean(DefaultJob.class)
        .run(context -> {
          ReplicatedStore own = context.getBean(ReplicatedStore.class);
          LeaderElections elections = context.getBean(LeaderElections.class);

          context
              .getBean(DefaultJob.class)
              .run(
                  () -> own.txn().when(elections.guard("default")).then(Op.put("k", "v")).commit());

          assertThat(own.kv().get("k").exists()).isTrue();
        });
  }

  @Test
  void onLeader_methodWithResult_isRejected() {
    ReplistoreAutoConfigurationTest.MEMORY
        .withUserConfiguration(WithResult.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasRootCauseMessage(
                    "@OnLeader needs a method that returns void, because it may not run: int"
                        + " io.replistore.spring.LeaderElectionsTest$WithResult$Job.count()"));
  }
}
