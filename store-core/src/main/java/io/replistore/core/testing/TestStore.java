package io.replistore.core.testing;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.InvalidRangeException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.Closer;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * An in-memory store with a manual clock, which a unit test can make fail as a cluster would. Each
 * fault takes effect at once, and costs no real time.
 *
 * <pre>{@code
 * try (TestStore test = TestStore.open()) {
 *   test.loseNextResponse(KeyRange.prefix("/orders/"));
 *   assertThrows(IndeterminateException.class, () -> test.store().kv().put("/orders/7", "paid"));
 *   assertTrue(test.store().kv().get("/orders/7").exists());
 * }
 * }</pre>
 *
 * <p>Each {@linkplain #instance instance} stands for one process of the application. It is a
 * follower with its own copy of the data, and runs the same code as a member does. Only Raft is
 * replaced: a hidden member called {@code leader} commits every write at once, whichever instances
 * are running.
 *
 * <p>The store has no threads. Listeners run on the thread that writes, advances the clock or
 * changes a fault, before that call returns, unless another thread that uses the store runs them.
 *
 * <p>Except in a {@link #failover}, a request that a member would retry until its timeout fails at
 * once, with the same exception. A call that waits for an event, such as {@code lock(timeout)} or a
 * read with {@code notOlderThan} a later revision, blocks until another thread causes the event or
 * advances the clock; use its asynchronous form in a test with one thread.
 *
 * <p>A blocking call on an interrupted thread fails too, as on a member: a read throws {@link
 * UnavailableException}, and a write is applied but throws {@link IndeterminateException}.
 *
 * <p>A test sees the state in which a cluster settles after a fault, and not the seconds before:
 *
 * <ul>
 *   <li>An instance in an outage reports {@code NO_QUORUM} at once. A member first stays ready in
 *       the state {@code FAILOVER}, and a write that it has sent by then has an unknown outcome.
 *   <li>A write that has failed is never applied later. On a member, a write with an unknown
 *       outcome can still commit after the call has thrown.
 *   <li>A connected instance never lags, so its serializable reads, watchers and views are current.
 *   <li>{@code health()} is current even on an interrupted thread, where a member returns what it
 *       last knew of the others.
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class TestStore implements AutoCloseable {
  private static final Log log = Slf4jLog.of(TestStore.class);
  private static final String FIRST = "a";

  private final FailedAssertions assertions = new FailedAssertions();
  private final ManualTicker clock;
  private final SharedLog shared;
  private final Map<String, TestInstance> instances = new ConcurrentSkipListMap<>();

  private TestStore(ManualTicker clock, InMemoryOptions options) {
    this.clock = clock;
    this.shared = assertions.whileOpening(() -> new SharedLog(clock, options));
  }

  /** Opens an empty store with the default options of a member. The caller must close it. */
  public static TestStore open() {
    return open(o -> o);
  }

  /**
   * Opens an empty store, which the caller must close. The options start with the limits of a
   * member, and with a new clock.
   *
   * @throws InvalidConfigException if the options have a ticker that is not a {@link ManualTicker}
   */
  public static TestStore open(UnaryOperator<InMemoryOptions> options) {
    InMemoryOptions chosen = options.apply(InMemoryOptions.DEFAULT.limits(StoreLimits.DEFAULT));
    Ticker ticker = chosen.ticker().orElseGet(ManualTicker::new);
    if (!(ticker instanceof ManualTicker clock)) {
      throw new InvalidConfigException(
          "ticker", ticker.getClass().getName(), "must be a ManualTicker in a TestStore");
    }
    TestStore opened = new TestStore(clock, chosen);
    TestInstance _ = opened.instance(FIRST);
    return opened;
  }

  /** The clock of all instances. Time passes only when the test advances it. */
  public ManualTicker clock() {
    return clock;
  }

  /**
   * The store of the first instance, which is called {@code a}.
   *
   * @throws IllegalStateException if that instance is down
   */
  public ReplicatedStore store() {
    return instance(FIRST).store();
  }

  /**
   * The instance called {@code name}, which is opened on the first call with that name.
   *
   * @throws InvalidConfigException if {@code name} is not a valid member name
   * @throws InvalidArgumentException if {@code name} is {@code leader}
   */
  public TestInstance instance(String name) {
    MemberId id = MemberId.of(Objects.requireNonNull(name, "name"));
    if (id.equals(SharedLog.LEADER)) {
      throw new InvalidArgumentException(
          "name", name, "is used by the hidden leader; choose another");
    }
    return shared.exclusively(
        () -> instances.computeIfAbsent(name, absent -> new TestInstance(id, shared)));
  }

  /** All instances, running or not, sorted by name. */
  public List<TestInstance> instances() {
    return List.copyOf(instances.values());
  }

  /**
   * Loses the application's next write to {@code keys}, from any instance: the write is not
   * applied, and throws {@link IndeterminateException}.
   *
   * <p>A put, delete or transaction counts if it names a key in the range, in either branch. The
   * keys include the prefix of a namespace. Writes that a recipe makes, such as a lock or a queue,
   * do not use up the fault, and neither do writes without a quorum. Writes through typed keys, an
   * STM or a configuration's {@code change} do count. Each call adds one fault, and a write takes
   * the oldest one that matches.
   *
   * @throws InvalidRangeException if {@code keys} is empty
   */
  public void loseNextWrite(KeyRange keys) {
    shared.faults().add(Objects.requireNonNull(keys, "keys"), /* isApplied= */ false);
  }

  /**
   * Like {@link #loseNextWrite}, but only the response is lost: the write is applied, and throws
   * {@link IndeterminateException} all the same.
   */
  public void loseNextResponse(KeyRange keys) {
    shared.faults().add(Objects.requireNonNull(keys, "keys"), /* isApplied= */ true);
  }

  /**
   * Leaves the cluster without a leader until {@link #regainQuorum}. Writes, linearizable reads and
   * renewals throw {@link NoLeaderException}, while serializable reads and watches continue. As the
   * clock advances, sessions are lost, but no lease expires. Does nothing if there is no quorum.
   */
  public void loseQuorum() {
    shared.loseQuorum();
  }

  /**
   * Elects a leader again. As after any failover, leases last longer than they would have. Recipes
   * that have failed retry after a pause, so advance the clock by a few seconds before you expect a
   * new holder of a lock or leadership. Does nothing if there is a quorum.
   */
  public void regainQuorum() {
    shared.regainQuorum();
  }

  /**
   * Leaves the cluster without a leader until the clock has advanced by {@code duration}. Requests
   * wait for the next leader, and throw {@link NoLeaderException} if their timeout passes first.
   * {@link #regainQuorum} ends the failover early, and {@link #loseQuorum} turns it into an outage.
   *
   * <p>While the thread that has called this method blocks for a response or closes a leader
   * worker, it advances the clock itself. Asynchronous requests and other threads wait until the
   * test advances it. A job or listener that runs inside {@code advance} cannot wait, so its
   * requests fail at once.
   *
   * @throws InvalidArgumentException if {@code duration} is not positive
   */
  public void failover(Duration duration) {
    if (!duration.isPositive()) {
      throw new InvalidArgumentException("duration", duration.toString(), "must be positive");
    }
    shared.failover(duration);
  }

  /**
   * Makes all watchers fall behind a compaction. The instances are disconnected, {@code
   * missedWrites} runs, the history is compacted, and the instances catch up from a snapshot. Each
   * watcher then receives {@link WatchSignal.Compacted} instead of the missed events, and each view
   * reloads. An instance that was disconnected before stays so, and catches up when it reconnects.
   *
   * <pre>{@code
   * test.compactBehindWatchers(other -> other.kv().put("/config/rate", "200"));
   * }</pre>
   *
   * @param missedWrites receives the store of another member, which it must not close
   * @throws NoLeaderException if there is no quorum
   */
  public void compactBehindWatchers(Consumer<ReplicatedStore> missedWrites) {
    shared.compactBehindFollowers(Objects.requireNonNull(missedWrites, "missedWrites"));
  }

  /**
   * Closes all instances. Logs a warning if a write or response was to be lost but no write has
   * matched, because the test then has not covered that fault. Closing twice does nothing.
   *
   * @throws AssertionError the first one that a listener or a worker's handler has thrown
   */
  @Override
  public void close() {
    Closer closer = new Closer(); // runs in reverse order
    closer.add(shared::close);
    instances.values().forEach(instance -> closer.add(instance::close));
    closer.add(shared::beginClosing);
    closer.run();
    List<KeyRange> unused = shared.faults().takeUnused();
    if (!unused.isEmpty()) {
      log.warn("a TestStore was closed before a write matched its faults keys={}", unused);
    }
    assertions.throwFirst();
  }
}
