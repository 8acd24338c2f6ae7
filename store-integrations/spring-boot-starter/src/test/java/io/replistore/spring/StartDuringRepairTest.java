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
import java.util.Optional;
import org.junit.jupiter.api.Test;

@NeedsSockets
class StartDuringRepairTest {
  @Test
  void start_memberIsRepairing_succeedsAndFollowsTheRepairedData() throws Exception {
    InMemoryStorage storage = new InMemoryStorage();
    ReplicatedStore store = LocalStore.open(storage, StoreLimits.DEFAULT, Optional.empty());
    store.kv().put("/config/limits/rate", "200");
    store.kv().put("/config/app/greeting", "hello");
    InMemoryStorage ofCluster = storage.copy();
    Field field = store.getClass().getDeclaredField("state");
    field.setAccessible(true);
    LocalState state = (LocalState) field.get(store);
    StandaloneHost host = (StandaloneHost) state.host();
    host.update(now -> now.awaitingRepair(new CorruptionException("damaged")));
    state.onSuspended();

    ReplistoreAutoConfigurationTest.MEMORY
        .withBean(ReplicatedStore.class, () -> store)
        .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
        .withUserConfiguration(LiveConfigurationsTest.Application.class)
        .withPropertyValues(
            "replistore.request-timeout=100ms",
            "replistore.config.prefix=/config/app/",
            "replistore.gateway.listen=127.0.0.1:0")
        .run(context -> {
          assertThat(context).hasNotFailed().hasSingleBean(EtcdGateway.class);
          context.getBean(LeaderElections.class).join("jobs");
          assertThat(context.getBean(Limits.class).rate()).isEqualTo(100);

          state.restartOn(() -> ofCluster);
          state.resume(revision -> host.update(now -> now.servingFrom(revision)));

          await().until(() -> context.getBean(Limits.class).rate() == 200);
          await().until(() -> context.getEnvironment().containsProperty("greeting"));
          await().until(() -> context.getBean(LeaderElections.class).isLeader("jobs"));
        });
  }
}
