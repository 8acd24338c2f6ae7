package io.replistore.client.internal;

import io.replistore.api.cluster.TimingListener.Operation;
import io.replistore.client.internal.transport.Loop;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.frontend.BlockingCalls;
import io.replistore.core.internal.frontend.Callbacks;
import io.replistore.core.internal.frontend.LatencyRecorder;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Hands the outcome of a request to the application. Requests complete on the event loop, so timing
 * listeners and dependent stages are kept off it here.
 *
 * @param timeout that of requests that have none
 */
record Waits(Loop loop, LatencyRecorder timings, Duration timeout) {
  Deadline deadline(Optional<Duration> own) {
    return Deadline.after(own.orElse(timeout), loop);
  }

  <T> T read(Operation operation, Supplier<CompletableFuture<T>> request) {
    return timings.measure(operation, () -> BlockingWaits.result(request.get()));
  }

  <T> T write(Operation operation, Supplier<CompletableFuture<T>> request) {
    return timings.measure(operation, () -> BlockingCalls.forWrite(request.get()));
  }

  <T> CompletableFuture<T> later(
      Operation operation, Callbacks callbacks, Supplier<CompletableFuture<T>> request) {
    return timings.measureLater(operation, () -> callbacks.after(request, Function.identity()));
  }
}
