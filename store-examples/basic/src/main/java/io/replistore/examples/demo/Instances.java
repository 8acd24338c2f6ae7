package io.replistore.examples.demo;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.Membership;
import java.util.List;

/** Wipes, adds and removes members, while autopilot maintains three voters. */
final class Instances {
  private static final String NEWCOMER = "d";

  private final DemoCluster cluster;
  private final Narrator narrator;

  Instances(DemoCluster cluster, Narrator narrator) {
    this.cluster = cluster;
    this.narrator = narrator;
  }

  /** The disk is lost first, because a spare learner could get the vote of the wiped member. */
  void show() {
    loseDisk("b");
    join();
    leave("c");
  }

  private void loseDisk(String name) {
    cluster.stop(name);
    cluster.loseDisk(name);
    step(
        "new disk",
        name + " restarts with an empty disk, catches up, and votes again",
        () -> start(name),
        List.of("a", "b", "c"));
  }

  private void join() {
    step(
        "join",
        NEWCOMER + " joins as a learner and catches up",
        () -> start(NEWCOMER),
        List.of("a", "b", "c"));
  }

  private void leave(String name) {
    Membership membership = cluster.member(name).cluster().membership();
    step(
        "leave",
        name + " leaves the cluster; " + NEWCOMER + " is promoted to voter",
        () -> {
          Waits.untilAccepted(name + " to leave", () -> membership.leave(Waits.TIMEOUT));
          cluster.stop(name);
        },
        List.of("a", "b", NEWCOMER));
  }

  private void start(String name) {
    ReplicatedStore member = cluster.start(name);
    member.cluster().awaitReady(Waits.TIMEOUT);
    DemoCluster.awaitServing(member);
  }

  /** Makes a change, and waits until the autopilot has arrived at {@code voters}. */
  private void step(String what, String sentence, Runnable change, List<String> voters) {
    Timed<List<String>> done =
        Timed.of(() -> {
          change.run();
          return Waits.until("the voters " + voters, this::voters, voters::equals);
        });
    narrator.tell(what, done.nanos(), "%s", sentence);
  }

  private List<String> voters() {
    return cluster.leader().cluster().membership().list().stream()
        .filter(Member::voter)
        .map(member -> member.id().name())
        .toList();
  }
}
