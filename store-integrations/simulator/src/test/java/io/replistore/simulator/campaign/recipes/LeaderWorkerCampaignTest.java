package io.replistore.simulator.campaign.recipes;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.Leadership;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Leader workers keep section 14 of the semantics reference, on a store in memory. */
@NeedsProcesses
class LeaderWorkerCampaignTest {
  private static final Duration STEP = Duration.ofSeconds(1);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  /** The longest pause, a session's TTL, and the retries of a few lost responses. */
  private static final Duration VACANCY_MAX = Duration.ofSeconds(100);

  private Simulation simulation;
  private Dice dice;
  private ReplicatedStore store;
  private final List<Instance> instances = new ArrayList<>();
  private long lastToken;
  private Duration lastLed = Duration.ZERO;

  private final class Instance extends LossyInstance {
    boolean isLossy = dice.oneIn(3);
    boolean isSick = dice.oneIn(3);
    LeaderWorker worker;
    @Nullable Leadership running;
    boolean isClosing;
    boolean wasLost;
    boolean isHung;
    int failures;
    Duration notBefore = Duration.ZERO;

    Instance() {
      super(dice, store, "instance-" + instances.size());
      failOneIn(isLossy ? 6 : 0);
    }

    void start() {
      isClosing = false;
      failures = 0;
      notBefore = Duration.ZERO;
      worker = recipes.election("leader").worker(this::lead);
    }

    boolean leads() {
      Leadership leadership = running;
      return leadership != null && leadership.isHeld();
    }

    /** A worker that resigns too early no longer leads, so only a fault excuses an overlap. */
    boolean excludesOthers() {
      return leads() || (running != null && !isLossy && !isDisconnected());
    }

    void restart() {
      isClosing = true;
      worker.close();
      check(running == null, "14.2: close() has returned before the handler of " + name);
      start();
    }

    private void lead(Leadership leadership) throws InterruptedException {
      check(running == null, "14.1: " + name + " runs two handlers");
      check(
          instances.stream().noneMatch(Instance::excludesOthers),
          "14.1: " + name + " leads before the previous handler has returned");
      check(leadership.token().value() > lastToken, "14.1: a leadership has a second call");
      check(simulation.elapsed().compareTo(notBefore) >= 0, "14.3: " + name + " skips its pause");
      lastToken = leadership.token().value();
      running = leadership;
      try {
        work(leadership);
      } catch (InterruptedException e) {
        check(isClosing || !leadership.isHeld(), "14.2: " + name + " was interrupted in its term");
        isHung = !isClosing && dice.oneIn(4);
        simulation.sleep(Duration.ofMillis(isHung ? 150_000 : dice.below(500))); // It cleans up.
        throw e;
      } finally {
        running = null;
        wasLost = false;
        isHung = false;
        lastLed = simulation.elapsed();
      }
    }

    private void work(Leadership leadership) throws InterruptedException {
      Duration began = simulation.elapsed();
      while (!isSick && !dice.oneIn(20)) {
        Thread.sleep(STEP.toMillis());
      }
      boolean hasWorked = simulation.elapsed().minus(began).compareTo(PAUSE_MAX.minus(STEP)) >= 0;
      failures = !isSick ? 0 : hasWorked || !leadership.isHeld() ? 1 : failures + 1;
      if (leadership.isHeld()) {
        // Half of the limit, because of the jitter.
        long seconds = Math.min(1L << Math.min(Math.max(0, failures - 1), 5), 30);
        notBefore = simulation.elapsed().plusSeconds(seconds);
      }
      if (isSick) {
        throw new IllegalStateException("this instance is sick");
      }
    }

    void observe() {
      Leadership leadership = running;
      boolean isLost = leadership != null && !leadership.isHeld();
      check(isHung || !(isLost && wasLost), "14.2: " + name + " keeps working after its loss");
      wasLost = isLost;
      boolean isPausing = notBefore.minusSeconds(2).compareTo(simulation.elapsed()) > 0;
      if (failures >= 3 && isPausing && !alarm().contains("keeps failing")) {
        simulation.sleep(STEP); // The worker first withdraws.
        check(
            alarm().contains("keeps failing") || isDisconnected() || isLossy,
            "14.3: " + name + " fails without an alarm");
      }
    }
  }

  @Simulated(seeds = 10)
  void anyWorkers_underAnyFailures_keepTheirContract_S14(Simulation started) {
    simulation = started;
    dice = new Dice(simulation);
    store = InMemoryStore.create();
    for (int left = dice.oneIn(10) ? 7 : 1 + dice.below(3); left > 0; left--) {
      addInstance();
    }

    for (int step = 0; step < 400; step++) {
      act(dice.pick(instances.stream().filter(one -> !one.isDisconnected()).toList()));
      simulation.sleep(STEP);
      List.copyOf(instances).forEach(Instance::observe);
      if (instances.stream().anyMatch(Instance::leads)
          || instances.stream().allMatch(one -> one.isHung || one.isUnreachable())) {
        lastLed = simulation.elapsed();
      }
      check(
          simulation.elapsed().minus(lastLed).compareTo(VACANCY_MAX) < 0, "14.4: no worker leads");
    }
  }

  private void addInstance() {
    Instance instance = new Instance();
    instances.add(instance);
    instance.start();
  }

  private void act(Instance any) {
    switch (dice.below(100)) {
      case 0, 1 -> {
        any.isSick = !any.isSick;
        simulation.note(any.name + " is sick: " + any.isSick);
      }
      case 2, 3 -> {
        simulation.note(any.name + " restarts its worker");
        if (!any.isHung) {
          any.restart();
        }
      }
      case 4 -> {
        simulation.note(any.name + " is disconnected");
        any.disconnect();
        addInstance();
      }
      case 5 -> {
        simulation.note(any.name + " loses its connection");
        any.isLossy = true;
        any.loseConnectionFor(Duration.ofSeconds(dice.oneOf(4, 18)));
      }
      default -> {}
    }
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(violation);
    }
  }
}
