package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Workers and jobs that are beans call the application only while its context runs. An absence is
 * awaited in simulated time, which passes only when all threads have finished their work.
 */
class WorkerBeansTest {
  private static final Duration QUIET = Duration.ofSeconds(2);

  private ReplicatedStore store;
  private SharedQueue queue;
  private AnnotationConfigApplicationContext context;

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class Application {
    final Set<String> calls = ConcurrentHashMap.newKeySet();

    /** A worker that is no bean runs at once, even in a dependency of one that is. */
    @Bean
    @Lazy
    String migration(Coordination shared) {
      SharedQueue steps = shared.queue("steps");
      steps.add("step");
      try (QueueWorker worker = steps.worker(claim -> {})) {
        await().until(() -> steps.size() == 0);
      }
      return "done";
    }

    @Bean
    QueueWorker worker(Coordination shared, String migration) {
      return shared.queue("q").worker(claim -> calls.add(claim.utf8()));
    }

    @Bean
    LeaderWorker leader(Coordination shared) {
      return shared
          .election("e")
          .worker(leadership -> {
            calls.add("leader");
            new CountDownLatch(1).await();
          });
    }

    @Bean
    ScheduledJob job(Coordination shared) {
      return shared.schedule("j", Schedule.every(Duration.ofMillis(20)), run -> calls.add("job"));
    }

    @Bean
    SmartInitializingSingleton lastStepOfTheStart(ReplicatedStore store) {
      return () -> await().during(QUIET).until(() -> calls.isEmpty() && !hasWorkers(store));
    }
  }

  private static boolean hasWorkers(ReplicatedStore store) {
    return store.kv().stream(KeyRange.prefix("/coordination/"))
        .map(KeyValue::keyUtf8)
        .anyMatch(key -> key.contains("/q/line/") || key.contains("/election/"));
  }

  @BeforeEach
  void open() {
    store = InMemoryStore.create();
    queue = store.coordination().queue("q");
    context = new AnnotationConfigApplicationContext();
  }

  @AfterEach
  void close() {
    context.close();
    store.close();
  }

  private Set<String> start() {
    return start(Application.class).calls;
  }

  private <T> T start(Class<T> application) {
    context.registerBean(ReplicatedStore.class, () -> store);
    context.register(application);
    context.refresh();
    return context.getBean(application);
  }

  @NeedsProcesses
  @Simulated(seeds = 1)
  void beans_runFromTheStartToTheStop_andAgainAfterARestart() {
    queue.add("early");
    Set<String> calls = start();
    await().until(() -> calls.equals(Set.of("early", "leader", "job")));
    LeaderWorker leader = context.getBean(LeaderWorker.class);
    assertThat(leader.isLeader()).isTrue();

    context.stop();

    assertThat(leader.isLeader()).isFalse();
    await().until(() -> !hasWorkers(store));
    calls.clear();
    queue.add("late");
    await().during(QUIET).until(calls::isEmpty);
    context.start();
    await().until(() -> calls.equals(Set.of("late", "leader", "job")));
    assertThat(leader.isLeader()).isTrue();
  }

  @NeedsProcesses
  @Simulated(seeds = 1)
  void beanThatTheApplicationHasClosed_staysClosed() {
    Set<String> calls = start();
    context.getBean(QueueWorker.class).close();

    context.stop();
    calls.clear();
    queue.add("a");
    context.start();

    await().during(QUIET).until(() -> calls.equals(Set.of("leader", "job")));
  }

  /** Has the default phase, which is the last to start and the first to stop. */
  static final class Client implements SmartLifecycle {
    final List<String> events = new CopyOnWriteArrayList<>();

    @Override
    public void start() {
      await().during(QUIET).until(events::isEmpty);
      events.add("start");
    }

    @Override
    public void stop() {
      events.add("stop");
    }

    @Override
    public boolean isRunning() {
      return events.contains("start") && !events.contains("stop");
    }
  }

  record Service(Client client) {}

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class WithClient {
    @Bean
    Client client() {
      return new Client();
    }

    @Bean
    Service service(Client client) {
      return new Service(client);
    }

    @Bean
    QueueWorker worker(Coordination shared, Service service) {
      List<String> events = service.client().events;
      return shared
          .queue("q")
          .worker(
              claim -> {
                events.add("call");
                try {
                  new CountDownLatch(1).await();
                } finally {
                  events.add("return");
                }
              },
              o -> o.drainTimeout(Duration.ofMillis(200)));
    }
  }

  @NeedsProcesses
  @Simulated(seeds = 1)
  void worker_runsWithinALifecycleThatItUsesIndirectly() {
    queue.add("a");
    start(WithClient.class);
    List<String> events = context.getBean(Client.class).events;
    await().until(() -> events.contains("call"));

    context.close();

    assertThat(events).containsExactly("start", "call", "return", "stop");
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class WaitingForWorkers {
    @Bean
    QueueWorker named(Coordination shared) {
      return shared.queue("q").worker(claim -> {});
    }

    @Bean
    QueueWorker injected(Coordination shared) {
      return shared.queue("r").worker(claim -> {});
    }

    @Bean
    @DependsOn("named")
    String first(Coordination shared) {
      await().until(() -> shared.queue("q").size() == 0);
      return "done";
    }

    @Bean
    InitializingBean second(Coordination shared, QueueWorker injected) {
      shared.queue("r").add("a");
      return () -> await().until(() -> shared.queue("r").size() == 0);
    }
  }

  @Test
  void beanThatDependsOnAWorker_canWaitForItDuringTheStart() {
    queue.add("a");
    start(WaitingForWorkers.class);

    context.stop();

    await().until(() -> !hasWorkers(store));
  }

  @Test
  void immediateStart_workerRunsBeforeTheStartAndAfterTheStop() {
    TestPropertyValues.of("replistore.worker-start=immediate").applyTo(context);
    Runnable awaitItem =
        () -> {
          queue.add("a");
          await().until(() -> queue.size() == 0);
        };
    context.registerBean(QueueWorker.class, () -> queue.worker(claim -> {}));
    context.registerBean(SmartInitializingSingleton.class, () -> awaitItem::run);
    start(Empty.class);

    context.stop();

    awaitItem.run();
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  @EnableScheduling
  static class EachKind {
    final Set<String> calls = ConcurrentHashMap.newKeySet();

    @Bean
    QueueWorker worker(Coordination shared) {
      return shared.queue("q").worker(claim -> calls.add("worker"));
    }

    @Bean
    @Lazy
    QueueWorker onDemand(Coordination shared) {
      calls.add("created");
      return shared.queue("r").worker(claim -> calls.add("on demand"));
    }

    @Bean
    LeaderWorker leader(Coordination shared) {
      return shared.election("e").worker(leadership -> calls.add("leader"));
    }

    @Bean
    ScheduledJob job(Coordination shared) {
      return shared.schedule("j", Schedule.every(Duration.ofHours(1)), run -> calls.add("job"));
    }

    @Bean
    @Lazy(false)
    @DependsOn("onDemand")
    @Profile("dependent")
    String dependent() {
      return "";
    }
  }

  @Test
  void lazyInitialization_startsEachKind_exceptAnExplicitlyLazyBean() {
    queue.add("a");
    store.coordination().queue("r").add("a");
    context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());

    Set<String> calls = start(EachKind.class).calls;

    await().until(() -> calls.equals(Set.of("worker", "leader", "job")));
    context.getBean("onDemand");
    await().until(() -> calls.contains("on demand"));
  }

  static class Annotated {
    @Autowired EachKind application;

    @Scheduled(fixedDelay = 20)
    @Scheduled(initialDelay = 20)
    @OnLeader("annotated")
    void lead() {
      application.calls.add("@OnLeader");
    }

    @Scheduled(cron = "* * * * * *")
    @OnPartitions(name = "g", count = 1)
    void drain(HeldPartition partition) {
      application.calls.add("@OnPartitions");
    }
  }

  @NeedsProcesses
  @Simulated(seeds = 1)
  void neverStart_nothingRunsByItself_butADirectCallDoes() {
    TestPropertyValues.of("replistore.worker-start=never").applyTo(context);
    context.getEnvironment().setActiveProfiles("dependent");
    queue.add("a");
    store.coordination().queue("r").add("a");
    context.register(Annotated.class);

    Set<String> calls = start(EachKind.class).calls;
    context.start();

    await().during(QUIET).until(() -> calls.equals(Set.of("created")) && !hasWorkers(store));
    context.getBean(Annotated.class).lead();
    context.getBean(Annotated.class).drain(null);
    assertThat(calls).containsOnly("created", "@OnLeader", "@OnPartitions");
    calls.clear();
    await().during(QUIET).until(calls::isEmpty);
  }

  @Test
  void workerStart_isInvalid_failsWithTheValidValues() {
    TestPropertyValues.of("replistore.worker-start=later").applyTo(context);

    assertThatThrownBy(this::start)
        .rootCause()
        .hasMessageContainingAll("replistore.worker-start", "[context, immediate, never]");
  }

  @Test
  void workerDefinedAfterTheStart_followsTheContext() {
    start(Empty.class);
    context.registerBean(QueueWorker.class, () -> queue.worker(claim -> {}));

    context.getBean(QueueWorker.class);

    await().until(() -> hasWorkers(store));
    context.stop();
    await().until(() -> !hasWorkers(store));
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class Empty {}

  /** The client's dependents have a higher phase than the web server. */
  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(ReplistoreAutoConfiguration.class)
  static class WithWebServer {
    static final Duration DRAIN = Duration.ofSeconds(10);

    @Bean
    Client client() {
      return new Client();
    }

    @Bean
    QueueWorker first(Coordination shared, Client client) {
      return blocking(shared.queue("q"), client);
    }

    @Bean
    @Lazy
    QueueWorker second(Coordination shared, Client client) {
      return blocking(shared.queue("q"), client);
    }

    private static QueueWorker blocking(SharedQueue queue, Client client) {
      return queue.worker(
          claim -> {
            client.events.add("call");
            try {
              new CountDownLatch(1).await();
            } finally {
              client.events.add("return");
            }
          },
          o -> o.drainTimeout(DRAIN));
    }

    @Bean
    QueueWorker independent(Coordination shared) {
      return shared.queue("r").worker(claim -> {});
    }

    @Bean
    SmartLifecycle webServer(Coordination shared, BeanFactory beans) {
      return new SmartLifecycle() {
        @Override
        public void start() {}

        @Override
        public void stop() {
          shared.queue("r").add("request");
          await().until(() -> shared.queue("r").size() == 0);
          beans.getBean(Client.class).events.add("response");
        }

        @Override
        public boolean isRunning() {
          return true;
        }

        @Override
        public int getPhase() {
          return DEFAULT_PHASE - 1024;
        }
      };
    }
  }

  @NeedsProcesses
  @Simulated(seeds = 1)
  void shutdown_drainsTheUsersOfALifecycleAtOnce_andOtherWorkersAfterTheWebServer() {
    queue.add("a");
    queue.add("b");
    start(WithWebServer.class);
    context.getBean("second");
    List<String> events = context.getBean(Client.class).events;
    await().until(() -> events.size() == 3);
    Instant begun = Instant.now();

    context.close();

    assertThat(events)
        .containsExactly("start", "call", "call", "return", "return", "stop", "response");
    assertThat(Instant.now()).isBefore(begun.plus(WithWebServer.DRAIN.multipliedBy(2)));
  }
}
