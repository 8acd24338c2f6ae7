package io.replistore.raft.internal.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Three initial members under random orders of messages, crashes and disk losses: a second cluster
 * is never bootstrapped while a disk has the data of the first. Elections are simplified; {@link
 * Bootstrap} is the real class.
 */
class ClusterIdModelTest {
  private static final int WORLDS = Integer.getInteger("replistore.worlds", 5_000);
  private static final int STEPS = 60;
  private static final List<MemberId> NAMES =
      List.of(MemberId.of("a"), MemberId.of("b"), MemberId.of("c"));

  /** A member; the first fields are persistent. */
  private static final class Node {
    final MemberId id;
    int incarnation;
    long clusterId;
    boolean certain;
    int entries;
    int lastTerm;

    boolean up;
    boolean started;
    EmptyMember bootstrap;
    final Map<Node, Boolean> othersWithData = new HashMap<>();

    @Override
    public String toString() {
      return id
          + (up ? "" : " down")
          + (started ? " as " + Math.min(incarnation, 2) : "")
          + (entries > 0 ? " with " + entries + " of " + clusterId + (certain ? "!" : "") : "");
    }

    Node(MemberId id) {
      this.id = id;
    }

    MessageHeader header() {
      return new MessageHeader(new ClusterId(clusterId, certain), entries > 0, incarnation, 0);
    }

    void start() {
      up = true;
      othersWithData.clear();
      started = incarnation != 0;
      Map<MemberId, String> all = new HashMap<>();
      NAMES.forEach(name -> all.put(name, name + ":1"));
      Members members = new Members("test", id, all);
      bootstrap =
          new EmptyMember(
              members,
              new ManualTicker(),
              new BootstrapSettings(Rule.ALL, members.others(), 0, Listening.NONE, false, false),
              new FakeNode(decided -> {
                incarnation = decided.incarnation();
                started = true;
              }));
      if (!started) {
        bootstrap.start();
      }
    }

    void receive(Node other) {
      othersWithData.put(other, other.entries > 0);
      if (!started) {
        bootstrap.onHeader(other.id, other.header());
      }
    }

    void miss(Node other) {
      othersWithData.remove(other);
      if (!started) {
        bootstrap.onSilence(other.id);
      }
    }

    void crash() {
      up = false;
      if (entries == 0 && incarnation == Incarnation.FIRST) {
        incarnation = 0; // it may never have participated
      }
    }

    void loseDisk() {
      crash();
      incarnation = 0;
      clusterId = 0;
      certain = false;
      entries = 0;
      lastTerm = 0;
    }

    /** Whether its vote counts in the first configuration. */
    boolean votes() {
      return up && started && incarnation == Incarnation.FIRST;
    }

    boolean votesFor(Node candidate) {
      boolean mustLeaveIt = entries == 0 && othersWithData.containsValue(true);
      return votes()
          && (candidate.lastTerm > lastTerm
              || (candidate.lastTerm == lastTerm && candidate.entries >= entries))
          && !(candidate.entries == 0 && mustLeaveIt)
          && (clusterId == 0 || !certain || clusterId == candidate.clusterId);
    }
  }

  private final List<Node> nodes = new ArrayList<>();
  private final Set<Long> bootstrapped = new HashSet<>();
  private final List<String> steps = new ArrayList<>();
  private long clusterIds;
  private int term;

  private void elect(Node candidate, Random random) {
    List<Node> voters = nodes.stream().filter(node -> node.votesFor(candidate)).toList();
    if (!voters.contains(candidate) || voters.size() < 2) {
      return;
    }
    if (candidate.clusterId == 0) {
      candidate.clusterId = ++clusterIds;
    }
    candidate.entries++;
    candidate.lastTerm = ++term;
    List<Node> holders = new ArrayList<>(List.of(candidate));
    for (Node voter : voters) {
      if (voter != candidate && random.nextInt(3) > 0) {
        voter.clusterId = candidate.clusterId;
        voter.entries = candidate.entries;
        voter.lastTerm = candidate.lastTerm;
        holders.add(voter);
      }
    }
    if (holders.size() >= 2) {
      candidate.certain = true;
      holders.forEach(holder -> holder.certain |= random.nextBoolean());
      bootstrapped.add(candidate.clusterId);
      assertNoOtherData(candidate.clusterId);
    }
  }

  private void assertNoOtherData(long present) {
    assertThat(nodes)
        .as("disks with the data of another cluster, after %s", steps)
        .noneMatch(node ->
            node.entries > 0 && node.clusterId != present && bootstrapped.contains(node.clusterId));
  }

  private void step(Random random) {
    Node one = nodes.get(random.nextInt(3));
    Node other = nodes.get((nodes.indexOf(one) + 1 + random.nextInt(2)) % 3);
    int what = random.nextInt(20);
    steps.add(what + " " + one + ", " + other + "\n");
    if (!one.up) {
      one.start();
    } else if (what < 12 && other.up) {
      other.receive(one);
      if (random.nextInt(5) > 0) {
        one.receive(other);
      }
    } else if (what < 14 && !other.up) {
      one.miss(other);
    } else if (what < 18) {
      elect(one, random);
    } else if (what == 18) {
      one.crash();
    } else if (random.nextInt(3) == 0) {
      one.loseDisk();
    }
  }

  @Test
  @NeedsManySeeds
  void bootstrap_anyOrderOfEvents_neverWhileAnotherClustersDataExists() {
    int worldsWithOne = 0;
    int worldsWithMore = 0;
    for (int seed = 0; seed < WORLDS; seed++) {
      Random random = new Random(seed);
      nodes.clear();
      bootstrapped.clear();
      steps.clear();
      NAMES.forEach(name -> nodes.add(new Node(name)));
      for (int i = 0; i < STEPS; i++) {
        step(random);
      }
      worldsWithOne += bootstrapped.isEmpty() ? 0 : 1;
      worldsWithMore += bootstrapped.size() > 1 ? 1 : 0;
    }
    assertThat(worldsWithOne).as("some clusters are bootstrapped").isGreaterThan(WORLDS / 2);
    assertThat(worldsWithMore).as("bootstrapped again after all disks are lost").isPositive();
  }
}
