package io.replistore.simulator;

import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.error.IndeterminateException;
import io.replistore.simulator.device.ApiBoundary;
import io.replistore.simulator.device.ApiBoundary.Call;
import io.replistore.simulator.device.ApiCall;
import io.replistore.simulator.device.Tally;
import io.replistore.simulator.device.World;
import io.replistore.simulator.runtime.CodeHooks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Injects {@link Fault#LATE_RETURN} or {@link Fault#UNKNOWN_OUTCOME} until it is stopped. A fault
 * of a few seconds would miss the calls that a process makes only once, at its start, so this lasts
 * as long as {@code injectFaults}, and prefers rare call sites.
 */
final class CallFaults implements ApiBoundary.Interceptor {
  private static final double FIRST_CHANCE = 0.5;
  private static final double LATE_STARTUP_CHANCE = 0.9;
  private static final double STEADY_CHANCE = 0.005;
  private static final Duration LATE_MIN = Duration.ofMillis(100);

  private final World world;
  private final Fault kind;
  private final int number;
  private final Random random;
  private final Predicate<String> isTarget;

  /** Counted down while the fault is not active. */
  private CountDownLatch open = new CountDownLatch(0);

  /** {@code isTarget} selects processes by name. */
  CallFaults(World world, Fault kind, int number, Random random, Predicate<String> isTarget) {
    this.world = world;
    this.kind = kind;
    this.number = number;
    this.random = random;
    this.isTarget = isTarget;
  }

  void start() {
    open = new CountDownLatch(1);
    world.api().add(this);
  }

  /** Also lets the calls return that are still late. */
  void stop() {
    world.api().remove(this);
    open.countDown();
  }

  @Override
  public void onReturn(Call call) {
    if (hits(call)) {
      inject(call).ifPresent(CallFaults::raise);
    }
  }

  private static void raise(IndeterminateException unknown) {
    throw unknown;
  }

  /** The thread that completes {@code future} also completes the result, as the API promises. */
  @Override
  public CompletableFuture<?> onFuture(Call call, CompletableFuture<?> future) {
    if (future.isDone() || !hits(call)) {
      return future;
    }
    LateFuture result = new LateFuture();
    var _ =
        future.whenComplete((value, failure) -> {
          Throwable thrown = failure != null ? failure : inject(call).orElse(null);
          if (thrown != null) {
            result.completeExceptionally(thrown);
          } else if (isHold(value) && result.isAbandoned()) {
            result.cancel(false);
            release(value);
          } else if (!result.complete(value)) {
            release(value);
          }
        });
    // Cancelling an acquisition, or letting it time out, withdraws it.
    var _ = result.whenComplete((value, failure) -> future.cancel(false));
    return result;
  }

  /** Like the store's future of an acquisition, it knows when no stage would receive its value. */
  private static final class LateFuture extends CompletableFuture<@Nullable Object> {
    private final List<CompletableFuture<?>> stages = new ArrayList<>();

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      CompletableFuture<U> stage = new CompletableFuture<>();
      stages.add(stage);
      return stage;
    }

    /** The first stage is the one that withdraws the call. */
    boolean isAbandoned() {
      return stages.size() > 1
          && getNumberOfDependents() <= stages.size()
          && stages.stream().skip(1).allMatch(CompletableFuture::isDone);
    }
  }

  private static boolean isHold(@Nullable Object value) {
    return (value instanceof Optional<?> optional ? optional.orElse(null) : value)
        instanceof Fenced;
  }

  /** As the store does with an acquisition whose future the application has completed. */
  private static void release(@Nullable Object value) {
    Object held = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    if (held instanceof HeldLock lock) {
      var _ = lock.closeAsync();
    } else if (held instanceof HeldPermits permits) {
      var _ = permits.closeAsync();
    }
  }

  private boolean hits(Call call) {
    boolean isLate = kind == Fault.LATE_RETURN;
    double chance =
        isLate && call.isStartup()
            ? LATE_STARTUP_CHANCE
            : STEADY_CHANCE + FIRST_CHANCE / call.visits();
    return (isLate ? call.kind() != ApiCall.CHECK : call.hasWritten())
        && random.nextDouble() < chance
        && isTarget.test(call.process());
  }

  /** Waits, or returns the exception for the application. */
  private Optional<IndeterminateException> inject(Call call) {
    if (open.getCount() == 0) {
      return Optional.empty();
    }
    world.faults().add(number, kind.name());
    if (kind == Fault.LATE_RETURN) {
      delay(call);
      return Optional.empty();
    }
    world.tally().add(Tally.UNKNOWN_OUTCOMES);
    world
        .timeline()
        .add(
            "%s gets IndeterminateException from %s, which was applied"
                .formatted(call.process(), call.name()));
    return Optional.of(new IndeterminateException("the response was lost (a simulated fault)"));
  }

  /** An interrupt ends the wait, as it does in the store. */
  private void delay(Call call) {
    Duration ttl = world.holds().ttl();
    Duration min = call.isStartup() ? ttl.dividedBy(5) : LATE_MIN;
    long millis = Nemesis.between(random, min, ttl.multipliedBy(2)).toMillis();
    world.tally().add(Tally.LATE_RETURNS);
    world
        .timeline()
        .add(call.process() + " gets the result of " + call.name() + " " + millis + " ms late");
    try {
      open.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    CodeHooks.handler(); // A kill interrupts the thread.
  }
}
