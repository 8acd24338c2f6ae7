package io.replistore.raft.internal.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Rule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Empty initial members in random worlds: they start at any time or never, lose messages, receive
 * requests, and have backup targets that may differ or fail. An instance with data may be running
 * elsewhere. {@link ClusterIdModelTest} covers crashes and elections.
 */
@NeedsManySeeds
class BootstrapWorldsTest {
  private static final int WORLDS = Integer.getInteger("replistore.worlds", 400);
  private static final int TICKS = 100;
  private static final Duration TICK = Duration.ofMillis(500);
  private static final String ELSEWHERE = "elsewhere:1";
  private static final long UNREADABLE = -1;
  private static final MessageHeader RUNNING =
      new MessageHeader(new ClusterId(5, true), true, 1, 0);

  /** How the initial members can learn of a running cluster. */
  private enum Existing {
    NONE,
    DISCOVERED,
    CALLS
  }

  private static final class World {
    final Random random;
    final ManualTicker ticker = new ManualTicker();
    final Map<MemberId, String> addresses = new HashMap<>();
    final List<Node> nodes = new ArrayList<>();
    final Existing existing;

    World(int seed) {
      random = new Random(seed * 7_919L);
      existing = Existing.values()[Math.max(0, random.nextInt(5) - 2)];
      long target = random.nextInt(2);
      for (int left = random.nextBoolean() ? 3 : 5; left > 0; left--) {
        long own = random.nextInt(8) == 0 ? random.nextInt(4) - 1 : target;
        int startsAt = random.nextInt(8) == 0 ? TICKS : random.nextInt(20);
        Node node = new Node(this, MemberId.of("m" + left), own, startsAt);
        nodes.add(node);
        addresses.put(node.id, node.id + ":1");
      }
    }

    void run() {
      for (int tick = 0; tick < TICKS; tick++) {
        for (Node node : nodes) {
          node.step(tick);
        }
        ticker.advance(TICK);
      }
    }

    List<Node> bootstrapped() {
      return nodes.stream().filter(node -> node.start != null && node.start.isBootstrap()).toList();
    }

    boolean isFavorable() {
      long target = nodes.get(0).target;
      return existing == Existing.NONE
          && target != UNREADABLE
          && nodes.stream().allMatch(node -> node.target == target)
          && areAllUp();
    }

    boolean areAllUp() {
      return nodes.stream().allMatch(node -> node.bootstrap != null);
    }
  }

  private static final class Node {
    final World world;
    final MemberId id;

    /** The backup in its target; 0 for none. */
    final long target;

    final int startsAt;
    Members members;
    EmptyMember bootstrap;
    Bootstrap.Start start;

    Node(World world, MemberId id, long target, int startsAt) {
      this.world = world;
      this.id = id;
      this.target = target;
      this.startsAt = startsAt;
    }

    void open() {
      members = new Members("test", id, world.addresses);
      FakeNode node = new FakeNode(decided -> start = decided);
      node.backup = () -> later(2 * target, target == UNREADABLE);
      bootstrap =
          new EmptyMember(
              members,
              world.ticker,
              new BootstrapSettings(
                  Rule.ALL,
                  members.others(),
                  0,
                  new Listening(BootstrapPolicy.LISTENING_MIN, BootstrapPolicy.LISTENING_MIN),
                  world.existing == Existing.DISCOVERED,
                  true),
              node);
      bootstrap.fake.calls.headers = () -> later(Optional.of(RUNNING), false);
      bootstrap.start();
    }

    <T> CompletableFuture<T> later(T result, boolean fails) {
      CompletableFuture<T> future = new CompletableFuture<>();
      world.ticker.schedule(
          TICK.multipliedBy(world.random.nextInt(12)),
          fails
              ? () -> future.completeExceptionally(new IOException("down"))
              : () -> future.complete(result));
      return future;
    }

    MessageHeader header() {
      MessageHeader status = bootstrap.header();
      int incarnation = start == null ? 0 : start.incarnation();
      return new MessageHeader(
          ClusterId.NONE,
          false,
          incarnation,
          status.base(),
          ClusterVersion.CURRENT,
          true,
          status.needsLeader(),
          start == null && status.isPreparing());
    }

    void step(int tick) {
      Random random = world.random;
      if (tick == startsAt) {
        open();
      }
      if (bootstrap == null || start != null) {
        return;
      }
      // Discovery and the running cluster are as slow as the listening period allows.
      if (tick - startsAt >= 3 || random.nextInt(4) == 0) {
        members.addresses().onDiscovered(List.of(ELSEWHERE));
        if (world.existing == Existing.CALLS) {
          bootstrap.onClusterRequest(RUNNING);
        }
      }
      if (random.nextInt(20) == 0) {
        bootstrap.onRequest(Duration.ofSeconds(random.nextInt(10)));
      }
      world.nodes.stream().filter(other -> other != this).forEach(this::poll);
    }

    void poll(Node other) {
      if (other.bootstrap == null || world.random.nextInt(10) == 0) {
        bootstrap.onSilence(other.id);
      } else {
        other.bootstrap.onHeader(id, header());
        bootstrap.onHeader(other.id, other.header());
      }
    }
  }

  @Test
  void randomWorlds_bootstrapOnlyWithoutAClusterAndFromOneState() {
    int favorable = 0;
    for (int seed = 0; seed < WORLDS; seed++) {
      World world = new World(seed);
      world.run();
      List<Node> bootstrapped = world.bootstrapped();
      if (world.existing != Existing.NONE) {
        assertThat(world.nodes)
            .as("seed %d: all join the running cluster", seed)
            .filteredOn(node -> node.bootstrap != null)
            .allMatch(node -> node.start != null && node.start.incarnation() > Incarnation.FIRST);
      }
      assertThat(bootstrapped)
          .as("seed %d: all start from the same backup, which their targets hold", seed)
          .allMatch(node -> node.target != UNREADABLE)
          .allMatch(node -> node.target == bootstrapped.get(0).target)
          .allMatch(node -> node.start.usesStagedBackup() == (node.target != 0));
      if (!world.areAllUp()) {
        assertThat(bootstrapped).as("seed %d: an initial member is missing", seed).isEmpty();
      }
      if (world.isFavorable()) {
        favorable++;
        assertThat(bootstrapped).as("seed %d", seed).hasSizeGreaterThan(world.nodes.size() / 2);
      }
    }
    assertThat(favorable).isGreaterThan(WORLDS / 10);
  }
}
