package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The life cycle of a set of elections or partition groups. This instance participates from the
 * start, or an earlier call, until the stop and the return of its runs. Thread-safe.
 */
public final class JobRegistry {
  private static final Log log = Slf4jLog.of(JobRegistry.class);

  private enum State {
    NEW,
    RUNNING,
    STOPPED
  }

  private final Supplier<JobHost> host;
  private final AtomicReference<State> state = new AtomicReference<>(State.NEW);

  /** Entries stay after a stop, because running jobs still need their guards. */
  private final Map<String, Ownership> byName = new ConcurrentSkipListMap<>();

  private final List<Consumer<Ownership>> listeners = new CopyOnWriteArrayList<>();

  public JobRegistry(Supplier<JobHost> host) {
    this.host = host;
  }

  public JobHost host() {
    return host.get();
  }

  /** Does not join it. */
  public Ownership of(JobScope scope) {
    return byName.computeIfAbsent(scope.name(), name -> new Ownership(scope, host(), this));
  }

  public Optional<Ownership> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Those that this instance has joined for good, sorted by name. */
  public List<Ownership> joined() {
    return byName.values().stream().filter(Ownership::isPermanent).toList();
  }

  /** Calls {@code listener} at least once for each that is joined, now or later. */
  public void forEachJoined(Consumer<Ownership> listener) {
    listeners.add(listener);
    joined().forEach(listener);
  }

  void onJoined(Ownership ownership) {
    listeners.forEach(listener -> listener.accept(ownership));
  }

  public void start() {
    if (state.getAndSet(State.RUNNING) == State.STOPPED) {
      byName.values().forEach(Ownership::onRestart);
    }
    joined().forEach(Ownership::join);
  }

  /** Leaves, and waits for that for a limited time. */
  public void stop() {
    await(stopOnce(), JobShutdown.STOP_TIMEOUT);
  }

  /** Leaves, and then calls {@code callback}. */
  public void stop(Runnable callback) {
    var _ = stopOnce().whenComplete((left, e) -> callback.run());
  }

  /** Only one caller waits: listeners that stop this at once must not wait for each other. */
  private CompletableFuture<Void> stopOnce() {
    return state.getAndSet(State.STOPPED) == State.STOPPED
        ? CompletableFuture.completedFuture(null)
        : leave();
  }

  /** Leaves with or without an earlier stop, and interrupts the remaining runs. */
  public void destroy() {
    state.set(State.STOPPED);
    CompletableFuture<Void> left = leave();
    interruptRuns();
    await(left, JobShutdown.INTERRUPT_TIMEOUT);
  }

  /** Interrupts the running jobs. Each keeps its hold until it returns. */
  public void interruptRuns() {
    byName.values().forEach(Ownership::interruptRuns);
  }

  private CompletableFuture<Void> leave() {
    return CompletableFuture.allOf(
        byName.values().stream().map(Ownership::leave).toArray(CompletableFuture<?>[]::new));
  }

  private void await(CompletableFuture<Void> left, Duration timeout) {
    JobShutdown.await(
        left,
        timeout,
        () ->
            log.warn(
                "a job or a leadership listener has not returned, and may overlap with the next"
                    + " owner once the store closes names={} waited={}",
                MessageText.line(byName.keySet().toString(), 1_000),
                timeout));
  }

  public boolean isRunning() {
    return state.get() == State.RUNNING;
  }

  boolean isStopped() {
    return state.get() == State.STOPPED;
  }
}
