package io.replistore.raft.internal.control.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Intent;
import io.replistore.raft.internal.control.membership.autopilot.World.Instance;
import io.replistore.raft.internal.control.membership.autopilot.World.Place;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Random worlds: after any faults the cluster converges to the desired voters, and every step is
 * safe. {@code -Dreplistore.seed=42} runs one world, {@code -Dreplistore.full=true} a million.
 */
@NeedsManySeeds
class VoterPlannerWorldsTest {
  private static final int WORLDS = Boolean.getBoolean("replistore.full") ? 1_000_000 : 2_000;
  private static final int ROUNDS_WITH_FAULTS = 200;

  /** An upper bound for all steps together. */
  private static final int ROUNDS_MAX = 5_000;

  @Test
  void next_anyWorld_convergesToTheDesiredVotersInSafeSteps() {
    long steps = seeds().parallel().map(VoterPlannerWorldsTest::run).sum();
    assertThat(steps).isPositive();
  }

  private static LongStream seeds() {
    Long one = Long.getLong("replistore.seed");
    return one == null ? LongStream.rangeClosed(1, WORLDS) : LongStream.of(one);
  }

  @Test
  void next_scaledUpInAnyZonesAndBack_keepsTheQuorum() {
    seeds().limit(WORLDS / 5).parallel().forEach(VoterPlannerWorldsTest::scaleUpAndBack);
  }

  private static void scaleUpAndBack(long seed) {
    World world = new World(seed);
    if (!world.isNumbered) {
      return;
    }
    int size = world.wanted + 1 + world.random.nextInt(5);
    while (world.instances.size() < size) {
      world.arrive();
    }
    world.instances.values().stream()
        .filter(one -> one.ordinal() < world.wanted)
        .forEach(one -> one.place = Place.VOTER);
    settle(world);

    world.at(Place.VOTER).stream()
        .filter(one -> one.ordinal() >= world.wanted)
        .forEach(one -> one.intent = Intent.NEVER_VOTES);
    for (int i = 0; world.at(Place.VOTER).stream().anyMatch(one -> !one.canVote()); i++) {
      assertThat(i).as("-Dreplistore.seed=%s: %s", seed, world).isLessThan(ROUNDS_MAX);
      Optional<AutopilotAction> _ = world.round();
    }
    world.instances.values().forEach(one -> one.isUp = one.ordinal() < world.wanted);

    assertThat(world.hasQuorum()).as("-Dreplistore.seed=%s: %s", seed, world).isTrue();
    settle(world);
    assertThat(world.at(Place.VOTER))
        .as("-Dreplistore.seed=%s: %s", seed, world)
        .hasSize(world.wanted)
        .allMatch(one -> one.isUp);
  }

  private static long run(long seed) {
    World world = new World(seed);
    try {
      for (int i = 0; i < ROUNDS_WITH_FAULTS; i++) {
        disturb(world);
        Optional<AutopilotAction> _ = world.round();
      }
      calm(world);
      if (world.hasQuorum()) {
        settle(world);
        check(world);
      }
      return world.steps();
    } catch (AssertionError e) {
      throw new AssertionError("-Dreplistore.seed=" + seed + ": " + e.getMessage(), e);
    }
  }

  private static void disturb(World world) {
    if (world.random.nextInt(30) == 0 && world.instances.size() < 15) {
      Instance come = world.arrive();
      come.intent = world.random.nextInt(4) == 0 ? Intent.NEVER_VOTES : Intent.MAY_VOTE;
    }
    for (Instance one : world.instances.values()) {
      int chance = world.random.nextInt(400);
      if (chance < 3) {
        one.isUp = false;
        one.isGone |= chance == 0;
      } else if (chance < 20) {
        one.isUp = !one.isGone;
      } else if (chance == 20 && one.isUp) {
        one.intent = Intent.LEAVES;
      } else if (chance == 21 && one.intent != Intent.LEAVES) {
        one.intent = Intent.NEVER_VOTES;
      }
    }
  }

  private static void calm(World world) {
    world.instances.values().forEach(one -> one.isUp = !one.isGone);
  }

  /** Runs until no step was taken for longer than any delay. */
  private static void settle(World world) {
    long quiet = 3 * World.TIMEOUT.dividedBy(World.ROUND);
    int rested = 0;
    for (int i = 0; rested < quiet; i++) {
      assertThat(i).as("converges: %s", world).isLessThan(ROUNDS_MAX);
      boolean rests = world.round().filter(step -> step.change().isEmpty()).isPresent();
      rested = rests ? rested + 1 : 0;
    }
  }

  private static void check(World world) {
    List<Instance> voters = world.at(Place.VOTER);
    List<Instance> members =
        world.instances.values().stream().filter(one -> one.place != Place.NONE).toList();
    List<Instance> able =
        members.stream().filter(one -> one.isUp && one.intent == Intent.MAY_VOTE).toList();
    if (able.size() >= world.wanted) {
      assertThat(voters).as("%s", world).hasSize(world.wanted).allMatch(able::contains);
      assertThat(zones(voters)).as("%s", world).isEqualTo(Math.min(world.wanted, zones(able)));
    } else {
      assertThat(voters).as("%s", world).hasSizeLessThanOrEqualTo(world.wanted);
      assertThat(voters)
          .as("all eligible instances: %s", world)
          .containsAll(voteable(able, voters));
    }
    assertThat(world.at(Place.LEARNER)).as("%s", world).allMatch(one -> one.isUp);
  }

  private static long zones(List<Instance> instances) {
    return instances.stream().map(one -> one.zone).distinct().count();
  }

  /** One more voter would make the count even, which adds no fault tolerance. */
  private static List<Instance> voteable(List<Instance> able, List<Instance> voters) {
    List<Instance> others = able.stream().filter(one -> !voters.contains(one)).toList();
    return others.size() == 1 && voters.size() % 2 == 1 ? List.of() : others;
  }
}
