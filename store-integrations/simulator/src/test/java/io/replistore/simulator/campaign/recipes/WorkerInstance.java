package io.replistore.simulator.campaign.recipes;

import static io.replistore.simulator.campaign.recipes.WorkerWorld.BACKOFF_MAX;
import static io.replistore.simulator.campaign.recipes.WorkerWorld.BACKOFF_MIN;
import static io.replistore.simulator.campaign.recipes.WorkerWorld.ITEM_TIMEOUT;
import static io.replistore.simulator.campaign.recipes.WorkerWorld.QUEUE;
import static io.replistore.simulator.campaign.recipes.WorkerWorld.STEP;

import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.simulator.campaign.check.DeliveryLedger.Cost;
import io.replistore.simulator.campaign.check.DeliveryLedger.Delivery;
import io.replistore.simulator.campaign.recipes.WorkItem.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * An application instance of {@link WorkerCampaignTest}, whose handler checks each of its calls.
 */
final class WorkerInstance extends LossyInstance {
  private final WorkerWorld world;
  final int concurrency;
  final Map<Long, Call> running = new LinkedHashMap<>();
  final Set<WorkItem> failedSinceSuccess = new HashSet<>();
  boolean isSick;
  boolean hasSeenOutage;
  boolean hasFailedSlowly;
  int stuck;

  /** When the latest call began that has succeeded. */
  Duration lastSuccess = Duration.ofSeconds(-1);

  Duration lastSuccessEnd = lastSuccess;

  private @Nullable Run current;

  WorkerInstance(WorkerWorld world, String name) {
    super(world.dice, world.store, name);
    this.world = world;
    concurrency = world.dice.oneOf(1, 2, 4);
    failOneIn(world.hasFaults ? world.dice.oneOf(0, 6, 20) : 0);
  }

  void start() {
    Run started = new Run();
    current = started;
    failedSinceSuccess.clear();
    hasSeenOutage = false;
    started.worker =
        recipes
            .queue(QUEUE, o -> o.deliveriesMax(world.limit))
            .worker(claim -> new Call(started, claim).handle(), this::options);
  }

  private WorkerOptions options(WorkerOptions defaults) {
    WorkerOptions options =
        defaults
            .concurrency(concurrency)
            .backoff(BACKOFF_MIN, BACKOFF_MAX)
            .itemTimeout(ITEM_TIMEOUT)
            .drainTimeout(Duration.ofMillis(world.dice.oneOf(0, 1_000)));
    return world.isDeclared ? options.outage(e -> e instanceof ConnectException) : options;
  }

  void stop() {
    Run stopped = current;
    current = null;
    if (stopped != null) {
      stopped.isClosing = true;
      stopped.worker.close();
      world.check(!stopped.hasPoliteCalls(), "close() has returned before a handler of " + name);
      stopped.isClosed = true;
    }
  }

  boolean works() {
    return current != null && !isDisconnected();
  }

  /** One worker of an instance. */
  private static final class Run {
    QueueWorker worker;
    int politeCalls;
    boolean isClosing;
    boolean isClosed;

    boolean hasPoliteCalls() {
      return politeCalls > 0;
    }
  }

  /** One call of the handler. */
  final class Call {
    private final Run run;
    final Claim claim;
    final WorkItem item;
    private final Delivery delivery;
    private final Duration began = world.simulation.elapsed();

    Call(Run run, Claim claim) {
      this.run = run;
      this.claim = claim;
      item = world.items.get(claim.utf8());
      delivery = item.ledger.onDelivery(claim);
    }

    void handle() throws IOException {
      world.check(!run.isClosed, item.name + " was delivered to a closed worker");
      world.check(!item.mustBeCompleted, "12.2: " + item.name + " was delivered after its success");
      world.check(
          began.compareTo(item.notBefore) >= 0, "12.8: " + item.name + " skipped its backoff");
      boolean isPolite = item.kind != Kind.IGNORES_INTERRUPTS;
      run.politeCalls += isPolite ? 1 : 0;
      world.check(world.hasFaults || run.politeCalls <= concurrency, "too many concurrent calls");
      item.calls++;
      item.isRunning = true;
      item.idleWait = Duration.ZERO;
      running.values().forEach(this::checkBeside);
      running.put(claim.token().value(), this);
      try {
        work();
      } finally {
        run.politeCalls -= isPolite ? 1 : 0;
        running.remove(claim.token().value());
        item.isRunning = false;
        item.failed = world.simulation.elapsed();
        item.due = item.failed.plus(BACKOFF_MAX);
        item.mayBeForgiven |= delivery.cost != Cost.CHARGED;
      }
    }

    /** An item whose first delivery has crashed is suspect if its second one is the last. */
    private void checkBeside(Call other) {
      boolean isSuspect =
          world.limit == 2
              && other.item.hasCrashed
              && other.item.calls == 2
              && other.delivery.count == 2;
      Duration age = began.minus(other.began);
      world.check(
          !isSuspect
              || !other.claim.isHeld()
              || age.compareTo(STEP) < 0
              || age.compareTo(ITEM_TIMEOUT.minus(STEP)) > 0,
          "12.3: " + item.name + " starts beside the suspect " + other.item.name);
    }

    private void work() throws IOException {
      if (world.isDown || isSick) {
        failWithOutage();
      }
      boolean isFirst = item.calls == 1;
      switch (item.kind) {
        case GOOD -> succeedAfter(world.dice.below(300));
        case SLOW -> succeedAfter(4_000 + world.dice.below(4_000));
        case FAILS_ONCE -> {
          if (isFirst) {
            failWithItem();
          }
          succeedAfter(0);
        }
        case RELEASES_ONCE -> {
          if (isFirst) {
            charge(BACKOFF_MIN);
            claim.release(BACKOFF_MIN);
          } else {
            succeedAfter(0);
          }
        }
        case BAD -> failWithItem();
        case UNREACHABLE -> failWithOutage();
        case TIMES_OUT -> succeedAfter(60_000);
        case IGNORES_INTERRUPTS -> hang();
      }
    }

    private void succeedAfter(int millis) {
      try {
        Thread.sleep(millis);
      } catch (InterruptedException e) {
        onInterrupted();
        return; // The delivery has failed nevertheless.
      }
      world.check(item.kind.canSucceed(), "12.9: " + item.name + " has outlasted its itemTimeout");
      item.hasSucceeded = true;
      item.mustBeCompleted = !world.hasFaults && !run.isClosing;
      lastSuccess = max(lastSuccess, began);
      lastSuccessEnd = world.simulation.elapsed();
      failedSinceSuccess.clear();
      hasSeenOutage = false;
      hasFailedSlowly = false;
    }

    private void onInterrupted() {
      hasFailedSlowly = true;
      boolean isEarly =
          world.simulation.elapsed().minus(began).compareTo(ITEM_TIMEOUT.minus(STEP)) < 0;
      world.check(
          !isEarly || run.isClosing || !claim.isHeld(), item.name + " was interrupted early");
      if (isEarly && !world.hasFaults) {
        delivery.cost = Cost.FORGIVEN;
      }
    }

    private void hang() {
      stuck++;
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(18);
      while (System.nanoTime() < end) {
        LockSupport.parkNanos(end - System.nanoTime());
        Thread.interrupted();
      }
      stuck--;
      hasFailedSlowly = true;
    }

    private void failWithItem() throws IOException {
      if (world.isDeclared && !run.isClosing) {
        charge(BACKOFF_MIN.dividedBy(2));
      }
      onFailure();
      throw new IOException("a bad item");
    }

    private void failWithOutage() throws IOException {
      // A claim precedes its call, so a success that began just after the failure proves nothing.
      boolean hasOtherSucceeded = lastSuccess.compareTo(item.failed.minus(STEP)) > 0;
      if (world.isDeclared && !world.hasFaults && !(item.mayBeForgiven && hasOtherSucceeded)) {
        delivery.cost = Cost.FORGIVEN;
      }
      hasSeenOutage = true;
      onFailure();
      throw new IOException("wrapped", new ConnectException("refused"));
    }

    private void onFailure() {
      // The worker may learn of a concurrent success only after this failure.
      boolean followsSuccess = world.simulation.elapsed().minus(lastSuccessEnd).toMillis() > 10;
      if (run.equals(current) && followsSuccess) {
        failedSinceSuccess.add(item);
      }
    }

    private void charge(Duration delay) {
      delivery.cost = Cost.CHARGED;
      item.notBefore =
          world.hasFaults ? Duration.ZERO : world.simulation.elapsed().plus(delay).minusMillis(2);
    }
  }

  private static Duration max(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
