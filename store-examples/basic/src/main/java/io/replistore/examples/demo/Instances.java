package io.replistore.examples.demo;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import java.time.Duration;
import java.util.List;

/** Adds, wipes and removes members, while autopilot maintains three voters. */
final class Instances {
  private static final String NEWCOMER = "d";

  /** A membership change takes several steps, with pauses between them. */
  private static final Duration CHANGE_MAX = Duration.ofMinutes(1);

  private final DemoCluster cluster;
  private final Narrator narrator;

  Instances(DemoCluster cluster, Narrator narrator) {
    this.cluster = cluster;
    this.narrator = narrator;
  }

  void show() {
    join();
    loseDisk("b");
    leave("c");
  }

  private void join() {
    Timed<ReplicatedStore> joined = Timed.of(() -> startReady(NEWCOMER));
    expectVoters("a", "b", "c");
    tell("join", joined, "d joins as a learner and catches up");
  }

  private void loseDisk(String name) {
    cluster.stop(name);
    cluster.loseDisk(name);
    Timed<ReplicatedStore> back = Timed.of(() -> startReady(name));
    expectVoters("a", "b", "c");
    tell("new disk", back, name + " restarts with an empty disk, catches up, and votes again");
  }

  private void leave(String name) {
    ReplicatedStore leaving = cluster.member(name);
    Timed<Boolean> left =
        Timed.of(() -> {
          leaving.cluster().membership().leave(CHANGE_MAX);
          cluster.stop(name);
          return true;
        });
    expectVoters("a", "b", NEWCOMER);
    tell("leave", left, name + " leaves the cluster; " + NEWCOMER + " is promoted to voter");
  }

  private ReplicatedStore startReady(String name) {
    ReplicatedStore member = cluster.start(name);
    member.cluster().awaitReady(CHANGE_MAX);
    return member;
  }

  private void expectVoters(String... names) {
    List<String> voters =
        Retries.untilResponse(() -> cluster.leader().cluster().membership().list()).stream()
            .filter(Member::voter)
            .map(member -> member.id().name())
            .sorted()
            .toList();
    NotSoException.unless(voters.equals(List.of(names)), "the voters are " + voters);
  }

  private void tell(String what, Timed<?> timed, String sentence) {
    narrator.tell(what, timed.nanos(), "%s", sentence);
  }
}
