package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.SimulatedServers.Condition;
import io.replistore.client.internal.request.LeaseRequests;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.Target;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Endpoint choice and random faults, in simulated time. */
class SimulatedFaultsTest extends SimulatedClientFixture {
  private CompletableFuture<RangeResult> read(UnaryOperator<RangeOptions> options) {
    return requests.range(
        (Op.Range) Op.range(KeyRange.single("a"), options), Deadline.after(TIMEOUT, loop));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anyFaults_errorsAreHonest_readsAreMonotonic_andWatchersMissNothing(int seed) {
    servers.members.stream().limit(seed % 4).forEach(member -> member.historyId = 5);
    start(seed);
    Map<String, CompletableFuture<PutResult>> writes = new HashMap<>();
    List<Checked> checked = new ArrayList<>(List.of(new Checked()));
    List<CompletableFuture<Boolean>> reads = new ArrayList<>();

    for (int step = 0; step < 400; step++) {
      Watcher any = checked.get(random.nextInt(checked.size())).watcher;
      long known = position.revision();
      switch (random.nextInt(20)) {
        case 0 -> servers.members.get(random.nextInt(3)).set(Condition.values()[random.nextInt(4)]);
        case 1 -> servers.members.get(random.nextInt(3)).set(Condition.UP);
        case 2 -> checked.add(new Checked());
        case 3 -> any.suspend();
        case 4, 5 -> any.resume();
        case 6, 7, 8 -> any.requestProgress();
        case 9, 10, 11 -> writes.put("w" + step, put("w" + step));
        case 12, 13 ->
            reads.add(
                read(RangeOptions::serializable)
                    .handle((found, e) -> e != null || found.revision().value() >= known));
        default -> servers.put(KEYS.get(random.nextInt(KEYS.size())));
      }
      loop.advance(Duration.ofMillis(random.nextInt(random.nextInt(8) == 0 ? 1_000 : 8)));
    }
    setAll(Condition.UP);
    servers.put("last");
    loop.advance(TIMEOUT.multipliedBy(2));

    writes.forEach((key, write) -> {
      Throwable failure =
          write
              .handle((result, e) -> e == null ? null : Futures.cause(e))
              .getNow(new AssertionError("it hangs"));
      assertThat(Collections.frequency(servers.history, key))
          .as("%s after %s", key, failure)
          .isBetween(failure == null ? 1 : 0, failure instanceof UnavailableException ? 0 : 1);
      assertThat(failure == null || RequestFailures.isRetryable(failure))
          .as("%s", failure)
          .isTrue();
    });
    assertThat(reads).allMatch(read -> read.getNow(false));
    checked.forEach(Checked::assertComplete);
    assertThat(position.epoch()).isZero();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void endpointIsPaused_blockedReadsAndNewRequestsResumeWithinThreeSeconds(int seed) {
    start(seed);
    current().set(Condition.PAUSED);
    CompletableFuture<?> blockedRead = read(o -> o);
    loop.advance(Duration.ofMillis(2_500));
    CompletableFuture<?> nextWrite = put("next");

    loop.advance(Duration.ofMillis(500));

    assertThat(blockedRead).isCompleted();
    assertThat(nextWrite).isCompleted();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void endpointIsPaused_itsWriteFinishes_andUnsentOnesMove(int seed) {
    start(seed);
    SimulatedServers.Member paused = current();
    paused.streamsMax = 4;
    paused.set(Condition.PAUSED);
    CompletableFuture<?> sent = put("sent");
    CompletableFuture<?> unsent = put("unsent");

    loop.advance(Duration.ofSeconds(4));
    assertThat(unsent).isCompleted();
    paused.set(Condition.UP);
    loop.advance(Duration.ofSeconds(15));

    assertThat(sent).isCompleted();
    assertThat(servers.history).containsOnlyOnce("sent", "unsent");
    assertThat(servers.members).allMatch(member -> member.connections() == 1);
  }

  @ParameterizedTest
  @CsvSource({"8, 100, 5", "2147483647, 3000, 1000"})
  void burst_aRenewalPassesItsUnsentPuts(int streamsMax, int count, int sent) {
    start(1);
    current().streamsMax = streamsMax;
    current().set(Condition.PAUSED);
    int before = servers.calls;
    IntStream.range(0, count).forEach(i -> assertThat(put("k" + i)).isNotDone());
    loop.advance(Duration.ZERO);
    assertThat(servers.calls - before).isEqualTo(sent);

    var _ =
        new LeaseRequests(calls, position, limits)
            .keepAlive(LeaseId.of(1), Deadline.after(TIMEOUT, loop));
    loop.advance(Duration.ZERO);

    assertThat(servers.calls - before).isEqualTo(sent + 1);
  }

  @Test
  void bulkLoad_eachResponseAdmitsAnUnsentPut() {
    start(1);
    var puts = IntStream.range(0, 3_000).mapToObj(i -> put("k" + i)).toList();

    loop.advance(Duration.ofMillis(200));

    assertThat(puts).allSatisfy(put -> assertThat(put).isCompleted());
  }

  @Test
  void probesWaitBehindADownload_theTrafficStays() {
    start(1);
    SimulatedServers.Member slow = current();
    slow.bytesPerMilli = 100;

    slow.set(Condition.PAUSED);
    loop.advance(Duration.ofSeconds(12));

    assertThat(current()).isSameAs(slow);
  }

  @ParameterizedTest
  @EnumSource(names = {"PAUSED", "NO_LEADER"})
  void allConnectionsReachAFailedMember_aNewOneTakesOver(Condition condition) {
    servers.balancer = port -> 1;
    start(1);
    Checked checked = new Checked();
    // The first new connection to the only address that helps is unlucky too.
    int port = router.current().address().target().port();
    AtomicInteger attempts = new AtomicInteger();
    servers.balancer = to -> to == port && attempts.incrementAndGet() > 1 ? 2 : 1;

    servers.members.get(0).set(condition);
    CompletableFuture<?> read = read(o -> o);
    KEYS.forEach(servers::put);
    loop.advance(Duration.ofMillis(3_200));

    assertThat(read).isCompleted();
    checked.assertComplete();
  }

  /** All connections reach the returned member, except for new ones to the current address. */
  private SimulatedServers.Member startBehindBalancer() {
    servers.balancer = port -> 1;
    start(1);
    int port = router.current().address().target().port();
    servers.balancer = to -> to == port ? 2 : 1;
    return servers.members.get(0);
  }

  @Test
  void memberBehindABalancerFailsAllCalls_aNewConnectionTakesOver() {
    startBehindBalancer().isBroken = true;
    CompletableFuture<?> read = read(o -> o);
    loop.advance(Duration.ofSeconds(3));

    assertThat(read).isCompleted();
  }

  @ParameterizedTest
  @EnumSource(names = {"PAUSED", "NO_LEADER"})
  void writesFailOnAFormerConnection_theNewOneIsNotBlamed(Condition later) {
    SimulatedServers.Member former = startBehindBalancer();
    former.set(Condition.PAUSED);
    List<CompletableFuture<?>> writes = List.of(put("a"), put("b"));
    loop.advance(Duration.ofSeconds(3));
    List<Boolean> isSearching = new ArrayList<>();
    router.addListener(() -> isSearching.add(router.isSearching()));

    former.set(later);
    loop.advance(TIMEOUT);

    assertThat(writes).allMatch(CompletableFuture::isDone);
    assertThat(isSearching).containsOnly(false);
  }

  @Test
  void connectionsEnd_butNewOnesWork_isNoOutage() {
    start(1);
    List<Boolean> isServing = new ArrayList<>();
    router.addListener(() -> isServing.add(router.current() != null));

    setAll(Condition.DOWN);
    setAll(Condition.UP);
    loop.advance(Duration.ofSeconds(3));

    assertThat(isServing).containsOnly(true);
  }

  @ParameterizedTest
  @EnumSource(names = {"PAUSED", "DOWN", "NO_LEADER"})
  void outageOfTwoMinutes_costsFewCalls_andEndsNoWatcher(Condition condition) {
    start(1);
    Checked checked = new Checked();
    loop.advance(Duration.ofSeconds(1));
    int before = servers.calls;

    setAll(condition);
    loop.advance(Duration.ofMinutes(2));

    assertThat(router.current()).isNull();
    assertThat(servers.calls - before).as("about one call per second and endpoint").isLessThan(360);
    KEYS.forEach(servers::put);
    setAll(Condition.UP);
    loop.advance(Duration.ofSeconds(3));
    checked.assertComplete();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneEndpointIsOfAnotherCluster_itNeverGetsTheTraffic(int seed) {
    servers.members.get(2).cluster = 8;
    assertThirdGetsNoTraffic(seed);
  }

  private void assertThirdGetsNoTraffic(int seed) {
    CompletableFuture<PutResult> first = put("first");
    start(seed);
    loop.advance(Duration.ofSeconds(1));
    assertThat(first.join().header().member()).isNotEqualTo(MemberId.of("3"));

    servers.members.get(0).set(Condition.DOWN);
    servers.members.get(1).set(Condition.DOWN);
    CompletableFuture<PutResult> second = put("second");
    loop.advance(Duration.ofMinutes(1));

    assertThatThrownBy(second::join).hasMessageContaining("another cluster");
    assertThat(position.epoch()).isZero();
  }

  @Test
  void endpointsOfTwoClustersAreTied_neitherGetsTheTraffic() {
    servers.members.get(0).set(Condition.DOWN);
    servers.members.get(2).cluster = 8;
    CompletableFuture<PutResult> write = put("k");

    start(1);
    loop.advance(TIMEOUT);

    assertThatThrownBy(write::join).hasMessageContaining("another cluster");
  }

  @Test
  void serverIsBusyWithOtherLogins_theFirstLoginWaits_andSoDoesTheRetryOfALaterOne() {
    start(1);
    servers.loginTime = Duration.ofSeconds(12);
    Login slow = new Login(Optional.of(new Login.User("app", "secret"::toCharArray)), loop, loop);

    CompletableFuture<Void> first = slow.run(router.connection());
    loop.advance(Duration.ofSeconds(20));
    CompletableFuture<Void> later =
        slow.run(router.connection()).exceptionallyCompose(late -> slow.run(router.connection()));
    loop.advance(Duration.ofSeconds(20));

    assertThat(first).isCompleted();
    assertThat(later).isCompleted();
  }

  @Test
  void serverPausesDuringTheFirstLogin_anotherOneTakesOver() {
    start(1);
    servers.loginTime = Duration.ofSeconds(1);
    Login user = new Login(Optional.of(new Login.User("app", "secret"::toCharArray)), loop, loop);
    Router starting =
        new Router(List.of(new Target("host", current().id % 3 + 1)), servers, user, position);
    // Nothing closes this connection, as while an endpoint waits for its login.
    CompletableFuture<Void> first =
        servers.connect(router.current().address(), () -> {}).thenCompose(user::run);
    current().set(Condition.PAUSED);
    starting.start();

    loop.advance(Duration.ofSeconds(15));

    assertThat(first).isCompletedExceptionally();
    assertThat(starting.current()).isNotNull();
  }

  @Test
  void serversAreOverloaded_theClientStaysReady_andAddsNoLoad() {
    servers.latency = Duration.ofMillis(750);
    start(1);
    loop.advance(Duration.ofSeconds(10));
    int before = servers.calls;

    for (int second = 0; second < 30; second++) {
      loop.advance(Duration.ofSeconds(1));
      assertThat(router.current()).isNotNull();
    }

    assertThat(servers.calls - before).isLessThan(30);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void oneEndpointHasTheSameNameButAnotherHistory_itNeverGetsTheTraffic(int seed) {
    setHistories(5, 5, 6);
    assertThirdGetsNoTraffic(seed);
  }

  @Test
  void clusterIsRecoveredFromOneSurvivor_theClientFollowsIt() {
    setHistories(5, 5, 5);
    start(1);
    setAll(Condition.DOWN);
    setHistories(5, 5, 6);
    servers.members.get(2).set(Condition.UP);
    loop.advance(TIMEOUT);

    assertThat(current().id).isEqualTo(3);
    assertThat(position.epoch()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {ExtensionNames.SLOW, ExtensionNames.UNREADY})
  void probe_reportsASickMember_theClientMovesToAHealthyOne(String hint) {
    start(1);
    SimulatedServers.Member healthy = servers.members.get(current().id % 3);
    servers.members.forEach(one -> one.hints = one.equals(healthy) ? Set.of() : Set.of(hint));

    loop.advance(Duration.ofSeconds(2));

    assertThat(current()).isSameAs(healthy);
  }

  @Test
  void probe_reportsThatAllDisksAreSlow_theClientStaysAndDoesNotSearch() {
    start(1);
    SimulatedServers.Member first = current();
    servers.members.forEach(one -> one.hints = Set.of(ExtensionNames.SLOW));
    loop.advance(Duration.ofSeconds(2));
    int calls = servers.calls;

    loop.advance(Duration.ofMinutes(1));

    assertThat(current()).isSameAs(first);
    assertThat(servers.calls - calls).as("probes").isLessThan(100);
  }
}
