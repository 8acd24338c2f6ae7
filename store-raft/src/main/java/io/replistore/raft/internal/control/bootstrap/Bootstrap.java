package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.identity.BaseIds;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.Event;
import io.replistore.raft.internal.common.lifecycle.Lifecycle.State;
import io.replistore.raft.internal.common.peers.HeaderProbe;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Action;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Decision;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Observation;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Seed;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts a member without data. It may be an initial member of a new cluster, or it may have lost a
 * directory whose votes and entries still count. It cannot distinguish these locally, so it stays
 * out of Raft and collects evidence until {@link BootstrapPolicy} decides.
 *
 * <p>A peer that learns that this member has no data reports in the same exchange whether it has
 * any itself. So no member is too late to bootstrap with the members that counted on it.
 *
 * <p>It keeps collecting evidence after a decision, until it holds a log entry. If the evidence
 * contradicts the decision, it stops its Raft node and decides again.
 *
 * <p>A step of the control loop, and confined to its thread unless noted otherwise.
 */
public final class Bootstrap {
  private static final Duration BACKUP_RETRY = Duration.ofSeconds(5);

  private final Members members;
  private final Ticker ticker;
  private final Lifecycle lifecycle;
  private final KnownPeers peers;
  private final BootstrapSettings settings;
  private final Node node;
  private final Executor loop;

  private Attempt attempt;
  private volatile Status status;
  private volatile boolean seesBackup;

  /** Carries out the decisions. */
  interface Node {
    /** Blocks. */
    void start(Start start);

    boolean hasEntries();

    /** Stops the node unless it gets a log entry first, and returns whether it did. Blocks. */
    boolean withdraw();

    /** Reports a failure of this member. */
    void fail(Throwable error);

    /** Stages the newest backup, and completes with its base; 0 if there is none. */
    CompletableFuture<Long> prepareBackup();

    /** See {@link OwnBackups#obstacle}. */
    Optional<String> ownBackups(Duration patience);
  }

  /**
   * How this member starts.
   *
   * @param isBootstrap whether it is an initial member of a new cluster
   * @param usesStagedBackup whether the prepared backup becomes its initial state
   */
  record Start(int incarnation, boolean isBootstrap, boolean usesStagedBackup, String reason) {}

  /**
   * What other threads see of the last step. Once it {@code isUrgent}, no request shortens the
   * wait.
   */
  private record Status(
      long base,
      boolean needsLeader,
      boolean isPreparing,
      Optional<String> reason,
      long neededNanos,
      boolean isUrgent) {}

  /** What leads up to one decision. A backup that was read for an earlier one has no effect. */
  private final class Attempt {
    final long beganNanos = ticker.nanos();
    long neededNanos = beganNanos + BootstrapPolicy.DISCOVERY_WAIT.toNanos();
    long backupDueNanos = beganNanos;
    boolean isReadingBackup;
    Optional<String> backupFailure = Optional.empty();
    Seed seed;
    long base;

    /** {@code restored} is the backup that this member's data comes from; 0 for none. */
    Attempt(long restored) {
      base = restored;
      Seed unrestored = settings.hasBackupTarget() ? Seed.PENDING : Seed.EMPTY;
      Seed bound = BaseIds.isChosenByOperator(restored) ? Seed.RESTORED : Seed.ADOPTED;
      seed = restored == 0 ? unrestored : bound;
    }

    /** A result is final, because the other initial members may bootstrap on the strength of it. */
    void onBackupRead(Long found, @Nullable Throwable error) {
      isReadingBackup = false;
      if (error == null) {
        base = found;
        seed = found == 0 ? Seed.EMPTY : Seed.STAGED;
      } else {
        backupFailure = Optional.of(StoreException.describe(Futures.cause(error)));
        backupDueNanos = ticker.nanos() + BACKUP_RETRY.toNanos();
      }
    }
  }

  /** {@code loop} runs a task on the control loop, and then {@link #step}. */
  Bootstrap(
      MemberContext context,
      KnownPeers peers,
      BootstrapSettings settings,
      Node node,
      Executor loop) {
    this.members = context.members();
    this.ticker = context.ticker();
    this.lifecycle = context.lifecycle();
    this.peers = peers;
    this.settings = settings;
    this.node = node;
    this.loop = loop;
    reset(settings.base());
  }

  private void reset(long restored) {
    attempt = new Attempt(restored);
    status = new Status(restored, false, true, Optional.empty(), attempt.neededNanos, false);
  }

  /** Takes the first step, once the port is open and before the loop starts. */
  void start() {
    reset(settings.base());
    lifecycle.fire(Event.FIND_EMPTY);
    step();
  }

  /**
   * Like {@link #start}, for a member whose Raft node runs as {@code incarnation} because it had
   * already voted or been contacted before it was opened.
   */
  void resume(int incarnation) {
    lifecycle.fire(incarnation == Incarnation.FIRST ? Event.BOOTSTRAP : Event.JOIN);
    step();
  }

  /** Decides from the table of peers. Returns when the next step is due; empty if there is none. */
  public Optional<Duration> step() {
    long now = ticker.nanos();
    State state = lifecycle.state();
    try {
      if (state == State.BOOTSTRAPPING || state == State.JOINING) {
        review(state);
      }
      if (lifecycle.state() == State.DECIDING) {
        decide();
      }
    } catch (RuntimeException | Error e) {
      node.fail(e); // A decision may be half carried out, so the loop cannot just retry.
    }
    return lifecycle.state().isTentative() ? Optional.of(pauseAfter(now)) : Optional.empty();
  }

  /** Until the next time at which the policy may decide differently on the same evidence. */
  private Duration pauseAfter(long now) {
    LongStream waits =
        Stream.of(
                settings.listening().shortest(),
                settings.listening().period(),
                BootstrapPolicy.WAIT_MIN)
            .mapToLong(wait -> attempt.beganNanos + wait.toNanos());
    return Duration.ofNanos(
        LongStream.concat(waits, LongStream.of(attempt.neededNanos))
            .map(due -> due - now)
            .filter(left -> left > 0)
            .reduce(HeaderProbe.INTERVAL.toNanos(), Math::min));
  }

  /** Wanted until the decision is final, because a member with data may start at any time. */
  public List<HeaderProbe> probes() {
    return lifecycle.state().isTentative()
        ? evidence().discovered().stream()
            .map(address ->
                new HeaderProbe(address, HeaderProbe.ANY, HeaderProbe.INTERVAL, header -> {}))
            .toList()
        : List.of();
  }

  private Evidence evidence() {
    return new Evidence(peers.table(), members, settings, attempt.seed, attempt.base);
  }

  private Observation observation(long now) {
    boolean mayStartEmpty =
        lifecycle.state() == State.DECIDING
            && attempt.seed == Seed.EMPTY
            && settings.mayBootstrap();
    return evidence()
        .after(
            Duration.ofNanos(now - attempt.beganNanos),
            needsLeader(now),
            mayStartEmpty ? node.ownBackups(Duration.ZERO) : Optional.empty());
  }

  private boolean needsLeader(long now) {
    return now - attempt.neededNanos >= 0;
  }

  private void review(State state) {
    if (node.hasEntries()) {
      lifecycle.fire(Event.SETTLE);
    } else if (state == State.JOINING
        ? BootstrapPolicy.isJoinPointless(observation(ticker.nanos()))
        : evidence().contradictsBootstrap()) {
      boolean isWithdrawn = node.withdraw();
      reset(attempt.base);
      lifecycle.fire(isWithdrawn ? Event.WITHDRAW : Event.SETTLE);
    }
  }

  private void decide() {
    long now = ticker.nanos();
    Observation observed = observation(now);
    Decision decision = BootstrapPolicy.decide(observed);
    seesBackup = attempt.base != 0 || node.ownBackups(Duration.ZERO).isPresent();
    String reason =
        attempt
            .backupFailure
            .filter(failure -> decision.action() == Action.READ_BACKUP)
            .map(failure -> "this member has no data, and restoreFrom is being retried: " + failure)
            .orElse(decision.reason());
    // Peers read this until the node has its incarnation, and must not count on a member that
    // joins.
    boolean isPreparing = BootstrapPolicy.isPreparing(observed) || decision.action() == Action.JOIN;
    status =
        new Status(
            attempt.base,
            needsLeader(now),
            isPreparing,
            Optional.of(reason),
            attempt.neededNanos,
            attempt.neededNanos - attempt.beganNanos <= settings.listening().shortest().toNanos());
    switch (decision.action()) {
      case WAIT -> {}
      case READ_BACKUP -> readBackup(attempt);
      case BOOTSTRAP ->
          begin(new Start(Incarnation.FIRST, true, attempt.seed == Seed.STAGED, reason));
      case JOIN ->
          begin(new Start(Incarnation.newNumber(new SecureRandom()), false, false, reason));
    }
  }

  private void begin(Start start) {
    if (lifecycle.fire(start.isBootstrap() ? Event.BOOTSTRAP : Event.JOIN)) {
      node.start(start);
      // A staged backup is now either this member's data or discarded.
      reset(attempt.seed.isBound() || start.usesStagedBackup() ? attempt.base : 0);
    }
  }

  private void readBackup(Attempt reader) {
    if (!reader.isReadingBackup && ticker.nanos() - reader.backupDueNanos >= 0) {
      reader.isReadingBackup = true;
      Retries.begin(
          node::prepareBackup,
          (base, error) -> loop.execute(() -> reader.onBackupRead(base, error)));
    }
  }

  /** Rules out a bootstrap, because the member of this name was found running with data. */
  void onNamesake() {
    if (lifecycle.state() == State.DECIDING) {
      int incarnation = Incarnation.newNumber(new SecureRandom());
      try {
        begin(new Start(incarnation, false, false, "a member with its name is running"));
      } catch (RuntimeException | Error e) {
        node.fail(e);
      }
    }
  }

  /** Decides without peers, because this member is isolated from them. Any thread. */
  public void beginAlone() {
    loop.execute(() -> {
      if (lifecycle.state() == State.DECIDING && !settings.hasBackupTarget()) {
        try {
          begin(new Start(Incarnation.FIRST, true, false, "this member is isolated"));
          lifecycle.fire(Event.SETTLE);
        } catch (RuntimeException | Error e) {
          node.fail(e);
        }
      }
    });
  }

  /**
   * Called for each request that waits for a leader. Half its timeout is left for the election. Any
   * thread.
   */
  public void onRequest(Duration timeout) {
    long now = ticker.nanos();
    Duration half = timeout.dividedBy(2);
    if (lifecycle.state() == State.DECIDING
        && !status.isUrgent()
        && half.compareTo(Duration.ofNanos(status.neededNanos() - now)) < 0) {
      loop.execute(() -> needLeaderAt(now + half.toNanos()));
    }
  }

  private void needLeaderAt(long nanos) {
    long wait = Math.max(settings.listening().shortest().toNanos(), nanos - attempt.beganNanos);
    attempt.neededNanos =
        attempt.beganNanos + Math.min(wait, attempt.neededNanos - attempt.beganNanos);
  }

  /** Adds to the header of an undecided member how far it has got. Any thread. */
  public MessageHeader complete(MessageHeader own) {
    if (own.incarnation() != 0 || !lifecycle.state().isTentative()) {
      return own;
    }
    Status now = status;
    return new MessageHeader(
        own.clusterId(),
        own.hasEntries(),
        0,
        now.base(),
        own.version(),
        own.isConfiguredAsPeer(),
        now.needsLeader(),
        now.isPreparing());
  }

  /** Whether a backup shows that a cluster has existed, or may yet show it. Any thread. */
  boolean seesBackup() {
    return seesBackup;
  }

  /** Why this member is not participating yet; empty if it is. Any thread. */
  public Optional<String> reason() {
    return lifecycle.state() == State.DECIDING ? status.reason() : Optional.empty();
  }
}
