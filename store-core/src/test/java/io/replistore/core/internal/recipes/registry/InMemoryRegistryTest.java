package io.replistore.core.internal.recipes.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.registry.Registration;
import io.replistore.api.registry.Registration.State;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InMemoryRegistryTest extends RegistryContract {
  private final ManualTicker ticker = new ManualTicker();

  @Override
  protected ReplicatedStore open() {
    return InMemoryStore.create(o -> o.ticker(ticker));
  }

  /** Without threads, re-registration completes before the call returns. */
  @Test
  void states_ofARegistration_areReportedInOrder() {
    List<State> states = new ArrayList<>();
    try (ReplicatedStore store = open()) {
      ServiceInstance instance = ServiceInstance.of("orders", "a");
      Registration registration = store.coordination().registry("r").register(instance);
      registration.addListener(states::add);
      ticker.advance(Duration.ofHours(1));
      assertThat(states).containsExactly(State.REGISTERED);
      store.leases().revoke(store.leases().list().leases().get(0));
      registration.update(Map.of("a", "b"));
      registration.close();
    }
    assertThat(states)
        .containsExactly(State.REGISTERED, State.REJOINING, State.REGISTERED, State.CLOSED);
  }

  @Test
  void services_ofManyInstances_readsAPageOfEachAtOneRevision() {
    try (ReplicatedStore store = open()) {
      String directory = "/coordination/registry/r/";
      for (int i = 0; i < 2_000; i++) {
        store.kv().put(directory + "large/" + i, "");
      }
      List<String> expected = new ArrayList<>(List.of("large"));
      for (int i = 100; i < 400; i++) {
        store.kv().put(directory + "large" + i + "/a", "");
        expected.add("large" + i);
      }
      AtomicInteger pages = new AtomicInteger();
      store
          .monitoring()
          .addTimingListener(
              new TimingListener() {
                @Override
                public void onRequest(
                    Operation operation, @Nullable Throwable failure, long nanos) {
                  if (operation == Operation.RANGE) {
                    store.kv().put(directory + "later" + pages.incrementAndGet() + "/a", "");
                  }
                }
              });

      assertThat(store.coordination().registry("r").services()).containsExactlyElementsOf(expected);
      assertThat(pages).hasValue(3);
    }
  }
}
