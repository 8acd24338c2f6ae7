package io.replistore.raft.fault;

import static org.awaitility.Awaitility.await;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Role;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.traffic.Endpoint;
import io.replistore.history.traffic.StoreEndpoint;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestClusterOptions;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Three members in this JVM, which can be killed, paused and partitioned. */
final class InProcessCluster implements FaultCluster {
  /** Few enough that a member needs a snapshot after an outage. */
  private static final int SNAPSHOT_ENTRIES = 60;

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);
  private static final Duration LEASE_TTL_MIN = Duration.ofMillis(400);
  private static final Duration DELAY_MIN = Duration.ofMillis(5);
  private static final Duration DELAY_MAX = Duration.ofMillis(40);
  private static final double LOSS = 0.2;

  private final TestCluster cluster;
  private final FaultRun run;
  private final Map<String, StoreEndpoint> endpoints = new ConcurrentHashMap<>();
  private int incarnations;

  InProcessCluster(FaultRun run, UnaryOperator<TestClusterOptions> options) {
    this.run = run;
    this.cluster =
        TestCluster.open(o ->
            options.apply(
                o.awaitTimeout(TIMEOUT)
                    .config(c ->
                        c.snapshotEntries(SNAPSHOT_ENTRIES)
                            .electionTimeout(ELECTION_TIMEOUT)
                            .limits(StoreLimits.builder().leaseTtlMin(LEASE_TTL_MIN).build()))));
    cluster.members().forEach(this::opened);
  }

  private void opened(TestMember member) {
    StoreEndpoint endpoint =
        new StoreEndpoint(new Incarnation(member.name(), ++incarnations), member.store());
    endpoints.put(member.name(), endpoint);
    run.wholeWatches().opened(endpoint);
  }

  private void gone(TestMember member) {
    run.recorder().lost(endpoints.remove(member.name()));
  }

  @Override
  public List<String> names() {
    return cluster.members().stream().map(TestMember::name).toList();
  }

  @Override
  public Optional<Endpoint> find(String name) {
    return Optional.ofNullable(endpoints.get(name));
  }

  TestMember any(Random random) {
    return cluster.members().get(random.nextInt(cluster.members().size()));
  }

  /** The member that reports itself as the leader, if there is one. */
  TestMember leader(Random random) {
    return cluster.members().stream()
        .filter(member -> member.isUp() && !member.isPaused())
        .filter(member -> member.store().status().isLeader())
        .findFirst()
        .orElseGet(() -> any(random));
  }

  private List<TestMember> othersThan(TestMember one) {
    return cluster.members().stream().filter(member -> !member.equals(one)).toList();
  }

  private void kill(TestMember member) {
    member.kill();
    gone(member);
  }

  /** Only when all members have caught up, because three members tolerate only one lost disk. */
  private void loseDisk(Supplier<TestMember> which) {
    await("all members are voters")
        .atMost(TIMEOUT)
        .until(() -> cluster.members().stream().allMatch(InProcessCluster::votes));
    TestMember lost = which.get();
    kill(lost);
    lost.loseDisk();
  }

  private static boolean votes(TestMember member) {
    Role role = member.store().status().role();
    return role == Role.LEADER || role == Role.FOLLOWER;
  }

  private void stop(TestMember member) {
    member.stop();
    gone(member);
  }

  @Override
  public List<Fault> faults() {
    return List.of(
        new Fault("isolate the leader", random -> cluster.network().isolate(leader(random))),
        new Fault("kill all", random -> cluster.members().forEach(this::kill)),
        new Fault("pause the leader", random -> leader(random).pause()),
        new Fault("lose messages", random -> everyLink(this::lose)),
        new Fault("kill the leader", random -> kill(leader(random))),
        new Fault("lose the disk of the leader", random -> loseDisk(() -> leader(random))),
        new Fault("lose a disk", random -> loseDisk(() -> any(random))),
        new Fault("kill one", random -> kill(any(random))),
        new Fault("kill all but one", random -> othersThan(any(random)).forEach(this::kill)),
        new Fault("stop one", random -> stop(any(random))),
        new Fault("pause one", random -> any(random).pause()),
        new Fault(
            "pause all but one", random -> othersThan(any(random)).forEach(TestMember::pause)),
        new Fault("isolate one", random -> cluster.network().isolate(any(random))),
        new Fault("isolate all", random -> cluster.network().partition(isolateAll())),
        new Fault("drop the leader's inbound messages", random -> dropInbound(leader(random))),
        new Fault("drop the leader's outbound messages", random -> dropOutbound(leader(random))),
        new Fault("mute one", random -> dropOutbound(any(random))),
        new Fault("delay messages", random -> everyLink(this::delay)),
        new Fault("pause the leader, isolate another", this::pauseAndIsolate));
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private java.util.Collection<TestMember>[] isolateAll() {
    return cluster.members().stream().map(List::of).toArray(java.util.Collection[]::new);
  }

  private interface Link {
    void change(TestMember from, TestMember to);
  }

  private void everyLink(Link change) {
    cluster.members().forEach(from -> othersThan(from).forEach(to -> change.change(from, to)));
  }

  private void lose(TestMember from, TestMember to) {
    cluster.network().drop(from, to, LOSS);
  }

  private void delay(TestMember from, TestMember to) {
    cluster.network().delay(from, to, DELAY_MIN, DELAY_MAX);
  }

  private void dropInbound(TestMember member) {
    othersThan(member).forEach(other -> cluster.network().cut(other, member));
  }

  private void dropOutbound(TestMember member) {
    othersThan(member).forEach(other -> cluster.network().cut(member, other));
  }

  private void pauseAndIsolate(Random random) {
    TestMember leader = leader(random);
    leader.pause();
    cluster.network().isolate(othersThan(leader).get(random.nextInt(2)));
  }

  @Override
  public void heal() {
    cluster.network().heal();
    for (TestMember member : cluster.members()) {
      if (member.isPaused()) {
        member.resume();
      }
      if (member.isUp() && member.store().status().failure().isPresent()) {
        stop(member);
      }
      if (!member.isUp()) {
        member.restart();
        opened(member);
      }
    }
  }

  @Override
  public void restartAll() {
    cluster.members().forEach(this::kill);
    heal();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
