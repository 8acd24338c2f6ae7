package io.replistore.micrometer;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.internal.MessageText;
import org.jspecify.annotations.Nullable;

/**
 * Records each request to a member as an {@link Observation}, and so as a span in the application's
 * trace. Its name is {@value #NAME}, and it has the same tags as the metric {@code
 * replistore.requests}. No key or value ever becomes a tag.
 *
 * <p>Each acquisition of a lock or of permits is an observation {@value #ACQUISITION_NAME} with the
 * tags of the metric {@code replistore.acquisitions}. The recipe's name is its high-cardinality
 * attribute {@code name}.
 *
 * <p>Automatic lease renewals by sessions and the reads for gauges start no traces.
 *
 * <pre>{@code
 * new ReplistoreObservations(store, observationRegistry);
 * }</pre>
 *
 * <p>An addition to a counter, {@code compareAndSetAsync}, {@code tryLockAsync} and {@code
 * tryAcquireAsync} are each one {@code txn} of their caller, in traces and in {@code
 * replistore.requests}. That includes their reads and retries, and holds even if concurrent
 * additions share a write. Other requests that a recipe sends from the store's threads, such as the
 * checks of a waiting lock, have no parent span.
 */
public final class ReplistoreObservations implements AutoCloseable {
  /** The name of the observations of requests. */
  public static final String NAME = "replistore.request";

  /** The name of the observations of acquisitions. */
  public static final String ACQUISITION_NAME = "replistore.acquisition";

  private final ObservationRegistry registry;
  private final String member;
  private final Subscription subscription;

  /** Observes {@code store} until this is closed. Costs nothing if {@code registry} is a no-op. */
  public ReplistoreObservations(ReplicatedStore store, ObservationRegistry registry) {
    this.registry = registry;
    this.member = store.cluster().self().name();
    this.subscription =
        registry.isNoop() ? () -> {} : store.monitoring().addTimingListener(new Requests());
  }

  /** Stops observing requests. */
  @Override
  public void close() {
    subscription.close();
  }

  private final class Requests implements TimingListener {
    @Override
    public TimingListener onRequestBegun(Operation operation) {
      if (ReadingThread.isCurrent()
          || (operation == Operation.LEASE_KEEP_ALIVE
              && registry.getCurrentObservation() == null)) {
        return this;
      }
      String name = TimingMeters.lower(operation);
      return new Request(
          Observation.createNotStarted(NAME, registry)
              .contextualName("replistore " + name)
              .lowCardinalityKeyValues(KeyValues.of("member", member, "operation", name))
              .start());
    }

    @Override
    public TimingListener onAcquisitionBegun(AcquisitionKind kind, String name) {
      String recipe = TimingMeters.lower(kind);
      return new Request(
          Observation.createNotStarted(ACQUISITION_NAME, registry)
              .contextualName("replistore acquire " + recipe)
              .lowCardinalityKeyValues(KeyValues.of("member", member, "recipe", recipe))
              .highCardinalityKeyValue("name", MessageText.line(name))
              .start());
    }
  }

  /** A request or an acquisition in progress. It may complete on any thread. */
  private record Request(Observation observation) implements TimingListener {
    @Override
    public void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {
      stop(TimingMeters.outcome(failure), failure);
    }

    @Override
    public void onAcquisition(
        AcquisitionKind kind, boolean acquired, @Nullable Throwable failure, long nanos) {
      stop(TimingMeters.acquisitionOutcome(acquired, failure), failure);
    }

    private void stop(String outcome, @Nullable Throwable failure) {
      if (failure != null) {
        observation.error(failure);
      }
      observation.lowCardinalityKeyValue("outcome", outcome).stop();
    }
  }
}
