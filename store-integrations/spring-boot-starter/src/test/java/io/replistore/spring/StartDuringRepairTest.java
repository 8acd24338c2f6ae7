package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.gateway.EtcdGateway;
import io.replistore.spring.LiveConfigurationsTest.Limits;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@NeedsSockets
class StartDuringRepairTest {
  private final InMemoryStorage storage = new InMemoryStorage();
  private final ReplicatedStore store =
      LocalStore.open(storage, StoreLimits.DEFAULT, Optional.empty());
  private final ApplicationContextRunner runner =
      ReplistoreAutoConfigurationTest.MEMORY
          .withBean(ReplicatedStore.class, () -> store)
          .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
          .withPropertyValues("replistore.request-timeout=100ms");

  @Test
  void start_withoutStoredValues_succeedsAndFollowsTheRepair() throws Exception {
    Runnable repair = damage();

    runner
        .withPropertyValues("replistore.gateway.listen=127.0.0.1:0")
        .run(context -> {
          assertThat(context).hasNotFailed().hasSingleBean(EtcdGateway.class);
          context.getBean(LeaderElections.class).join("jobs");

          repair.run();

          await().until(() -> context.getBean(LeaderElections.class).isLeader("jobs"));
        });
  }

  @Test
  void start_withStoredValues_waitsForTheRepair_S9_12() throws Exception {
    store.kv().put("/config/limits/rate", "200");
    store.kv().put("/config/app/greeting", "hello");
    Runnable repair = damage();
    FutureTask<?> start =
        new FutureTask<>(() ->
            runner
                .withUserConfiguration(LiveConfigurationsTest.Application.class)
                .withPropertyValues("replistore.config.prefix=/config/app/")
                .run(context -> {
                  assertThat(context.getBean(Limits.class).rate()).isEqualTo(200);
                  assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("hello");
                }));
    Thread thread = Thread.ofPlatform().daemon().start(start);
    await().atMost(Duration.ofMinutes(1)).until(() -> start.isDone() || awaitsLoad(thread));

    repair.run();

    start.get(1, TimeUnit.MINUTES);
  }

  private static boolean awaitsLoad(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("awaitLoad"));
  }

  /** Returns the repair. */
  private Runnable damage() throws ReflectiveOperationException {
    InMemoryStorage ofCluster = storage.copy();
    Field field = store.getClass().getDeclaredField("state");
    field.setAccessible(true);
    LocalState state = (LocalState) field.get(store);
    StandaloneHost host = (StandaloneHost) state.host();
    host.update(now -> now.awaitingRepair(new CorruptionException("damaged")));
    state.onSuspended();
    return () -> {
      state.restartOn(() -> ofCluster);
      state.resume(revision -> host.update(now -> now.servingFrom(revision)));
    };
  }
}
