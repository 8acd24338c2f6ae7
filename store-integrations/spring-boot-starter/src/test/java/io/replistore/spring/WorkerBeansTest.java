package io.replistore.spring;

import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Workers and jobs that are beans call the application only while its context runs. */
class WorkerBeansTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final SharedQueue queue = store.coordination().queue("q");
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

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
          .worker(
              leadership -> {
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
      return () ->
          await().during(Duration.ofMillis(200)).until(() -> calls.isEmpty() && !hasWorkers(store));
    }
  }

  private static boolean hasWorkers(ReplicatedStore store) {
    return store.kv().stream(KeyRange.prefix("/coordination/"))
        .map(KeyValue::keyUtf8)
        .anyMatch(key -> key.contains("/q/line/") || key.contains("/election/"));
  }

  @AfterEach
  void close() {
    context.close();
    store.close();
  }

  private Set<String> start() {
    context.registerBean(ReplicatedStore.class, () -> store);
    context.register(Application.class);
    context.refresh();
    return context.getBean(Application.class).calls;
  }

  @Test
  void beans_runFromTheStartToTheStop_andAgainAfterARestart() {
    queue.add("early");
    Set<String> calls = start();
    await().until(() -> calls.equals(Set.of("early", "leader", "job")));

    context.stop();

    await().until(() -> !hasWorkers(store));
    calls.clear();
    queue.add("late");
    await().during(Duration.ofMillis(200)).until(calls::isEmpty);
    context.start();
    await().until(() -> calls.equals(Set.of("late", "leader", "job")));
  }

  @Test
  void beanThatTheApplicationHasClosed_staysClosed() {
    Set<String> calls = start();
    context.getBean(QueueWorker.class).close();

    context.stop();
    calls.clear();
    queue.add("a");
    context.start();

    await().during(Duration.ofMillis(200)).until(() -> calls.equals(Set.of("leader", "job")));
  }
}
