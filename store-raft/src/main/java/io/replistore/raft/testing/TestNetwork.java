package io.replistore.raft.testing;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Injects faults into the network between the members of a {@link TestCluster}. A fault affects all
 * messages that are sent afterwards. Faults accumulate, and last until {@link #heal}, even if a
 * member is restarted in between. Messages are dropped silently: members get no error for them.
 *
 * <pre>{@code
 * cluster.network().isolate(cluster.leader());
 * cluster.network().delay(a, b, Duration.ofMillis(20), Duration.ofMillis(80));
 * cluster.network().heal();
 * }</pre>
 *
 * <p>Thread-safe; no call blocks. All methods throw {@link InvalidArgumentException} for a member
 * of another cluster.
 */
public final class TestNetwork {
  private final InProcessNetwork network;
  private final List<TestMember> members;

  TestNetwork(InProcessNetwork network, List<TestMember> members) {
    this.network = network;
    this.members = members;
  }

  /**
   * Partitions the network: cuts all connections between different groups. All members that are in
   * none of the given groups form another group. So with a single group, its members are
   * partitioned from all others.
   *
   * @throws InvalidArgumentException if a member is in more than one group
   */
  @SafeVarargs
  public final void partition(Collection<TestMember>... groups) {
    List<Set<TestMember>> all = new ArrayList<>();
    Set<TestMember> rest = new HashSet<>(members);
    for (Collection<TestMember> group : groups) {
      group.forEach(member -> take(member, rest));
      all.add(Set.copyOf(group));
    }
    all.add(rest);
    for (Set<TestMember> one : all) {
      all.stream()
          .filter(other -> !other.equals(one))
          .forEach(other -> one.forEach(from -> other.forEach(to -> cut(from, to))));
    }
  }

  private void take(TestMember member, Set<TestMember> rest) {
    check(member);
    if (!rest.remove(member)) {
      throw new InvalidArgumentException(
          "groups", member.name(), "must contain a member only once");
    }
  }

  /** Cuts all connections between {@code member} and the others. */
  public void isolate(TestMember member) {
    partition(Set.of(member));
  }

  /**
   * Drops all messages from {@code from} to {@code to}, but not those in the other direction. The
   * two cannot open a new connection in either direction.
   */
  public void cut(TestMember from, TestMember to) {
    check(from, to);
    network.cut(from.address(), to.address());
  }

  /**
   * Drops some of the messages from {@code from} to {@code to}. Replaces the probability of an
   * earlier call for the same direction.
   *
   * @param probability the probability that a message is lost, from 0 to 1
   */
  public void drop(TestMember from, TestMember to, double probability) {
    check(from, to);
    if (!(probability >= 0 && probability <= 1)) {
      throw new InvalidArgumentException(
          "probability", Double.toString(probability), "must be from 0 to 1");
    }
    network.lose(from.address(), to.address(), probability);
  }

  /**
   * Delays each message from {@code from} to {@code to} by a random time from {@code min} to {@code
   * max}, without changing their order. Replaces the delay of an earlier call for the same
   * direction.
   *
   * @throws InvalidArgumentException if {@code min} is negative, or longer than {@code max}
   */
  public void delay(TestMember from, TestMember to, Duration min, Duration max) {
    check(from, to);
    if (min.isNegative() || min.compareTo(max) > 0) {
      throw new InvalidArgumentException(
          "delay", min + " to " + max, "must satisfy 0 <= min <= max");
    }
    network.delay(from.address(), to.address(), min, max);
  }

  /** Removes all network faults. Paused members stay paused. */
  public void heal() {
    network.heal();
  }

  private void check(TestMember from, TestMember to) {
    check(from);
    check(to);
    if (from.equals(to)) {
      throw new InvalidArgumentException("to", to.name(), "must be another member");
    }
  }

  private void check(TestMember member) {
    if (!members.contains(member)) {
      throw new InvalidArgumentException("member", member.name(), "must belong to this cluster");
    }
  }
}
