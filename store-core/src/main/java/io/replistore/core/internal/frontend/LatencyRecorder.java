package io.replistore.core.internal.frontend;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.common.time.AcquisitionTimer;
import io.replistore.core.internal.common.time.RequestTimings;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.time.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures request latencies and reports them to all listeners. Without listeners, the cost is one
 * check of an empty list.
 */
public final class LatencyRecorder implements TimingListener, RequestTimings {
  private static final Log log = Slf4jLog.of(LatencyRecorder.class);

  private final Ticker ticker;
  private final List<TimingListener> listeners = new CopyOnWriteArrayList<>();
  private final ThreadLocal<@Nullable Boolean> suspended = new ThreadLocal<>();

  public LatencyRecorder(Ticker ticker) {
    this.ticker = ticker;
  }

  public Subscription add(TimingListener listener) {
    // Wrapped, so that a listener that was added twice can be removed once.
    TimingListener added = new Added(listener);
    listeners.add(added);
    return () -> listeners.remove(added);
  }

  @Override
  public <T> T measure(Operation operation, Supplier<T> request) {
    if (isOff()) {
      return request.get();
    }
    Measurement measurement = new Measurement(operation);
    try {
      T response = request.get();
      measurement.end(null);
      return response;
    } catch (Throwable e) {
      measurement.end(e);
      throw e;
    }
  }

  @Override
  public <T> CompletableFuture<T> measureLater(
      Operation operation, Supplier<CompletableFuture<T>> request) {
    if (isOff()) {
      return request.get();
    }
    Measurement measurement = new Measurement(operation);
    CompletableFuture<T> response;
    try {
      response = request.get();
    } catch (Throwable e) {
      measurement.end(e);
      throw e;
    }
    var _ = response.whenComplete((value, failure) -> measurement.end(reasonOf(value, failure)));
    return response;
  }

  @Override
  public <T> T unmeasured(Supplier<T> step) {
    if (isOff()) {
      return step.get();
    }
    suspended.set(true);
    try {
      return step.get();
    } finally {
      suspended.remove();
    }
  }

  @Override
  public AcquisitionTimer beginAcquisition(AcquisitionKind kind, String name) {
    if (listeners.isEmpty()) {
      return AcquisitionTimer.NONE;
    }
    List<TimingListener> reported = new ArrayList<>(listeners);
    reported.replaceAll(listener -> listener.onAcquisitionBegun(kind, name));
    long began = ticker.nanos();
    return (acquired, failure) -> {
      long nanos = ticker.nanos() - began;
      reported.forEach(listener -> listener.onAcquisition(kind, acquired, failure, nanos));
    };
  }

  @Override
  public void onRecipeEvent(RecipeEvent event) {
    listeners.forEach(listener -> listener.onRecipeEvent(event));
  }

  public boolean hasListeners() {
    return !listeners.isEmpty();
  }

  private boolean isOff() {
    return listeners.isEmpty() || suspended.get() != null;
  }

  /** The failure of a request, including a rejection by the state machine. */
  private static @Nullable Throwable reasonOf(Object value, @Nullable Throwable failure) {
    if (value instanceof Outcome.Rejected rejected) {
      return rejected.reason();
    }
    return failure == null ? null : Futures.cause(failure);
  }

  @Override
  public void onLogStep(LogStep step, long nanos) {
    for (TimingListener listener : listeners) {
      listener.onLogStep(step, nanos);
    }
  }

  @Override
  public void onRoundTrip(MemberId other, boolean responded, long nanos) {
    listeners.forEach(listener -> listener.onRoundTrip(other, responded, nanos));
  }

  /** One request and the listeners to notify when it ends. */
  private final class Measurement {
    private final Operation operation;
    private final List<TimingListener> reported = new ArrayList<>(listeners);
    private final long began;

    Measurement(Operation operation) {
      this.operation = operation;
      reported.replaceAll(listener -> listener.onRequestBegun(operation));
      began = ticker.nanos();
    }

    void end(@Nullable Throwable failure) {
      long nanos = ticker.nanos() - began;
      reported.forEach(listener -> listener.onRequest(operation, failure, nanos));
    }
  }

  /**
   * Wraps an application listener and contains its exceptions. The listener is also called on the
   * apply thread, where an exception would stop every member at the same entry.
   */
  private static final class Added implements TimingListener {
    private static final String NAME = "a timing listener";

    private final TimingListener listener;

    Added(TimingListener listener) {
      this.listener = Objects.requireNonNull(listener, "listener");
    }

    @Override
    public TimingListener onRequestBegun(Operation operation) {
      return begun(() -> listener.onRequestBegun(operation));
    }

    @Override
    public TimingListener onAcquisitionBegun(AcquisitionKind kind, String name) {
      return begun(() -> listener.onAcquisitionBegun(kind, name));
    }

    @SuppressWarnings("ReferenceEquality")
    private TimingListener begun(Supplier<TimingListener> call) {
      try {
        TimingListener reported = call.get();
        return reported == listener ? this : new Added(reported);
      } catch (Throwable e) { // errors too, as for every listener call
        log.warn("{} failed", NAME, e);
        return this;
      }
    }

    @Override
    public void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {
      ListenerCall.run(NAME, () -> listener.onRequest(operation, failure, nanos));
    }

    @Override
    public void onLogStep(LogStep step, long nanos) {
      ListenerCall.run(NAME, () -> listener.onLogStep(step, nanos));
    }

    @Override
    public void onAcquisition(
        AcquisitionKind kind, boolean acquired, @Nullable Throwable failure, long nanos) {
      ListenerCall.run(NAME, () -> listener.onAcquisition(kind, acquired, failure, nanos));
    }

    @Override
    public void onRecipeEvent(RecipeEvent event) {
      ListenerCall.run(NAME, () -> listener.onRecipeEvent(event));
    }

    @Override
    public void onRoundTrip(MemberId other, boolean responded, long nanos) {
      ListenerCall.run(NAME, () -> listener.onRoundTrip(other, responded, nanos));
    }
  }
}
