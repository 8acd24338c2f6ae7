package io.replistore.simulator.campaign.workload;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.LockKind;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.coordination.FencedLock;
import io.replistore.api.coordination.FencedReadWriteLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.HeldPermits;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.check.Holders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Locks, read-write locks and semaphores exclude as documented, and are free in the end. */
final class LockWorkload extends RecipeWorkload {
  private static final String NAME = "resource";
  private static final int PERMITS = 3;
  private static final int READERS_MAX = 1_000;

  private enum Kind {
    LOCK,
    READ_WRITE_LOCK,
    SEMAPHORE
  }

  private final Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
  private final int capacity =
      switch (kind) {
        case LOCK -> 1;
        case READ_WRITE_LOCK -> READERS_MAX;
        case SEMAPHORE -> PERMITS;
      };
  private final Holders holders = newHolders(kind.name(), capacity);
  private final List<ReplicatedStore> writers = new ArrayList<>();

  LockWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  public boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    Supplier<SessionRecipes> sessions = sessions(store);
    repeat(1_500, () -> use(store, sessions.get()));
    if (oneIn(2) || store.cluster().members().size() == 1) {
      Supplier<SessionRecipes> more = sessions(store);
      repeat(3_000, () -> use(store, more.get()));
    }
  }

  private void use(ReplicatedStore store, SessionRecipes recipes) {
    switch (kind) {
      case LOCK -> use(store, recipes.lock(NAME), capacity);
      case READ_WRITE_LOCK -> {
        FencedReadWriteLock lock = recipes.readWriteLock(NAME);
        boolean isWriter = oneIn(3);
        use(store, isWriter ? lock.writeLock() : lock.readLock(), isWriter ? capacity : 1);
      }
      case SEMAPHORE -> {
        FencedSemaphore semaphore = recipes.semaphore(NAME, PERMITS);
        int permits = 1 + random.nextInt(PERMITS);
        if (oneIn(4)) {
          useScoped(store, permits, work -> semaphore.withPermitsAsync(permits, timeout(), work));
          return;
        }
        if (oneIn(8)) {
          abandon(semaphore.acquireAsync(permits, timeout()), HeldPermits::closeAsync);
          return;
        }
        if (oneIn(2)) {
          Optional<HeldPermits> later =
              oneIn(4)
                  ? awaitOrCancel(store, semaphore.tryAcquireAsync(permits)).flatMap(held -> held)
                  : awaitOrCancel(store, semaphore.acquireAsync(permits, timeout()));
          later.ifPresent(held -> hold(store, held, permits, () -> await(held.closeAsync())));
          return;
        }
        Optional<HeldPermits> acquired =
            oneIn(4)
                ? semaphore.tryAcquire(permits)
                : Optional.of(semaphore.acquire(permits, timeout()));
        acquired.ifPresent(held -> hold(store, held, permits, held::close));
      }
    }
  }

  private void use(ReplicatedStore store, FencedLock lock, int weight) {
    if (oneIn(4)) {
      useScoped(store, weight, work -> lock.withLockAsync(timeout(), work));
      return;
    }
    if (oneIn(8)) {
      abandon(lock.lockAsync(timeout()), HeldLock::closeAsync);
      return;
    }
    if (oneIn(2)) {
      Optional<HeldLock> later =
          oneIn(4)
              ? awaitOrCancel(store, lock.tryLockAsync()).flatMap(held -> held)
              : awaitOrCancel(store, lock.lockAsync(timeout()));
      later.ifPresent(held -> hold(store, held, weight, () -> await(held.closeAsync())));
      return;
    }
    Optional<HeldLock> acquired = oneIn(4) ? lock.tryLock() : Optional.of(lock.lock(timeout()));
    acquired.ifPresent(held -> hold(store, held, weight, held::close));
  }

  /** The work runs on this thread, and may fail or outlast the cancellation of its result. */
  private void useScoped(
      ReplicatedStore store,
      int weight,
      Function<Function<Fenced, CompletionStage<Boolean>>, CompletableFuture<Boolean>> scope) {
    CompletableFuture<Fenced> started = new CompletableFuture<>();
    CompletableFuture<Boolean> work = new CompletableFuture<>();
    CompletableFuture<Boolean> result = scope.apply(held -> started.complete(held) ? work : null);
    var _ = result.exceptionally(started::completeExceptionally);
    Optional<Fenced> granted = awaitOrCancel(store, started);
    if (granted.isEmpty() || oneIn(3)) {
      result.cancel(false);
    }
    granted.ifPresent(held -> hold(store, held, weight, () -> end(work)));
  }

  private void end(CompletableFuture<Boolean> work) {
    if (oneIn(3)) {
      work.completeExceptionally(new IllegalStateException("the work has failed"));
    } else {
      work.complete(true);
    }
  }

  /**
   * Cancels only the stage that releases. The request is cancelled too late to release anything.
   */
  private <H> void abandon(
      CompletableFuture<H> request, Function<H, CompletionStage<Void>> release) {
    CompletableFuture<Void> stage = request.thenCompose(release);
    pause(10);
    stage.cancel(false);
    pause(2_000);
    request.cancel(false);
  }

  private <T> Optional<T> awaitOrCancel(ReplicatedStore store, CompletableFuture<T> request) {
    if (oneIn(3)) {
      pause(oneIn(2) ? 10 : 500);
      if (request.cancel(false)) {
        return Optional.empty();
      }
    }
    pause(100);
    if (!request.isDone()) {
      criticalStep(store);
    }
    return Optional.of(await(request));
  }

  private Duration timeout() {
    return oneIn(8)
        ? Duration.ZERO
        : Duration.ofMillis(
            1 + random.nextInt(new Dice(simulation).oneOf(50, 4_000, 4_000, 20_000)));
  }

  private void hold(ReplicatedStore store, Fenced held, int weight, Runnable release) {
    try {
      Holders.Holder holder = holders.add(held, weight);
      holder.observe();
      holder.write(store);
      work();
      holder.observe();
      if (holder.write(store)) {
        writers.add(store);
      }
    } finally {
      criticalStep(store);
      release.run();
    }
  }

  @Override
  public void operate(ReplicatedStore part) {
    holders.release(part, LockKind.valueOf(kind.name()), NAME);
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    awaitEach("writes as a holder", writers);
    stop();
    ReplicatedStore store = storeOf(cluster.leader());
    eventually(
        "no key of a holder or waiter is left",
        () ->
            store.kv().stream(KeyRange.prefix("/coordination/"))
                .noneMatch(entry -> entry.key().utf8().contains("/" + NAME + "/")));
  }
}
