package io.replistore.core.internal.common.time;

import io.replistore.api.cluster.TimingListener.AcquisitionKind;
import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.api.cluster.TimingListener.RecipeEvent;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Reports requests to the timing listeners of a store, and thus to its metrics and traces. */
public interface RequestTimings {
  /** Measures a blocking request. */
  <T> T measure(Operation operation, Supplier<T> request);

  /** Measures an asynchronous request. */
  <T> CompletableFuture<T> measureLater(
      Operation operation, Supplier<CompletableFuture<T>> request);

  /** Runs {@code step} without measuring the requests that it begins on this thread. */
  <T> T unmeasured(Supplier<T> step);

  /** Begins to measure an acquisition, on the caller's thread. */
  AcquisitionTimer beginAcquisition(AcquisitionKind kind, String name);

  /** Counts an event. */
  void onRecipeEvent(RecipeEvent event);
}
