package io.replistore.simulator.campaign.recipes;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.check.DeliveryLedger;
import io.replistore.simulator.campaign.check.DeliveryLedger.Cost;
import io.replistore.simulator.campaign.check.DeliveryLedger.Delivery;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Queue workers keep section 12 of the semantics reference, with any options, failures, shutdowns
 * and lost responses. The store is in memory, so a seed is cheap.
 */
@NeedsProcesses
class WorkerCampaignTest {
  private static final String QUEUE = "work";
  private static final Duration STEP = Duration.ofMillis(500);
  private static final Duration BACKOFF_MIN = Duration.ofSeconds(1);
  private static final Duration BACKOFF_MAX = Duration.ofSeconds(4);
  private static final Duration ITEM_TIMEOUT = Duration.ofSeconds(10);

  /** Rule 12.10, and one step. */
  private static final Duration IDLE_WAIT_MAX = Duration.ofSeconds(3);

  /** Longer than a session's TTL, and than the retries of a few lost responses. */
  private static final Duration ORPHAN_MAX = Duration.ofSeconds(40);

  /** What the handler does with an item while its dependency works. */
  private enum Kind {
    GOOD,
    SLOW,
    FAILS_ONCE,
    RELEASES_ONCE,
    BAD,
    /** Fails with the exception of an outage. */
    UNREACHABLE,
    /** Returns normally when it is interrupted. */
    TIMES_OUT,
    IGNORES_INTERRUPTS;

    boolean canSucceed() {
      return compareTo(BAD) < 0;
    }
  }

  private Simulation simulation;
  private Dice dice;
  private ReplicatedStore store;
  private long limit;
  private boolean isDeclared;
  private boolean hasFaults;
  private boolean isDown;
  private final List<Instance> instances = new ArrayList<>();
  private final Map<String, Item> items = new LinkedHashMap<>();

  /** When each claim was first seen without a handler, by its token. */
  private final Map<Long, Duration> orphans = new HashMap<>();

  private final class Item {
    final Kind kind;
    final String name;
    final DeliveryLedger ledger;
    int calls;
    boolean isRunning;
    boolean hasSucceeded;
    boolean hasCrashed;

    /** Whether its worker has had every chance to complete it. */
    boolean mustBeCompleted;

    /** The earliest and the latest end of its backoff. */
    Duration notBefore = Duration.ZERO;

    Duration due = simulation.elapsed();

    /** When its last call ended, and whether any of them may have been forgiven. */
    Duration failed = Duration.ZERO;

    boolean mayBeForgiven;
    Duration idleWait = Duration.ZERO;

    Item(Kind kind) {
      this.kind = kind;
      name = kind + "-" + items.size();
      ledger = new DeliveryLedger(simulation, name, limit);
    }
  }

  private final class Instance extends LossyInstance {
    final int concurrency = dice.oneOf(1, 2, 4);
    final Map<Long, Call> running = new LinkedHashMap<>();
    final Set<Item> failedSinceSuccess = new HashSet<>();
    boolean isSick;
    boolean hasSeenOutage;
    boolean hasFailedSlowly;
    int stuck;

    /** When the latest call began that has succeeded. */
    Duration lastSuccess = Duration.ofSeconds(-1);

    Duration lastSuccessEnd = lastSuccess;

    @Nullable Run run;

    Instance() {
      super(dice, store, "instance-" + instances.size());
      failOneIn(hasFaults ? dice.oneOf(0, 6, 20) : 0);
    }

    void start() {
      Run started = new Run();
      run = started;
      failedSinceSuccess.clear();
      hasSeenOutage = false;
      started.worker =
          recipes
              .queue(QUEUE, o -> o.deliveriesMax(limit))
              .worker(claim -> new Call(this, started, claim).handle(), this::options);
    }

    private WorkerOptions options(WorkerOptions defaults) {
      WorkerOptions options =
          defaults
              .concurrency(concurrency)
              .backoff(BACKOFF_MIN, BACKOFF_MAX)
              .itemTimeout(ITEM_TIMEOUT)
              .drainTimeout(Duration.ofMillis(dice.oneOf(0, 1_000)));
      return isDeclared ? options.outage(e -> e instanceof ConnectException) : options;
    }

    void stop() {
      Run stopped = run;
      run = null;
      if (stopped != null) {
        stopped.isClosing = true;
        stopped.worker.close();
        check(!stopped.hasPoliteCalls(), "close() has returned before a handler of " + name);
        stopped.isClosed = true;
      }
    }

    boolean works() {
      return run != null && !isDisconnected();
    }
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
  private final class Call {
    private final Instance instance;
    private final Run run;
    private final Claim claim;
    private final Item item;
    private final Delivery delivery;
    private final Duration began = simulation.elapsed();

    Call(Instance instance, Run run, Claim claim) {
      this.instance = instance;
      this.run = run;
      this.claim = claim;
      item = items.get(claim.utf8());
      delivery = item.ledger.onDelivery(claim);
    }

    void handle() throws IOException {
      check(!run.isClosed, item.name + " was delivered to a closed worker");
      check(!item.mustBeCompleted, "12.2: " + item.name + " was delivered after its success");
      check(began.compareTo(item.notBefore) >= 0, "12.8: " + item.name + " skipped its backoff");
      boolean isPolite = item.kind != Kind.IGNORES_INTERRUPTS;
      run.politeCalls += isPolite ? 1 : 0;
      check(hasFaults || run.politeCalls <= instance.concurrency, "too many concurrent calls");
      item.calls++;
      item.isRunning = true;
      item.idleWait = Duration.ZERO;
      instance.running.values().forEach(this::checkBeside);
      instance.running.put(claim.token().value(), this);
      try {
        work();
      } finally {
        run.politeCalls -= isPolite ? 1 : 0;
        instance.running.remove(claim.token().value());
        item.isRunning = false;
        item.failed = simulation.elapsed();
        item.due = item.failed.plus(BACKOFF_MAX);
        item.mayBeForgiven |= delivery.cost != Cost.CHARGED;
      }
    }

    /** An item whose first delivery has crashed is suspect if its second one is the last. */
    private void checkBeside(Call other) {
      boolean isSuspect =
          limit == 2 && other.item.hasCrashed && other.item.calls == 2 && other.delivery.count == 2;
      Duration age = began.minus(other.began);
      check(
          !isSuspect
              || !other.claim.isHeld()
              || age.compareTo(STEP) < 0
              || age.compareTo(ITEM_TIMEOUT.minus(STEP)) > 0,
          "12.3: " + item.name + " starts beside the suspect " + other.item.name);
    }

    private void work() throws IOException {
      if (isDown || instance.isSick) {
        failWithOutage();
      }
      boolean isFirst = item.calls == 1;
      switch (item.kind) {
        case GOOD -> succeedAfter(dice.below(300));
        case SLOW -> succeedAfter(4_000 + dice.below(4_000));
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
      check(item.kind.canSucceed(), "12.9: " + item.name + " has outlasted its itemTimeout");
      item.hasSucceeded = true;
      item.mustBeCompleted = !hasFaults && !run.isClosing;
      instance.lastSuccess = max(instance.lastSuccess, began);
      instance.lastSuccessEnd = simulation.elapsed();
      instance.failedSinceSuccess.clear();
      instance.hasSeenOutage = false;
      instance.hasFailedSlowly = false;
    }

    private void onInterrupted() {
      instance.hasFailedSlowly = true;
      boolean isEarly = simulation.elapsed().minus(began).compareTo(ITEM_TIMEOUT.minus(STEP)) < 0;
      check(!isEarly || run.isClosing || !claim.isHeld(), item.name + " was interrupted early");
      if (isEarly && !hasFaults) {
        delivery.cost = Cost.FORGIVEN;
      }
    }

    private void hang() {
      instance.stuck++;
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(18);
      while (System.nanoTime() < end) {
        LockSupport.parkNanos(end - System.nanoTime());
        Thread.interrupted();
      }
      instance.stuck--;
      instance.hasFailedSlowly = true;
    }

    private void failWithItem() throws IOException {
      if (isDeclared && !run.isClosing) {
        charge(BACKOFF_MIN.dividedBy(2));
      }
      onFailure();
      throw new IOException("a bad item");
    }

    private void failWithOutage() throws IOException {
      // A claim precedes its call, so a success that began just after the failure proves nothing.
      boolean hasOtherSucceeded = instance.lastSuccess.compareTo(item.failed.minus(STEP)) > 0;
      if (isDeclared && !hasFaults && !(item.mayBeForgiven && hasOtherSucceeded)) {
        delivery.cost = Cost.FORGIVEN;
      }
      instance.hasSeenOutage = true;
      onFailure();
      throw new IOException("wrapped", new ConnectException("refused"));
    }

    private void onFailure() {
      // The worker may learn of a concurrent success only after this failure.
      boolean followsSuccess = simulation.elapsed().minus(instance.lastSuccessEnd).toMillis() > 10;
      if (run.equals(instance.run) && followsSuccess) {
        instance.failedSinceSuccess.add(item);
      }
    }

    private void charge(Duration delay) {
      delivery.cost = Cost.CHARGED;
      item.notBefore = hasFaults ? Duration.ZERO : simulation.elapsed().plus(delay).minusMillis(2);
    }
  }

  @Simulated(seeds = 25, minutesMax = 120)
  void anyWorkers_underAnyFailures_keepTheirContract_S12(Simulation started) {
    simulation = started;
    dice = new Dice(simulation);
    limit = dice.pick(List.of(1L, 2L, 3L, 3L, 5L, QueueOptions.UNLIMITED));
    isDeclared = dice.oneIn(2);
    hasFaults = dice.oneIn(3);
    simulation.note("limit: " + limit + ", outage: " + isDeclared + ", faults: " + hasFaults);
    List<Kind> kinds = new ArrayList<>(dice.some(List.of(Kind.values()), 1 + dice.below(4)));
    kinds.add(Kind.GOOD);
    store = InMemoryStore.create();
    for (int left = dice.oneIn(20) ? 7 : 1 + dice.below(3); left > 0; left--) {
      addInstance();
    }

    for (int step = 0; step < 80; step++) {
      act(kinds);
      observe();
    }

    recover();
    verify();
  }

  private void addInstance() {
    Instance instance = new Instance();
    instances.add(instance);
    instance.start();
  }

  private void act(List<Kind> kinds) {
    Instance any = dice.pick(instances.stream().filter(Instance::works).toList());
    switch (dice.below(50)) {
      case 0 -> {
        isDown = !isDown;
        simulation.note("the dependency is down: " + isDown);
      }
      case 1 -> {
        any.isSick = !any.isSick;
        simulation.note(any.name + " is sick: " + any.isSick);
      }
      case 2, 3 -> {
        simulation.note(any.name + " restarts its worker");
        any.stop();
        any.start();
      }
      case 4 -> {
        if (hasFaults) {
          simulation.note(any.name + " is disconnected");
          any.disconnect();
          any.running.values().forEach(call -> call.item.hasCrashed |= call.claim.isHeld());
          addInstance();
        }
      }
      case 7, 8 -> {
        if (hasFaults) {
          simulation.note(any.name + " loses its connection");
          any.loseConnectionFor(Duration.ofSeconds(dice.oneOf(2, 4, 18)));
        }
      }
      case 5, 6 -> add(dice.pick(kinds), 3 + dice.below(4));
      default -> add(dice.pick(kinds), dice.oneIn(5) ? 1 : 0);
    }
  }

  private void add(Kind kind, int count) {
    for (int i = 0; i < count; i++) {
      Item item = new Item(kind);
      items.put(item.name, item);
      store.coordination().queue(QUEUE).add(item.name);
    }
  }

  private void observe() {
    simulation.sleep(STEP);
    checkClaims();
    if (!hasFaults) {
      checkWaits();
      instances.forEach(this::checkAlarm);
    }
  }

  private void checkClaims() {
    Duration now = simulation.elapsed();
    for (KeyValue claim :
        store.kv().range(KeyRange.prefix("/coordination/queue/work/claim/")).keyValues()) {
      long token = claim.createRevision().value();
      if (instances.stream().anyMatch(one -> !one.isDisconnected() && one.isUnreachable())) {
        orphans.clear(); // Its retries cannot succeed yet.
      } else if (instances.stream()
          .noneMatch(one -> !one.isDisconnected() && one.running.containsKey(token))) {
        Duration age = now.minus(orphans.computeIfAbsent(token, first -> now));
        check(
            age.compareTo(hasFaults ? ORPHAN_MAX : STEP) <= 0,
            "12.9: no handler has claim " + token);
      }
    }
  }

  /** With the option, the rule covers retries too. */
  private void checkWaits() {
    boolean areThreadsIdle =
        instances.stream()
            .allMatch(one ->
                one.running.size() < one.concurrency
                    && one.stuck == 0
                    && (isDeclared ? !one.hasSeenOutage : !one.hasFailedSlowly));
    for (Item item : items.values()) {
      boolean isCovered =
          item.calls == 0 || (isDeclared && item.calls < limit && item.kind.canSucceed());
      boolean waits =
          isCovered
              && !item.isRunning
              && !item.hasSucceeded
              && item.due.compareTo(simulation.elapsed()) <= 0;
      item.idleWait = waits && areThreadsIdle ? item.idleWait.plus(STEP) : Duration.ZERO;
      check(
          item.idleWait.compareTo(IDLE_WAIT_MAX) <= 0,
          "12.10: " + item.name + " waits beside idle threads");
    }
  }

  private void checkAlarm(Instance instance) {
    if (instance.failedSinceSuccess.size() >= 3 && !instance.alarm().contains("outage")) {
      simulation.sleep(Duration.ofMillis(50)); // The handler may have thrown just now.
      check(
          instance.failedSinceSuccess.size() < 3 || instance.alarm().contains("keeps failing"),
          "12.11: " + instance.name + " keeps failing without an alarm");
    }
  }

  /** Ends the failures, and waits until only the items remain that can never succeed. */
  private void recover() {
    simulation.note("the failures end");
    isDown = false;
    for (Instance instance : instances) {
      instance.isSick = false;
      instance.failOneIn(0);
    }
    Duration deadline = simulation.elapsed().plusMinutes(3).plusSeconds(60L * items.size());
    while (remaining().stream().anyMatch(name -> items.get(name).kind.canSucceed())) {
      if (simulation.elapsed().compareTo(deadline) > 0) {
        simulation.fail(
            "12.1: the workers do not finish "
                + remaining().stream()
                    .map(name -> name + " after " + items.get(name).calls + " calls")
                    .toList());
      }
      observe();
    }
    instances.forEach(Instance::stop);
    simulation.sleep(Duration.ofSeconds(20));
  }

  private List<String> remaining() {
    return store.kv().stream(KeyRange.prefix("/coordination/queue/work/value/"))
        .map(KeyValue::valueUtf8)
        .toList();
  }

  private void verify() {
    SharedQueue queue = store.coordination().queue(QUEUE);
    List<String> left = new ArrayList<>(remaining());
    try (QueueConsumer consumer = queue.deadLetters().consumer()) {
      for (Optional<Claim> next = consumer.poll(); next.isPresent(); next = consumer.poll()) {
        items.get(next.get().utf8()).ledger.onDeadLetter(next.get().deadLetter().orElseThrow());
        left.add(next.get().utf8());
        next.get().complete();
      }
    }
    check(left.size() == Set.copyOf(left).size(), "12.1: an item exists twice: " + left);
    for (Item item : items.values()) {
      boolean isLeft = left.contains(item.name);
      check(isLeft || item.hasSucceeded, "12.9: " + item.name + " was completed without a success");
      check(!isLeft || !item.mustBeCompleted, "12.2: " + item.name + " was not completed");
    }
  }

  private static Duration max(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(violation);
    }
  }
}
