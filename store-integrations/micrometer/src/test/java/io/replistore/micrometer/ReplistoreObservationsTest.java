package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.testing.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplistoreObservationsTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final ObservationRegistry observations = ObservationRegistry.create();
  private final List<Observation.Context> ended = new CopyOnWriteArrayList<>();

  /** Records what a tracer would see. */
  private final class Collector implements ObservationHandler<Observation.Context> {
    @Override
    public boolean supportsContext(Observation.Context context) {
      return true;
    }

    @Override
    public void onStop(Observation.Context context) {
      ended.add(context);
    }
  }

  @BeforeEach
  void observe() {
    observations.observationConfig().observationHandler(new Collector());
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void request_withinAnObservation_belongsToIt() {
    ReplistoreObservations traces = new ReplistoreObservations(store, observations);
    Observation order = Observation.start("order", observations);
    order.scoped(() -> store.async().kv().put("a", "1").join());
    order.stop();
    traces.close();
    store.kv().get("a");

    assertThat(ended).hasSize(2);
    Observation.Context put = ended.get(0);
    assertThat(put.getName()).isEqualTo("replistore.request");
    assertThat(put.getContextualName()).isEqualTo("replistore put");
    assertThat(put.getParentObservation().getContextView()).isSameAs(ended.get(1));
    assertThat(put.getLowCardinalityKeyValues())
        .extracting(tag -> tag.getKey() + "=" + tag.getValue())
        .containsExactlyInAnyOrder("member=local", "operation=put", "outcome=success");
  }

  @Test
  void request_rejected_reportsWhy() {
    try (ReplistoreObservations traces = new ReplistoreObservations(store, observations)) {
      assertThatThrownBy(() -> store.kv().put("a", "1", o -> o.lease(LeaseId.of(7))))
          .isInstanceOf(LeaseNotFoundException.class);
    }

    assertThat(ended).singleElement().extracting(Observation.Context::getError).isNotNull();
    assertThat(ended.get(0).getLowCardinalityKeyValue("outcome").getValue()).isEqualTo("refused");
  }

  @Test
  void scrape_startsNoTrace() {
    store.coordination().queue("mail").add("a");
    MeterRegistry meters = new SimpleMeterRegistry();
    try (ReplistoreMetrics metrics = new ReplistoreMetrics(store, Tags.empty());
        ReplistoreObservations traces = new ReplistoreObservations(store, observations)) {
      metrics.bindTo(meters);
      for (String name : List.of("queue.depth", "job.overdue", "config.unread")) {
        await().until(() -> meters.get("replistore." + name).gauge().value() >= 0);
      }
    }

    assertThat(ended).isEmpty();
  }

  @Test
  void backgroundRenewal_startsNoTrace() {
    try (ReplistoreObservations traces = new ReplistoreObservations(store, observations)) {
      LeaseId lease = store.leases().grant(Duration.ofMinutes(1)).id();
      store.leases().keepAlive(lease);
    }

    assertThat(ended)
        .extracting(Observation.Context::getContextualName)
        .containsExactly("replistore lease_grant");
  }

  @Test
  void recipeWrites_sentByTheStoresThreads_belongToTheirCallers() {
    try (TestCluster cluster = TestCluster.open()) {
      ReplicatedStore member = cluster.leader().store();
      SharedCounter counter = member.coordination().counter("c");
      var semaphore = member.coordination().semaphore("s", 100);
      assertThat(semaphore.tryAcquire(1)).isPresent();
      List<Runnable> calls =
          List.of(
              counter::incrementAndGet,
              counter::incrementAndGetAsync,
              counter::incrementAndGetAsync,
              counter::incrementAndGet,
              () -> counter.compareAndSetAsync(4, 0).join(),
              () -> member.coordination().lock("l").tryLockAsync().join(),
              () -> semaphore.tryAcquireAsync(100).join());
      try (ReplistoreObservations traces = new ReplistoreObservations(member, observations)) {
        List<Observation> callers = new ArrayList<>();
        for (Runnable call : calls) {
          Observation caller = Observation.start("caller", observations);
          callers.add(caller);
          caller.scoped(call);
        }

        callers.addAll(List.copyOf(callers.subList(5, 7))); // the spans of the two acquisitions
        await().until(() -> ended.size() >= callers.size());
        assertThat(ended)
            .<Object>extracting(Observation.Context::getParentObservation)
            .containsExactlyInAnyOrderElementsOf(callers);
        assertThat(ended)
            .extracting(Observation.Context::getContextualName)
            .containsOnly(
                "replistore txn", "replistore acquire lock", "replistore acquire semaphore");
      }
    }
  }

  @Test
  void acquisition_hasItsNameOnlyAsAHighCardinalityAttribute() {
    try (ReplistoreObservations traces = new ReplistoreObservations(store, observations)) {
      assertThat(store.coordination().lock("order/42").tryLock()).isPresent();
    }

    Observation.Context span = ended.get(ended.size() - 1);
    assertThat(span.getName()).isEqualTo("replistore.acquisition");
    assertThat(span.getHighCardinalityKeyValue("name").getValue()).isEqualTo("order/42");
    assertThat(span.getLowCardinalityKeyValues())
        .extracting(tag -> tag.getKey() + "=" + tag.getValue())
        .containsExactlyInAnyOrder("member=local", "recipe=lock", "outcome=success");
  }
}
