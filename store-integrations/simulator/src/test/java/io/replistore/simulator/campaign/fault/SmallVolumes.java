package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.Plan;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.function.ToLongFunction;

/** The members move to small volumes, and then get more history or more data than those hold. */
public final class SmallVolumes {
  private static final long MIB = 1 << 20;
  private static final long SMALL = 24 * MIB;
  private static final long AMPLE = 100_000 * MIB;
  private static final int VALUE_BYTES = 128 << 10;
  private static final String PREFIX = "/volumes/";

  /** More than the smallest volume holds. */
  private static final int WRITES = (int) (SMALL / VALUE_BYTES) * 5 / 4;

  private final ClusterOperator operator;
  private final Simulation simulation;
  private final SimulatedCluster cluster;
  private final Dice dice;
  private final List<SimulatedMember> voters;
  private final Bytes value;
  private final Map<SimulatedMember, Integer> earlierFailedWrites = new HashMap<>();

  public SmallVolumes(ClusterOperator operator) {
    this.operator = operator;
    simulation = operator.simulation;
    cluster = operator.cluster;
    dice = operator.dice;
    voters = operator.voters();
    byte[] incompressible = new byte[VALUE_BYTES];
    new SplittableRandom(dice.below(1_000)).nextBytes(incompressible);
    value = Bytes.of(incompressible);
  }

  /** A size that holds what the other workloads write. */
  public static long sufficientSize(Dice dice) {
    return dice.pick(List.of(128 * MIB, 1024 * MIB, AMPLE));
  }

  public void any() {
    // Frequent snapshots truncate the log of a late voter, which is a documented limit.
    boolean keepsLog = !operator.deployment.plan.tuning().takesSnapshotsOften();
    switch (dice.below(voters.size() >= 3 ? 8 : 3)) {
      case 0, 1, 7 -> fillWithData();
      case 2, 3 -> overwriteDuringTransfers();
      case 4 -> returnAfterDowntime();
      case 5 -> {
        if (keepsLog) {
          restartFullClusterInTurn();
        } else {
          squeezeOneVoter();
        }
      }
      default -> squeezeOneVoter();
    }
    cluster.members().forEach(member -> Internals.resizeDisk(member, sufficientSize(dice), 0));
  }

  /** Members reclaim space while responses are late and the leadership moves. */
  void overwriteDuringTransfers() {
    moveToVolumes(member -> dice.pick(List.of(SMALL, SMALL, 2 * SMALL)));
    FutureTask<?> writes = operator.start(() -> overwrite(cluster.members()));
    while (!writes.isDone()) {
      SimulatedMember leader = cluster.leader();
      Duration delay = Duration.ofMillis(40);
      dice.some(operator.othersThan(List.of(leader)), 1)
          .forEach(slow -> simulation.network().delay(leader, slow, delay, delay));
      dice.sleepUpTo(400);
      MemberId next = MemberId.of(dice.pick(operator.voters()).name());
      try {
        var _ = operator.attempt(leader, store -> store.cluster().transferLeadership(next));
      } catch (InvalidConfigException demoted) {
        if (!canVotersChange()) {
          throw demoted;
        }
      }
      simulation.network().heal();
    }
    requireNoFullDisk();
  }

  /** A full cluster serves reads, restarts, and recovers by a delete and a compaction. */
  void fillWithData() {
    // The smallest volume must stay with a voter, because a full learner does not stop the puts.
    SimulatedMember smallest = canVotersChange() ? preferredVoter() : dice.pick(voters);
    long others = dice.pick(List.of(SMALL, 2 * SMALL, AMPLE));
    moveToVolumes(
        member -> member.equals(smallest) ? SMALL : voters.contains(member) ? others : AMPLE);
    List<SimulatedMember> learners =
        operator.othersThan(canVotersChange() ? awaitVotersWith(smallest) : voters);
    fill(learners.isEmpty() ? voters : learners);
    if (others == AMPLE && voters.size() >= 3 && !operator.deployment.plan.hasAutopilot()) {
      fallBehindWhileFull(smallest);
    } else {
      if (dice.oneIn(2)) {
        operator.shutDown(cluster.members());
      }
      cluster.awaitHealthy();
    }
    operator.inTime(() -> operator.retry(SmallVolumes::deleteAndCompact));
    operator.inTime(() -> operator.onEach(store -> store.kv().put(Bytes.utf8(PREFIX), value)));
    requireNoFullDisk();
  }

  /** Whether the autopilot has a spare member, which may replace a voter that ranks lower. */
  private boolean canVotersChange() {
    Plan plan = operator.deployment.plan;
    return plan.hasAutopilot() && cluster.members().size() > plan.voters();
  }

  /** The member that ranks highest, which the autopilot promotes and then keeps as a voter. */
  private SimulatedMember preferredVoter() {
    return Collections.min(cluster.members(), Comparator.comparing(SimulatedMember::name));
  }

  /** Waits until {@code member} votes and the autopilot has demoted any surplus voter. */
  private List<SimulatedMember> awaitVotersWith(SimulatedMember member) {
    operator.until(
        member,
        store -> {
          List<SimulatedMember> voting = operator.voters();
          return voting.contains(member) && voting.size() == operator.deployment.plan.voters();
        });
    return operator.voters();
  }

  /** Each put picks its writer, because the fullest member alone would test only its own guard. */
  private void fill(List<SimulatedMember> writers) {
    simulation.note(writers + " add keys until the volumes are full");
    int stored = 0;
    for (int rejected = 0; rejected < 10; ) {
      Bytes key = Bytes.utf8(PREFIX + stored);
      boolean isStored = operator.attempt(dice.pick(writers), store -> store.kv().put(key, value));
      stored += isStored ? 1 : 0;
      rejected = isStored ? 0 : rejected + 1;
      dice.sleepUpTo(isStored ? 40 : 1_000);
      requireNoFullDisk();
    }
    assertThat((long) stored * VALUE_BYTES).as("the accepted data").isGreaterThan(SMALL / 3);
  }

  /** No snapshot fits beside the data, so the others must keep the log for a voter that is late. */
  void restartFullClusterInTurn() {
    moveToVolumes(member -> SMALL);
    fill(voters);
    operator.shutDown(cluster.members());
    operator.othersThan(List.of(dice.pick(voters))).forEach(SimulatedMember::restart);
    simulation.sleep(Duration.ofSeconds(dice.oneOf(2, 10, 30)));
    cluster.awaitHealthy();
    requireNoFullDisk();
  }

  /** The full voter must neither fill its volume with what it has missed, nor stop the majority. */
  private void fallBehindWhileFull(SimulatedMember full) {
    List<SimulatedMember> others = operator.othersThan(List.of(full));
    operator.shutDown(List.of(full));
    overwrite(others);
    full.restart();
    simulation.sleep(Duration.ofSeconds(5));
    operator.inTime(
        () -> operator.retry(others, store -> store.kv().put(Bytes.utf8(PREFIX), value)));
  }

  /** Neither the log nor the history that the member has missed fits on its volume. */
  void returnAfterDowntime() {
    SimulatedMember small = dice.pick(cluster.members());
    moveToVolumes(member -> member.equals(small) ? SMALL : AMPLE);
    List<SimulatedMember> others = operator.othersThan(List.of(small));
    // What the member has is no guide to how well the data that it misses can be compressed.
    Bytes zeros = Bytes.of(new byte[8 * VALUE_BYTES]);
    for (int i = 0; i < 2; i++) {
      operator.on(small, store -> store.kv().put(Bytes.utf8(PREFIX + "zeros"), zeros));
    }
    operator.shutDown(List.of(small));
    if (dice.oneIn(2)) {
      simulation.note("the others restart, and so forget the size of " + small);
      operator.shutDown(others);
      others.forEach(SimulatedMember::restart);
    }
    overwrite(others);
    if (dice.oneIn(2)) {
      // The leader's log then arrives before its response about the size of that log.
      simulation.network().isolate(small);
      small.restart();
      simulation.sleep(Duration.ofSeconds(7));
      simulation.network().heal();
      Duration delay = Duration.ofMillis(dice.oneOf(40, 150, 400));
      others.forEach(other -> simulation.network().delay(small, other, delay, delay));
    }
    small.restart();
    operator.inTime(() -> operator.retry(List.of(small), store -> store.kv().get(PREFIX)));
    simulation.network().heal();
    requireNoFullDisk();
  }

  /**
   * No snapshot fits beside the member's data, so it replays a backlog that does not fit either.
   */
  void returnHalfFull() {
    SimulatedMember small = dice.pick(voters);
    moveToVolumes(member -> member.equals(small) ? SMALL : AMPLE);
    for (int i = 0; i < SMALL / 2 / VALUE_BYTES; i++) {
      Bytes key = Bytes.utf8(PREFIX + i);
      operator.inTime(() -> operator.retry(List.of(small), store -> store.kv().put(key, value)));
      dice.sleepUpTo(40);
    }
    List<SimulatedMember> others = operator.othersThan(List.of(small));
    operator.shutDown(List.of(small));
    overwrite(others);
    small.restart();
    simulation.sleep(Duration.ofSeconds(10));
    // A member that rejects all entries does not fill its volume either, but never gets this far.
    assertThat(small.call(() -> small.store().cluster().localHealth().reason()))
        .as("the health of a member that has replayed all that fits")
        .contains("cannot store the leader's snapshot");
    requireNoFullDisk();
  }

  /**
   * The leader's entries exceed what a small member accepts at once, and the member can apply none
   * of them before it has them all.
   */
  void returnToUncommittedBacklog() {
    SimulatedMember small = dice.pick(voters);
    moveToVolumes(member -> member.equals(small) ? SMALL : AMPLE);
    operator.shutDown(List.of(small));
    List<SimulatedMember> others = operator.othersThan(List.of(small));
    for (int i = 0; i < SMALL / 4 / VALUE_BYTES; i++) {
      operator.inTime(
          () -> operator.retry(others, store -> store.kv().put(Bytes.utf8(PREFIX), value)));
    }
    SimulatedMember leader = cluster.leader();
    // After a restart, the leader knows of no commit until a majority has an entry of its new term.
    operator.shutDown(others);
    leader.restart();
    small.restart();
    operator.inTime(() -> operator.retry(List.of(small), store -> store.kv().get(PREFIX)));
    requireNoFullDisk();
  }

  /** Another program gradually fills one voter's volume. The majority rejects no write for that. */
  void squeezeOneVoter() {
    SimulatedMember squeezed = dice.pick(voters);
    moveToVolumes(member -> member.equals(squeezed) ? SMALL : AMPLE);
    List<SimulatedMember> others = operator.othersThan(List.of(squeezed));
    simulation.note("another program fills the volume of " + squeezed);
    for (long taken = SMALL / 2; taken <= SMALL; taken += MIB / 4) {
      Internals.resizeDisk(squeezed, SMALL, taken);
      operator.inTime(() -> operator.retry(others, this::putWithoutRejection));
      dice.sleepUpTo(400);
    }
  }

  private void putWithoutRejection(ReplicatedStore store) {
    try {
      store.kv().put(Bytes.utf8(PREFIX), value);
    } catch (NoSpaceException e) {
      simulation.fail("a majority with space rejects a write: " + e);
    }
  }

  private void moveToVolumes(ToLongFunction<SimulatedMember> sizes) {
    operator.inTime(() -> operator.retry(SmallVolumes::deleteAndCompact));
    operator.shutDown(cluster.members());
    for (SimulatedMember member : cluster.members()) {
      long bytes = sizes.applyAsLong(member);
      simulation.note(member + " moves to a volume of " + bytes / MIB + " MiB");
      Internals.resizeDisk(member, bytes, 0);
      earlierFailedWrites.put(member, Internals.failedWrites(member));
    }
    cluster.awaitHealthy();
  }

  private void overwrite(List<SimulatedMember> writers) {
    simulation.note(writers + " overwrite a key");
    for (int i = 0; i < WRITES; i++) {
      operator.inTime(
          () -> operator.retry(writers, store -> store.kv().put(Bytes.utf8(PREFIX), value)));
      dice.sleepUpTo(20);
    }
  }

  private static void deleteAndCompact(ReplicatedStore store) {
    try {
      store.kv().compact(store.kv().delete(KeyRange.prefix(PREFIX)).header().revision());
    } catch (CompactedException e) {
      // An earlier attempt or the automatic compaction came first.
    }
  }

  private void requireNoFullDisk() {
    assertThat(cluster.members())
        .filteredOn(member -> Internals.failedWrites(member) > earlierFailedWrites.get(member))
        .as("members that have filled their volumes")
        .isEmpty();
  }
}
