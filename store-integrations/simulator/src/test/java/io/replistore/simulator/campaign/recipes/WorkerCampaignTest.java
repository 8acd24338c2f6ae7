package io.replistore.simulator.campaign.recipes;

import static io.replistore.simulator.campaign.recipes.WorkerWorld.QUEUE;
import static io.replistore.simulator.campaign.recipes.WorkerWorld.STEP;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.recipes.WorkItem.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Queue workers keep section 12 of the semantics reference, with any options, failures, shutdowns
 * and lost responses. The store is in memory, so a seed is cheap.
 */
@NeedsProcesses
class WorkerCampaignTest {
  /** Rule 12.10, and one step. */
  private static final Duration IDLE_WAIT_MAX = Duration.ofSeconds(3);

  /** Longer than a session's TTL, and than the retries of a few lost responses. */
  private static final Duration ORPHAN_MAX = Duration.ofSeconds(40);

  private WorkerWorld world;
  private final List<WorkerInstance> instances = new ArrayList<>();

  /** When each claim was first seen without a handler, by its token. */
  private final Map<Long, Duration> orphans = new HashMap<>();

  @Simulated(seeds = 25, minutesMax = 120)
  void anyWorkers_underAnyFailures_keepTheirContract_S12(Simulation started) {
    world = new WorkerWorld(started);
    List<Kind> kinds =
        new ArrayList<>(world.dice.some(List.of(Kind.values()), 1 + world.dice.below(4)));
    kinds.add(Kind.GOOD);
    for (int left = world.dice.oneIn(20) ? 7 : 1 + world.dice.below(3); left > 0; left--) {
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
    WorkerInstance instance = new WorkerInstance(world, "instance-" + instances.size());
    instances.add(instance);
    instance.start();
  }

  private void act(List<Kind> kinds) {
    WorkerInstance any = world.dice.pick(instances.stream().filter(WorkerInstance::works).toList());
    switch (world.dice.below(50)) {
      case 0 -> {
        world.isDown = !world.isDown;
        world.simulation.note("the dependency is down: " + world.isDown);
      }
      case 1 -> {
        any.isSick = !any.isSick;
        world.simulation.note(any.name + " is sick: " + any.isSick);
      }
      case 2, 3 -> {
        world.simulation.note(any.name + " restarts its worker");
        any.stop();
        any.start();
      }
      case 4 -> {
        if (world.hasFaults) {
          world.simulation.note(any.name + " is disconnected");
          any.disconnect();
          any.running.values().forEach(call -> call.item.hasCrashed |= call.claim.isHeld());
          addInstance();
        }
      }
      case 7, 8 -> {
        if (world.hasFaults) {
          world.simulation.note(any.name + " loses its connection");
          any.loseConnectionFor(Duration.ofSeconds(world.dice.oneOf(2, 4, 18)));
        }
      }
      case 5, 6 -> add(world.dice.pick(kinds), 3 + world.dice.below(4));
      default -> add(world.dice.pick(kinds), world.dice.oneIn(5) ? 1 : 0);
    }
  }

  private void add(Kind kind, int count) {
    for (int i = 0; i < count; i++) {
      WorkItem item = new WorkItem(world, kind);
      world.items.put(item.name, item);
      world.store.coordination().queue(QUEUE).add(item.name);
    }
  }

  private void observe() {
    world.simulation.sleep(STEP);
    checkClaims();
    if (!world.hasFaults) {
      checkWaits();
      instances.forEach(this::checkAlarm);
    }
  }

  private void checkClaims() {
    Duration now = world.simulation.elapsed();
    for (KeyValue claim :
        world.store.kv().range(KeyRange.prefix("/coordination/queue/work/claim/")).keyValues()) {
      long token = claim.createRevision().value();
      if (instances.stream().anyMatch(one -> !one.isDisconnected() && one.isUnreachable())) {
        orphans.clear(); // Its retries cannot succeed yet.
      } else if (instances.stream()
          .noneMatch(one -> !one.isDisconnected() && one.running.containsKey(token))) {
        Duration age = now.minus(orphans.computeIfAbsent(token, first -> now));
        world.check(
            age.compareTo(world.hasFaults ? ORPHAN_MAX : STEP) <= 0,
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
                    && (world.isDeclared ? !one.hasSeenOutage : !one.hasFailedSlowly));
    for (WorkItem item : world.items.values()) {
      boolean isCovered =
          item.calls == 0
              || (world.isDeclared && item.calls < world.limit && item.kind.canSucceed());
      boolean waits =
          isCovered
              && !item.isRunning
              && !item.hasSucceeded
              && item.due.compareTo(world.simulation.elapsed()) <= 0;
      item.idleWait = waits && areThreadsIdle ? item.idleWait.plus(STEP) : Duration.ZERO;
      world.check(
          item.idleWait.compareTo(IDLE_WAIT_MAX) <= 0,
          "12.10: " + item.name + " waits beside idle threads");
    }
  }

  private void checkAlarm(WorkerInstance instance) {
    if (instance.failedSinceSuccess.size() >= 3 && !instance.alarm().contains("outage")) {
      world.simulation.sleep(Duration.ofMillis(50)); // The handler may have thrown just now.
      world.check(
          instance.failedSinceSuccess.size() < 3 || instance.alarm().contains("keeps failing"),
          "12.11: " + instance.name + " keeps failing without an alarm");
    }
  }

  /** Ends the failures, and waits until only the items remain that can never succeed. */
  private void recover() {
    world.simulation.note("the failures end");
    world.isDown = false;
    for (WorkerInstance instance : instances) {
      instance.isSick = false;
      instance.failOneIn(0);
    }
    Duration deadline =
        world.simulation.elapsed().plusMinutes(3).plusSeconds(60L * world.items.size());
    while (remaining().stream().anyMatch(name -> world.items.get(name).kind.canSucceed())) {
      if (world.simulation.elapsed().compareTo(deadline) > 0) {
        world.simulation.fail(
            "12.1: the workers do not finish "
                + remaining().stream()
                    .map(name -> name + " after " + world.items.get(name).calls + " calls")
                    .toList());
      }
      observe();
    }
    instances.forEach(WorkerInstance::stop);
    world.simulation.sleep(Duration.ofSeconds(20));
  }

  private List<String> remaining() {
    return world.store.kv().stream(KeyRange.prefix("/coordination/queue/work/value/"))
        .map(KeyValue::valueUtf8)
        .toList();
  }

  private void verify() {
    SharedQueue queue = world.store.coordination().queue(QUEUE);
    List<String> left = new ArrayList<>(remaining());
    try (QueueConsumer consumer = queue.deadLetters().consumer()) {
      for (Optional<Claim> next = consumer.poll(); next.isPresent(); next = consumer.poll()) {
        world
            .items
            .get(next.get().utf8())
            .ledger
            .onDeadLetter(next.get().deadLetter().orElseThrow());
        left.add(next.get().utf8());
        next.get().complete();
      }
    }
    world.check(left.size() == Set.copyOf(left).size(), "12.1: an item exists twice: " + left);
    for (WorkItem item : world.items.values()) {
      boolean isLeft = left.contains(item.name);
      world.check(
          isLeft || item.hasSucceeded, "12.9: " + item.name + " was completed without a success");
      world.check(!isLeft || !item.mustBeCompleted, "12.2: " + item.name + " was not completed");
    }
  }
}
