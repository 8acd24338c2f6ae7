package io.replistore.simulator;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.simulator.device.Fabric;
import io.replistore.simulator.device.World;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The network between the stores of all processes. Faults accumulate until {@link #heal}. As with
 * TCP, a connection delivers its messages in order or breaks.
 */
public final class SimulatedNetwork {
  private final World world;
  private final List<SimulatedProcess> processes;
  private boolean isFaulty;

  SimulatedNetwork(World world, List<SimulatedProcess> processes) {
    this.world = world;
    this.processes = processes;
  }

  /** Cuts both directions between {@code group} and all other processes. */
  public void partition(Collection<? extends SimulatedProcess> group) {
    List<SimulatedProcess> rest = processes.stream().filter(one -> !group.contains(one)).toList();
    for (SimulatedProcess inside : group) {
      for (SimulatedProcess outside : rest) {
        link(inside, outside).cut();
        link(outside, inside).cut();
      }
    }
    world.timeline().add(group + " is partitioned from " + rest);
  }

  /** Partitions one process from all others. */
  public void isolate(SimulatedProcess process) {
    partition(List.of(process));
  }

  /** Cuts one direction. The two cannot open new connections in either direction. */
  public void cut(SimulatedProcess from, SimulatedProcess to) {
    link(from, to).cut();
    note(from, to, "is cut");
  }

  /**
   * Loses packets in one direction. They are retransmitted after 200 ms or more, and sometimes the
   * connection is reset.
   *
   * @throws InvalidArgumentException if {@code probability} is not from 0 to 1
   */
  public void drop(SimulatedProcess from, SimulatedProcess to, double probability) {
    if (!(probability >= 0 && probability <= 1)) {
      throw new InvalidArgumentException(
          "probability", Double.toString(probability), "must be from 0 to 1");
    }
    link(from, to).lose(probability);
    note(from, to, "loses " + Math.round(100 * probability) + " %");
  }

  /**
   * Delays each message in one direction by a random time from {@code min} to {@code max}.
   *
   * @throws InvalidArgumentException unless {@code 0 <= min <= max}
   */
  public void delay(SimulatedProcess from, SimulatedProcess to, Duration min, Duration max) {
    if (min.isNegative() || min.compareTo(max) > 0) {
      throw new InvalidArgumentException(
          "delay", min + " to " + max, "must satisfy 0 <= min <= max");
    }
    link(from, to).delay(min.toNanos(), max.toNanos());
    note(from, to, "takes " + min.toMillis() + " to " + max.toMillis() + " ms");
  }

  /** Resets the connections that {@code from} has opened to {@code to}, and refuses new ones. */
  void refuse(SimulatedProcess from, SimulatedProcess to) {
    link(from, to).refuse();
    world.fabric().resetConnections(from.name(), to.name());
    note(from, to, "refuses connections");
  }

  /** Resets the connections that {@code from} has opened to {@code to}. */
  void reset(SimulatedProcess from, SimulatedProcess to) {
    world.fabric().resetConnections(from.name(), to.name());
    note(from, to, "resets its connections");
  }

  /** Ends all faults. Messages that were held up arrive late, or their connection is reset. */
  public void heal() {
    if (isFaulty) {
      isFaulty = false;
      world.fabric().heal();
      world.timeline().add("the network heals");
    }
  }

  boolean isFaulty() {
    return isFaulty;
  }

  private Fabric.Link link(SimulatedProcess from, SimulatedProcess to) {
    isFaulty = true;
    return world.fabric().link(from.name(), to.name());
  }

  private void note(SimulatedProcess from, SimulatedProcess to, String event) {
    world.timeline().add("the link from " + from + " to " + to + " " + event);
  }
}
