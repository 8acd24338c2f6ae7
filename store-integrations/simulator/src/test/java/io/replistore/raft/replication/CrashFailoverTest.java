package io.replistore.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.core.NeedsProcesses;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.simulator.Internals;
import io.replistore.simulator.Simulated;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedNetwork;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Refused connections speed up the replacement of a dead leader, and do no harm to a live one. */
@Simulated(seeds = 1)
@NeedsProcesses
class CrashFailoverTest {
  private static final Duration FAST = Duration.ofMillis(150);

  /** The default election timeout, less the time between two heartbeats. */
  private static final Duration TIMEOUT_MIN = Duration.ofMillis(400 - 134);

  /** The longest pause of a failover that waits for the election timer. */
  private static final Duration TIMEOUT_MAX = Duration.ofSeconds(1);

  private static final Duration SEVERAL_TIMEOUTS = Duration.ofSeconds(3);

  private final Map<String, String> moved = new HashMap<>();
  private boolean usesDiscovery;
  private Simulation simulation;
  private SimulatedNetwork network;
  private SimulatedCluster cluster;
  private SimulatedMember leader;

  /** In the order of their turns. */
  private List<SimulatedMember> followers;

  private long term;

  /** Starts the members a, b and so on, with a as the leader. */
  private void start(int voters, String withLeaseReads) {
    simulation = Simulation.current();
    simulation.checkInvariants();
    network = simulation.network();
    cluster = Internals.emptyCluster(simulation, store -> {});
    for (String name : List.of("a", "b", "c", "d", "e").subList(0, voters)) {
      Internals.add(cluster, name, config -> configure(config, name, withLeaseReads));
    }
    cluster.heal();
    cluster.awaitHealthy();
    lead(cluster.member("a"));
  }

  private RaftStoreConfig.Builder configure(
      RaftStoreConfig.Builder config, String name, String withLeaseReads) {
    config.self(name, addressOf(cluster.member(name)));
    config.peers(
        cluster.members().stream()
            .map(member -> member.name() + "=" + addressOf(member))
            .toArray(String[]::new));
    if (usesDiscovery) {
      config.discover(
          Discovery.of(cluster.members().stream().map(this::addressOf).toArray(String[]::new)));
    }
    return withLeaseReads.contains(name) ? config.leaderLeaseReads() : config;
  }

  private String addressOf(SimulatedMember member) {
    return moved.getOrDefault(member.name(), member.address());
  }

  private void lead(SimulatedMember member) {
    // Members with leader lease reads do not vote just after their start.
    simulation.sleep(TIMEOUT_MAX);
    member.store().cluster().transferLeadership(MemberId.of(member.name()));
    simulation.sleep(TIMEOUT_MAX);
    leader = member;
    assertThat(cluster.leader()).isSameAs(leader);
    followers = cluster.members().stream().filter(other -> other != leader).toList();
    term = termOf(leader);
  }

  private static long termOf(SimulatedMember member) {
    return member.store().status().term().value();
  }

  /** The time from {@code fault} until the last follower has completed a put. */
  private Duration pauseAfter(Runnable fault) {
    Duration began = simulation.elapsed();
    fault.run();
    followers.get(followers.size() - 1).store().kv().put("k", "new");
    return simulation.elapsed().minus(began);
  }

  private void killLeader() {
    Internals.killProcess(leader);
  }

  /** To {@code follower}, the live leader looks exactly like a dead one. */
  private void refuseBothWays(SimulatedMember follower) {
    Internals.refuse(network, follower, leader);
    Internals.refuse(network, leader, follower);
  }

  private void assertLeaderStays() {
    simulation.sleep(SEVERAL_TIMEOUTS);
    leader.store().kv().put("k", "v");
    assertThat(cluster.members()).allMatch(member -> termOf(member) == term, "is in term " + term);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void kill_leaderIsReplacedWithoutAnElectionTimeout(int voters) {
    start(voters, "");

    assertThat(pauseAfter(this::killLeader)).isLessThan(FAST);
    assertThat(termOf(cluster.leader())).isEqualTo(term + 1);
  }

  /** After the first refusal, the followers look for the leader at the addresses of the others. */
  @Test
  void kill_withDiscovery_isReplacedWithoutAnElectionTimeout() {
    usesDiscovery = true;
    start(3, "");

    assertThat(pauseAfter(this::killLeader)).isLessThan(FAST);
  }

  @Test
  void kill_successorIsKilledToo_isReplacedWithoutAnElectionTimeout() {
    start(5, "");
    pauseAfter(this::killLeader);
    simulation.sleep(TIMEOUT_MAX); // members that have just voted support no election
    leader = cluster.leader();
    followers = followers.stream().filter(member -> member != leader).toList();

    assertThat(pauseAfter(this::killLeader)).isLessThan(TIMEOUT_MIN);
  }

  @Test
  void kill_firstCandidateHasTheShorterLog_theNextOneWins() {
    start(3, "");
    network.cut(leader, followers.get(0));
    leader.store().kv().put("k", "not on the first follower");
    Internals.reset(network, leader, followers.get(0));
    Internals.reset(network, followers.get(0), leader);
    killLeader();

    assertThat(pauseAfter(network::heal)).isLessThan(TIMEOUT_MIN);
    assertThat(cluster.leader()).isSameAs(followers.get(1));
  }

  /** Only the first follower can win, and its first pre-vote comes too early for the second. */
  @Test
  void kill_voterWithTheShorterLogNoticesLate_theOtherCampaignsAgain() {
    start(3, "");
    Duration late = Duration.ofMillis(60);
    network.cut(leader, followers.get(1));
    leader.store().kv().put("k", "not on the second follower");
    Internals.reset(network, leader, followers.get(1));
    Internals.reset(network, followers.get(1), leader);
    killLeader();
    simulation.sleep(late);

    assertThat(pauseAfter(network::heal)).isLessThan(TIMEOUT_MIN);
    assertThat(cluster.leader()).isSameAs(followers.get(0));
  }

  /** The first follower notices the crash three messages, or one turn, late. */
  @Test
  void kill_voteIsSplit_takesNoLongerThanWithoutTheRefusal() {
    start(3, "");
    Duration far = Duration.ofMillis(20);
    network.delay(followers.get(0), followers.get(1), far, far);
    network.delay(followers.get(1), followers.get(0), far, far);
    Duration thirdOfATurn = Duration.ofMillis(10);
    network.delay(leader, followers.get(0), thirdOfATurn, thirdOfATurn);
    network.delay(followers.get(0), leader, thirdOfATurn, thirdOfATurn);
    killLeader();
    simulation.sleep(FAST);

    assertThat(pauseAfter(network::heal).plus(FAST)).isLessThan(TIMEOUT_MAX);
    assertThat(termOf(cluster.leader())).as("the term after a split vote").isGreaterThan(term + 1);
  }

  @Test
  void partition_refusesNothing_takesAnElectionTimeout() {
    start(3, "");

    assertThat(pauseAfter(() -> network.isolate(leader))).isGreaterThan(TIMEOUT_MIN);
  }

  /**
   * As when the leader's sidecar reloads. The backoff makes the outcome vary, hence the repeats.
   */
  @ParameterizedTest
  @ValueSource(ints = {10, 25})
  void refusal_endsWithinTheGracePeriod_leaderStays(int millis) {
    start(3, "");

    for (int i = 0; i < 8; i++) {
      followers.forEach(this::refuseBothWays);
      simulation.sleep(Duration.ofMillis(millis));
      network.heal();
      simulation.sleep(Duration.ofMillis(450));
    }

    assertLeaderStays();
  }

  @ParameterizedTest
  @CsvSource({"3,1", "3,2", "5,4"})
  void refusal_heartbeatsStillArrive_leaderStays(int voters, int refused) {
    start(voters, "");
    List<SimulatedMember> affected = followers.subList(0, refused);

    affected.forEach(follower -> Internals.refuse(network, follower, leader));

    assertLeaderStays();
  }

  /** As when a proxy in front of the leader stops. */
  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void refusal_leadersOwnConnectionsAreResetToo_leaderStays(int voters) {
    start(voters, "");

    followers.forEach(follower -> Internals.refuse(network, follower, leader));
    for (int i = 0; i < 5; i++) {
      followers.forEach(follower -> Internals.reset(network, leader, follower));
      simulation.sleep(Duration.ofMillis(230));
    }

    assertLeaderStays();
  }

  @Test
  void refusal_distantLeadersOwnConnectionsAreResetToo_leaderStays() {
    start(3, "");
    Duration oneWay = Duration.ofMillis(50);
    for (SimulatedMember follower : followers) {
      network.delay(leader, follower, oneWay, oneWay);
      network.delay(follower, leader, oneWay, oneWay);
    }
    simulation.sleep(Duration.ofSeconds(10));

    followers.forEach(follower -> Internals.refuse(network, follower, leader));
    followers.forEach(follower -> Internals.reset(network, leader, follower));

    assertLeaderStays();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void refusal_minorityLosesTheLeaderCompletely_leaderStays(int voters) {
    start(voters, "");

    followers.subList(0, voters / 2).forEach(this::refuseBothWays);

    assertLeaderStays();
  }

  /** The leader's lease must be safe even among followers that make no promise. */
  @ParameterizedTest
  @ValueSource(strings = {"abc", "a", "ab"})
  void refusal_leaderHoldsALease_isNotReplacedBeforeTheLeaseEnds(String withLeaseReads) {
    start(3, withLeaseReads);
    leader.store().kv().put("k", "old");
    leader.store().kv().get("k");

    Duration pause = pauseAfter(() -> followers.forEach(this::refuseBothWays));

    assertThat(readOnLeader()).isNotEqualTo("old");
    assertThat(pause).isGreaterThan(TIMEOUT_MIN);
  }

  private String readOnLeader() {
    try {
      return leader.store().kv().get("k", o -> o.timeout(FAST)).utf8();
    } catch (StoreException e) {
      return e.toString();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "c", "bc"})
  void kill_followerHasMadeAPromise_keepsIt(String withLeaseReads) {
    start(3, withLeaseReads);

    assertThat(pauseAfter(this::killLeader)).isGreaterThan(TIMEOUT_MIN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fastFailover_leasesDoNotExpireEarly(boolean leaderSurvives) {
    start(3, "");
    Duration ttl = Duration.ofSeconds(3);
    ReplicatedStore store = followers.get(0).store();
    List<CompletableFuture<Duration>> lifetimes = new ArrayList<>();
    LeaseId renewed = store.leases().grant(ttl).id();
    store.kv().put("renewed", "", o -> o.lease(renewed));
    store.leases().keepAlive(renewed);
    lifetimes.add(lifetimeOf("old"));
    store.kv().put("old", "", o -> o.ttl(ttl));
    simulation.sleep(ttl.minusMillis(500));
    lifetimes.add(lifetimeOf("renewed"));
    store.leases().keepAlive(renewed);
    lifetimes.add(lifetimeOf("new"));
    store.kv().put("new", "", o -> o.ttl(ttl));

    Duration pause =
        pauseAfter(
            leaderSurvives ? () -> followers.forEach(this::refuseBothWays) : this::killLeader);

    assertThat(pause).isLessThan(FAST);
    for (CompletableFuture<Duration> lifetime : lifetimes) {
      assertThat(lifetime.join()).isBetween(ttl, ttl.plusSeconds(2));
    }
  }

  /** The time from now until {@code key} is deleted. */
  private CompletableFuture<Duration> lifetimeOf(String key) {
    Duration began = simulation.elapsed();
    CompletableFuture<Duration> lifetime = new CompletableFuture<>();
    var _ =
        followers
            .get(0)
            .store()
            .watch()
            .key(
                key,
                batch -> {
                  if (batch.events().stream()
                      .anyMatch(event -> event.type() == Event.Type.DELETE)) {
                    lifetime.complete(simulation.elapsed().minus(began));
                  }
                });
    return lifetime;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void rollingRestart_onlyTheLeadersHandOverStartsATerm(int voters) {
    start(voters, "");

    for (SimulatedMember member : cluster.members()) {
      term += cluster.leader() == member ? 1 : 0;
      member.stop();
      simulation.sleep(TIMEOUT_MAX);
      member.restart();
      cluster.awaitHealthy();

      assertThat(termOf(cluster.leader())).isEqualTo(term);
    }
  }

  @Test
  void addressChange_leadersOldAddressRefuses_leaderStaysAndIsReplacedFastAfterACrash() {
    start(3, "");
    SimulatedMember moving = followers.get(0);
    moving.stop();
    moved.put(moving.name(), "127.0.0.1:7999");
    moving.restart();
    await().until(() -> moving.store().status().leader().isPresent());
    lead(moving);

    followers.forEach(follower -> Internals.reset(network, follower, leader));
    assertLeaderStays();

    assertThat(pauseAfter(this::killLeader)).isLessThan(FAST);
  }
}
