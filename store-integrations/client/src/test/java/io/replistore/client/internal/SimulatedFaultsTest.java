package io.replistore.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.client.internal.SimulatedServers.Condition;
import io.replistore.client.internal.request.KeyValueRequests;
import io.replistore.client.internal.request.LeaseRequests;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.route.Login;
import io.replistore.client.internal.route.Position;
import io.replistore.client.internal.route.Router;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.watch.Watchers;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.gateway.shaded.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Endpoint choice, retries and watch resumption, in simulated time. Only the jitter is unseeded.
 */
class SimulatedFaultsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final List<String> KEYS = List.of("a", "b", "c");

  private final Random random = new Random();
  private final SimulatedServers servers = new SimulatedServers(random);
  private final SimulatedLoop loop = servers.loop;
  private final Position position = new Position(new RevisionAges(loop, () -> {}));
  private final Login login = new Login(Optional.empty(), loop, loop);
  private final Router router =
      new Router(
          IntStream.of(1, 2, 3).mapToObj(port -> new Target("host", port)).toList(),
          servers,
          login,
          position);
  private final StoreLimits limits = StoreLimits.DEFAULT;
  private final Watchers watchers =
      new Watchers(loop, router, login, position, limits, MemoryBudget.onHeap());
  private final Calls calls =
      new Calls(loop, router, login, position, limits, MemoryBudget.onHeap());
  private final KeyValueRequests requests =
      new KeyValueRequests(
          calls, position, new LeaseRequests(calls, position, limits), watchers, limits);

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("replistore.seeds", 20));
  }

  private void start(int seed) {
    random.setSeed(seed);
    router.start();
    loop.advance(Duration.ofMillis(100 + random.nextInt(2_000)));
  }

  private SimulatedServers.Member current() {
    return servers.members.get(router.current().address().target().port() - 1);
  }

  private CompletableFuture<PutResult> put(String key) {
    return requests.put((Op.Put) Op.put(key, ""), Deadline.after(TIMEOUT, loop));
  }

  private CompletableFuture<RangeResult> read(UnaryOperator<RangeOptions> options) {
    return requests.range(
        (Op.Range) Op.range(KeyRange.single("a"), options), Deadline.after(TIMEOUT, loop));
  }

  private void setAll(Condition condition) {
    servers.members.forEach(member -> member.set(condition));
  }

  /** Checks each signal against the history. */
  private final class Checked implements WatchListener {
    final String key = KEYS.get(random.nextInt(KEYS.size()));
    final Watcher watcher;
    final List<Object> violations = new ArrayList<>();
    long progressed;
    long next = 1 + random.nextInt(servers.revision() + 2);

    Checked() {
      watcher =
          watchers.open(
              KeyRange.single(key), WatchOptions.DEFAULT.from(Revision.of(next)), this, loop);
    }

    @Override
    public void onSignal(WatchSignal signal) {
      long covered =
          signal instanceof WatchSignal.Events events
              ? events.revision().value()
              : signal instanceof WatchSignal.Progress progress ? progress.revision().value() : -1;
      List<Long> expected =
          LongStream.rangeClosed(next, covered)
              .filter(at -> servers.history.get((int) at).equals(key))
              .boxed()
              .toList();
      if (covered < next - 1
          || !signal.events().stream()
              .map(event -> event.revision().value())
              .toList()
              .equals(expected)) {
        violations.add(signal + " instead of " + expected + " from " + next);
      }
      next = covered + 1;
      progressed = signal instanceof WatchSignal.Progress ? covered : progressed;
    }

    void assertComplete() {
      watcher.resume();
      watcher.requestProgress();
      loop.advance(Duration.ofSeconds(3));
      assertThat(violations).isEmpty();
      assertThat(next).isEqualTo(servers.revision() + 1);
    }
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

  @Test
  void stalledWatcherOfAQuietKey_needsNoHistoryBeforeItsFirstChange() {
    start(1);
    Checked checked = new Checked();
    servers.put("last");
    loop.advance(TIMEOUT);

    checked.watcher.suspend();
    loop.advance(TIMEOUT);
    servers.put("other");
    int first = servers.put(checked.key);
    loop.advance(TIMEOUT);

    checked.assertComplete();
    assertThat(servers.lastWatchStart).isEqualTo(first);
  }

  @Test
  void suspendedWatcher_keepsItsServerWatch_untilItStallsAndDropsItsEvents() {
    start(1);
    Checked checked = new Checked();
    servers.put("last");
    loop.advance(TIMEOUT);
    servers.lastWatchStart = 0;

    checked.watcher.suspend();
    servers.put(checked.key);
    loop.advance(Duration.ofMillis(900));
    checked.watcher.resume();
    loop.advance(Duration.ofMillis(900));
    assertThat(checked.next).isEqualTo(servers.revision() + 1);
    assertThat(servers.lastWatchStart).isZero();

    checked.watcher.suspend();
    int dropped = servers.put(checked.key);
    loop.advance(Duration.ofMillis(300));
    checked.watcher.requestProgress();
    loop.advance(Duration.ofSeconds(2));
    servers.put("other");
    checked.watcher.resume();
    loop.advance(Duration.ofSeconds(2));
    assertThat(servers.lastWatchStart).isEqualTo(dropped);
    assertThat(checked.progressed).isGreaterThanOrEqualTo(dropped);
    assertThat(checked.violations).isEmpty();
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
  void endpointStopsApplying_aClientThatOnlyWatchesMoves() {
    start(1);
    Checked checked = new Checked();
    current().isStalled = true;

    KEYS.forEach(servers::put);
    loop.advance(Duration.ofSeconds(15));

    checked.assertComplete();
  }

  @Test
  void quietWatcher_resumesAfterTheWritesToOtherKeys_whichMayBeCompacted() {
    start(1);
    var _ = watchers.open(KeyRange.single("quiet"), WatchOptions.DEFAULT, signal -> {}, loop);
    KEYS.forEach(servers::put);
    loop.advance(Duration.ofSeconds(3));

    current().set(Condition.DOWN);
    loop.advance(Duration.ofSeconds(2));

    assertThat(servers.lastWatchStart).isEqualTo(servers.revision() + 1);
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

  @Test
  void historyIsRolledBack_anIdleWatcherEndsAsCompacted() {
    start(1);
    KEYS.forEach(servers::put);
    loop.advance(Duration.ofSeconds(2));
    CompletableFuture<WatchSignal> signal = new CompletableFuture<>();
    var _ = watchers.open(KeyRange.single("a"), WatchOptions.DEFAULT, signal::complete, loop);

    servers.rollBack();
    loop.advance(Duration.ofSeconds(5));

    assertThat(signal).isCompletedWithValueMatching(WatchSignal.Compacted.class::isInstance);
    assertThat(position.revision()).isOne();
  }

  private void setHistories(long... ids) {
    servers.members.forEach(member -> member.historyId = ids[member.id - 1]);
  }

  /** A put that is applied, and whose endpoint fails before it responds. */
  private CompletableFuture<PutResult> putWithoutResponse(Condition fault) {
    CompletableFuture<PutResult> write = put("k");
    while (!servers.history.contains("k")) {
      loop.advance(Duration.ofNanos(1_000));
    }
    current().set(fault);
    return write;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void gatewaysFailOneAtATime_everyWriteSucceedsExactlyOnce(int seed) {
    setHistories(5, 5, 5);
    start(seed);
    loop.advance(Duration.ofSeconds(1));
    Map<String, CompletableFuture<PutResult>> writes = new HashMap<>();
    for (int fault = 0; fault < 10; fault++) {
      for (int i = 0; i < 20; i++) {
        writes.put(fault + "/" + i, put(fault + "/" + i));
        loop.advance(Duration.ofNanos(random.nextInt(500_000)));
      }
      current().set(Condition.values()[1 + random.nextInt(3)]);
      loop.advance(Duration.ofMillis(random.nextInt(8_000)));
      setAll(Condition.UP);
      loop.advance(TIMEOUT);
    }

    assertThat(servers.history).containsOnlyOnceElementsOf(writes.keySet());
    writes.forEach((key, write) ->
        assertThat(write)
            .isCompletedWithValueMatching(
                put -> put.revision().value() == servers.history.indexOf(key)));
    assertThat(position.epoch()).as("a retry's old revision is no rollback").isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no leader",
        "too many requests",
        "permission denied",
        "database space exceeded",
        "request is too large"
      })
  void retryIsRejected_theOutcomeStaysUnknown(String text) {
    setHistories(5, 5, 5);
    start(1);
    CompletableFuture<PutResult> write = putWithoutResponse(Condition.DOWN);
    servers.members.forEach(
        member -> member.rejection = Status.UNKNOWN.withDescription("etcdserver: " + text));
    loop.advance(TIMEOUT);

    assertThatThrownBy(() -> write.getNow(null)).hasCauseInstanceOf(IndeterminateException.class);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 6})
  void downgradeOrRestoreBetweenAttempts_theWriteIsNotRepeated(long history) {
    setHistories(5, 5, 5);
    start(1);
    CompletableFuture<PutResult> write = putWithoutResponse(Condition.DOWN);
    setHistories(history, history, history);
    loop.advance(TIMEOUT);

    assertThatThrownBy(() -> write.getNow(null)).hasCauseInstanceOf(IndeterminateException.class);
    assertThat(servers.history).containsOnlyOnce("k");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void oneOtherGatewayIsUpgraded_theRetryFindsIt(int seed) {
    setHistories(5, 5, 5);
    start(seed);
    loop.advance(Duration.ofSeconds(1));
    servers.members.get(current().id % 3).historyId = 0;
    CompletableFuture<PutResult> write = putWithoutResponse(Condition.PAUSED);
    loop.advance(TIMEOUT);

    assertThat(write).isCompleted();
    assertThat(servers.history).containsOnlyOnce("k");
  }

  @Test
  void rollingUpgradeAndRollback_failNoWrite_andAreNoNewHistory() {
    start(1);
    for (int step = 0; step < 6; step++) {
      servers.members.get(step % 3).historyId = step < 3 ? 5 : 0;
      CompletableFuture<PutResult> write = put("w" + step);
      loop.advance(Duration.ofSeconds(20));

      assertThat(write).isCompleted();
      assertThat(router.endpoints()).allMatch(endpoint -> endpoint.failure() == null);
    }
    assertThat(position.epoch()).isZero();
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
