package io.replistore.core.testing;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Result;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Timeouts;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.internal.engine.request.LessorAuthority;
import io.replistore.core.internal.engine.request.Proposal;
import io.replistore.core.internal.engine.standalone.SettlingTicker;
import io.replistore.core.internal.engine.state.LessorListener;
import io.replistore.core.internal.frontend.BlockingCalls;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.lease.LessorOptions;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for Raft. A command is committed by applying it on the hidden leader and on every
 * follower that reaches the leader, under one lock. The leader's lessor is the real one, and is
 * demoted while there is no quorum.
 */
final class SharedLog implements AutoCloseable {
  static final MemberId LEADER = MemberId.of("leader");

  /** Long, because a test may advance the clock by years. A lost quorum writes the clock anyway. */
  private static final Duration CLOCK_INTERVAL = Duration.ofMinutes(5);

  /** What a new leader adds to each tracked lease with the default election timeout. */
  private static final Duration LEASE_EXTENSION = Duration.ofMillis(800);

  /** A tick that expires nothing. */
  private static final Command CLOCK_ONLY = new Command.LeaseTick(0, 1, 1);

  /** Written and deleted so that there is history to compact, even if the test writes nothing. */
  private static final Bytes FILLER = Bytes.utf8("/coordination/test-store");

  private final FailoverDispatcher threads;
  private final FailedAssertions assertions = FailedAssertions.current();
  private final WriteFaults faults = new WriteFaults();
  private final long history = ThreadLocalRandom.current().nextLong() | 1;

  /** The newest run of each instance's process, which may have ended. */
  private final Map<MemberId, Node> followers = new ConcurrentSkipListMap<>();

  private final Node.Environment environment;
  private final Lessor lessor;
  private final Node leader;
  private final LeaseAuthority leases;

  // Written under the lock of the threads.
  private final AtomicLong term = new AtomicLong(1);
  private volatile boolean hasQuorum = true;
  private volatile boolean isClosed;

  SharedLog(ManualTicker clock, InMemoryOptions options) {
    // A copy of InMemoryOptions.settings(), which is not visible here.
    StoreSettings settings =
        new StoreSettings(
            options.limits(),
            Timeouts.REQUEST_DEFAULT,
            options.sessionTtl(),
            options.sessionSafetyMargin(),
            MemoryBudget.onHeap(options.memoryBytes()));
    threads = new FailoverDispatcher(clock);
    Ticker ticker = new SettlingTicker(clock, threads);
    environment = new Node.Environment(this, settings, options.autoCompaction(), ticker, threads);
    lessor =
        new Lessor(
            ticker,
            this::proposeAsLessor,
            LessorOptions.DEFAULT
                .withExpireIdsMax(settings.limits().leasesPerExpiryMax())
                .withClock(CLOCK_INTERVAL, settings.memory().renewedLeases())
                .withTick(Duration.ofMillis(1)));
    leader = new Node(LEADER, new InMemoryStorage(), new LessorListener(lessor), environment);
    leases = new LessorAuthority(leader.state(), lessor, this::term, this::runAndSettle);
    promote(Duration.ZERO, Duration.ZERO);
    leader.start();
  }

  private void promote(Duration extension, Duration pause) {
    lessor.promote(
        action -> LessorListener.forEachTracked(leader.state(), action),
        extension,
        LessorListener.clockOf(leader.state(), term.get(), pause));
  }

  private void runAndSettle(Runnable task) {
    task.run();
    threads.settle();
  }

  /** Runs {@code action} while no command is applied, and then calls the listeners that are due. */
  <T> T exclusively(Supplier<T> action) {
    try {
      return threads.locked(action);
    } finally {
      threads.settle();
    }
  }

  /** Changes the cluster, lets followers catch up if they can now, and notifies the listeners. */
  private void change(Runnable action) {
    boolean _ =
        exclusively(() -> {
          action.run();
          running().filter(this::isReachedBy).forEach(Node::catchUp);
          running().forEach(Node::onClusterChanged);
          return true;
        });
  }

  private Stream<Node> running() {
    return followers.values().stream().filter(Node::isUp);
  }

  /** Starts a process of the instance {@code id}, whose disk has {@code data}. */
  Node open(MemberId id, InMemoryStorage data) {
    if (isClosed) {
      throw new StoreClosedException();
    }
    Node node = new Node(id, hasQuorum ? leaderData() : data, LeaseListener.NONE, environment);
    if (!hasQuorum) {
      node.needSnapshot();
    }
    assertions.run(node::start);
    change(() -> followers.put(id, node));
    return node;
  }

  /** Calls {@code stop} between two commands. */
  void onStopping(Runnable stop) {
    change(stop);
  }

  /** Commits and applies {@code proposal}, and returns the outcome on {@code origin}. */
  CompletableFuture<Outcome> propose(Node origin, Proposal proposal) {
    return exclusively(() -> commit(origin, proposal.command(), proposal.id()));
  }

  /** Listeners are called later, because a renewal by one of them would wait for this proposal. */
  private CompletableFuture<Outcome> proposeAsLessor(Command command) {
    return threads.locked(() -> commit(leader, command, null));
  }

  private CompletableFuture<Outcome> commit(Node origin, Command command, @Nullable RequestId id) {
    StoreException rejection = rejectionOf(origin);
    if (rejection != null) {
      return CompletableFuture.failedFuture(rejection);
    }
    long index = leader.state().machine().appliedIndex() + 1;
    LogEntry entry =
        new LogEntry(index, term.get(), command, id, true, lessor.timeNanos(term.get()));
    try {
      Outcome outcome = leader.apply(entry);
      for (Node follower : running().toList()) {
        if (!isReachedBy(follower)) {
          follower.miss(entry);
        } else if (follower.equals(origin)) {
          outcome = follower.apply(entry);
        } else {
          Outcome _ = follower.apply(entry);
        }
      }
      return CompletableFuture.completedFuture(outcome);
    } catch (RuntimeException | Error e) {
      // The copies may differ now, so nothing more may be applied to any of them.
      StoreException cause = StoreException.unexpected("a command cannot be applied", e);
      Stream.concat(Stream.of(leader), running()).forEach(node -> node.state().fail(cause));
      return CompletableFuture.failedFuture(cause);
    }
  }

  /**
   * Why {@code node} cannot reach a leader; null if it can. Waits for a command that is being
   * applied.
   */
  @Nullable StoreException rejectionOf(Node node) {
    return threads
        .locked(() ->
            Optional.ofNullable(node.state().serving().rejection())
                .or(() -> absence(node).map(NoLeaderException::new)))
        .orElse(null);
  }

  /** Why {@code node} knows no leader; empty if it knows one. */
  Optional<String> absence(Node node) {
    return hasQuorum
        ? node.disconnection()
        : Optional.of(
            "the test has called " + (threads.isFailingOver() ? "failover()" : "loseQuorum()"));
  }

  boolean isReachedBy(Node node) {
    return absence(node).isEmpty();
  }

  void loseQuorum() {
    change(this::depose);
  }

  void failover(Duration duration) {
    change(() -> {
      depose();
      threads.beginFailover(duration, this::regainQuorum);
    });
  }

  private void depose() {
    // A real leader writes the replicated clock every second.
    var _ = commit(leader, CLOCK_ONLY, null);
    hasQuorum = false;
    lessor.demote();
    threads.endFailover();
  }

  boolean hasJustLostLeader() {
    return threads.isWithinGrace();
  }

  void regainQuorum() {
    change(() -> {
      if (!hasQuorum && !isClosed) {
        term.incrementAndGet();
        threads.endFailover();
        hasQuorum = true;
        promote(LEASE_EXTENSION, Lessor.COMMIT_WAIT_MAX);
        running().forEach(Node::onNewLeader);
      }
    });
  }

  void disconnect(Node node) {
    change(() -> node.disconnect("the test has disconnected this instance"));
  }

  void reconnect(Node node) {
    change(node::reconnect);
  }

  void compactBehindFollowers(Consumer<ReplicatedStore> missedWrites) {
    StoreException rejection = rejectionOf(leader);
    if (rejection != null) {
      throw rejection;
    }
    List<Node> connected = running().filter(this::isReachedBy).toList();
    String reason =
        "this instance is falling behind; in compactBehindWatchers, use the store that the lambda receives";
    change(() -> connected.forEach(node -> node.disconnect(reason)));
    try {
      missedWrites.accept(leader.store());
      change(this::compactAll);
    } finally {
      change(() -> connected.forEach(Node::reconnect));
    }
  }

  private void compactAll() {
    // A watcher can still start at the compact revision, so that must be two revisions ahead.
    commitOrThrow(new Command.Put(new Op.Put(FILLER, Bytes.empty(), PutOptions.DEFAULT), 0));
    commitOrThrow(
        new Command.Delete(
            new Op.Delete(KeyRange.single(FILLER), DeleteOptions.DEFAULT), Integer.MAX_VALUE));
    commitOrThrow(new Command.Compact(leader.state().store().revision()));
    running().forEach(Node::needSnapshot);
  }

  private void commitOrThrow(Command command) {
    Result _ = BlockingCalls.forWrite(commit(leader, command, null), Result.class);
  }

  InMemoryStorage leaderData() {
    return leader.lastData();
  }

  LeaseAuthority leases() {
    return leases;
  }

  WriteFaults faults() {
    return faults;
  }

  Term term() {
    return new Term(term.get());
  }

  long history() {
    return history;
  }

  /** The leader, and then the followers by name. */
  List<Node> nodes() {
    return Stream.concat(Stream.of(leader), followers.values().stream()).toList();
  }

  /** Fails the waiting requests, because the clock will not reach the end of a failover. */
  void beginClosing() {
    change(threads::endFailover);
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      leader.store().close();
    } finally {
      lessor.close();
    }
  }
}
