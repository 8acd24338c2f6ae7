package io.replistore.raft.internal.bootstrap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.StoreException;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.util.Futures;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Action;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Decision;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Observation;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Peers;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Rule;
import io.replistore.raft.internal.bootstrap.BootstrapPolicy.Seed;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.Retries;
import io.replistore.raft.internal.lifecycle.Lifecycle;
import io.replistore.raft.internal.lifecycle.Lifecycle.Event;
import io.replistore.raft.internal.lifecycle.Lifecycle.State;
import io.replistore.raft.internal.peers.HeaderProbe;
import io.replistore.raft.internal.peers.KnownPeers;
import io.replistore.raft.internal.peers.PeerState;
import io.replistore.raft.internal.wire.ClusterId;
import io.replistore.raft.internal.wire.MessageHeader;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
 */
public final class Bootstrap implements KnownPeers.Listener {
  private static final Duration BACKUP_RETRY = Duration.ofSeconds(5);

  /** Stands for the sender of a request that carries no member name. */
  private static final String UNNAMED = "another instance";

  /** This member, to which no cluster is a foreign one yet. */
  private static final MessageHeader NO_CLUSTER = new MessageHeader(ClusterId.NONE, false, 0, 0);

  private final Members members;
  private final MemberClock timing;
  private final Settings settings;
  private final Node node;
  private final Lifecycle lifecycle;

  /** The other initial members, by name. */
  private final List<String> founders;

  @GuardedBy("this")
  private final Map<String, PeerRecord> byName = new HashMap<>();

  @GuardedBy("this")
  private final Map<String, PeerRecord> byAddress = new HashMap<>();

  @GuardedBy("this")
  private final Set<String> probing = new HashSet<>();

  @GuardedBy("this")
  private Seed seed;

  @GuardedBy("this")
  private boolean isReadingBackup;

  @GuardedBy("this")
  private Optional<String> backupFailure = Optional.empty();

  @GuardedBy("this")
  private Duration neededAfter = BootstrapPolicy.DISCOVERY_WAIT;

  @GuardedBy("this")
  private long undecidedNanos;

  /** Counts the decisions, so that a backup that was read before one is not used after it. */
  @GuardedBy("this")
  private int decisions;

  private volatile Status status;
  private volatile boolean isClosed;

  /** The Raft node that carries out the decisions. No method throws. */
  public interface Node {
    void start(Start start);

    /** Whether the log has an entry. Does not block. */
    boolean hasEntries();

    /**
     * Stops the node in the background, unless it gets a log entry first.
     *
     * @return whether it has stopped without one
     */
    CompletableFuture<Boolean> withdraw();
  }

  /**
   * The fixed inputs of the decision.
   *
   * @param base the backup that this member's directory was restored from; 0 for none
   * @param discovery queries the discovered addresses; empty if they are not queried
   * @param backup the target of {@code restoreFrom}
   */
  public record Settings(
      Rule rule,
      long base,
      Listening listening,
      Optional<HeaderProbe> discovery,
      Optional<BackupStage> backup) {}

  /** This member's part of its {@link MessageHeader} until it starts. */
  record Status(long base, boolean needsLeader, boolean isPreparing) {}

  /**
   * How this member starts.
   *
   * @param isBootstrap whether it is an initial member of a new cluster
   * @param usesStagedBackup whether the prepared backup becomes its initial state
   */
  public record Start(
      int incarnation, boolean isBootstrap, boolean usesStagedBackup, String reason) {}

  /** Starts undecided. {@code members} must not have an incarnation yet. */
  public Bootstrap(
      Members members, MemberClock timing, Settings settings, Node node, Lifecycle lifecycle) {
    this.lifecycle = lifecycle;
    this.members = members;
    this.timing = timing;
    this.settings = settings;
    this.node = node;
    founders =
        members.founders().stream()
            .map(MemberEntry::id)
            .filter(id -> !id.equals(members.self()))
            .map(MemberId::name)
            .toList();
    undecidedNanos = timing.ticker().nanos();
    seed = settings.base() == 0 ? unrestored() : Seed.RESTORED;
    status = new Status(settings.base(), false, true);
  }

  private Seed unrestored() {
    return settings.backup().isPresent() ? Seed.PENDING : Seed.EMPTY;
  }

  /** Starts the timers and the probes. */
  public synchronized void start() {
    lifecycle.fire(Event.FIND_EMPTY);
    beginWaiting();
    settings.discovery().ifPresent(this::probeDiscovered);
  }

  /**
   * Like {@link #start}, for a member whose Raft node runs as {@code incarnation} because it had
   * already voted or been contacted before it was opened.
   */
  public synchronized void resume(int incarnation) {
    lifecycle.fire(incarnation == Incarnation.FIRST ? Event.BOOTSTRAP : Event.JOIN);
    evaluate();
    settings.discovery().ifPresent(this::probeDiscovered);
  }

  private void beginWaiting() {
    evaluate();
    evaluateAfter(settings.listening().period());
    evaluateAfter(BootstrapPolicy.WAIT_MIN);
    evaluateAfter(BootstrapPolicy.MAJORITY_WAIT);
    evaluateAfter(BootstrapPolicy.DISCOVERY_WAIT);
  }

  private void after(Duration delay, Runnable task) {
    timing.ticker().schedule(delay, () -> timing.retries().soon(task));
  }

  private void evaluateAfter(Duration delay) {
    after(delay, this::evaluate);
  }

  @GuardedBy("this")
  private Duration waited() {
    return Duration.ofNanos(timing.ticker().nanos() - undecidedNanos);
  }

  /** The life cycle outlasts this object, which must not act on that of a later incarnation. */
  private State state() {
    return isClosed ? State.CLOSED : lifecycle.state();
  }

  public void close() {
    isClosed = true;
  }

  /** Adds to the header of an undecided member how far it has got. Does not block. */
  public MessageHeader complete(MessageHeader own) {
    Status now = status;
    return own.incarnation() != 0
        ? own
        : new MessageHeader(
            own.clusterId(),
            own.hasEntries(),
            0,
            now.base(),
            own.version(),
            own.isConfiguredAsPeer(),
            now.needsLeader(),
            now.isPreparing());
  }

  Status status() {
    return status;
  }

  /** Called for each request that waits for a leader. Half its timeout is left for the election. */
  public synchronized void onRequest(Duration timeout) {
    Duration waited = waited();
    Duration due =
        Collections.max(
            List.of(settings.listening().shortest(), waited.plus(timeout.dividedBy(2))));
    if (state() == State.DECIDING && due.compareTo(neededAfter) < 0) {
      neededAfter = due;
      evaluateAfter(due.minus(waited));
    }
  }

  @Override
  public synchronized void onHeader(
      MemberId id, MessageHeader header, Optional<MemberReport> report) {
    recordOf(byName, id.name()).onHeader(header, stateOf(header, report));
    // Only an instance with a name can report later that it has lost the data.
    if (byName.containsKey(UNNAMED) && recordOf(byName, UNNAMED).isInCluster(header.clusterId())) {
      byName.remove(UNNAMED);
    }
    evaluate();
  }

  @Override
  public synchronized void onClusterRequest(MessageHeader header) {
    if (state() == State.DECIDING) {
      recordOf(byName, UNNAMED).onHeader(header, stateOf(header, Optional.empty()));
      evaluate();
    }
  }

  private static PeerState stateOf(MessageHeader header, Optional<MemberReport> report) {
    return PeerState.of(NO_CLUSTER, header, report);
  }

  @Override
  public synchronized void onOlderRelease(MemberId id) {
    recordOf(byName, id.name()).onOlderRelease();
    evaluate();
  }

  @Override
  public synchronized void onSilence(MemberId id) {
    recordOf(byName, id.name()).onSilence();
    evaluate();
  }

  private static PeerRecord recordOf(Map<String, PeerRecord> records, String key) {
    return records.computeIfAbsent(key, unused -> new PeerRecord());
  }

  private List<String> discovered() {
    return settings.discovery().isEmpty()
        ? List.of()
        : members.addresses().discovered().stream()
            .filter(address -> !address.equals(members.selfAddress()))
            .toList();
  }

  /** Repeats until the decision is final, because a member with data may start at any time. */
  private synchronized void probeDiscovered(HeaderProbe probe) {
    if (!state().isTentative()) {
      return;
    }
    after(HeaderProbe.INTERVAL, () -> probeDiscovered(probe));
    List<String> addresses = discovered();
    byAddress.keySet().retainAll(addresses);
    for (String address : addresses) {
      if (probing.add(address)) {
        Retries.begin(
            () -> probe.exchange(address, HeaderProbe.ANY),
            (header, error) -> onProbed(address, header, error));
      }
    }
    evaluate();
  }

  private synchronized void onProbed(
      String address, Optional<MessageHeader> header, @Nullable Throwable error) {
    probing.remove(address);
    PeerRecord peer = recordOf(byAddress, address);
    if (error != null) {
      peer.onSilence();
    } else {
      header.ifPresentOrElse(
          found -> peer.onHeader(found, stateOf(found, Optional.empty())), peer::onOlderRelease);
    }
    evaluate();
  }

  @GuardedBy("this")
  private Map<String, BootstrapReport> states(
      Map<String, PeerRecord> records, Collection<String> keys) {
    Map<String, BootstrapReport> states = new HashMap<>();
    for (String key : keys) {
      states.put(key, recordOf(records, key).report(status.base(), seed == Seed.RESTORED));
    }
    return states;
  }

  @GuardedBy("this")
  private boolean needsLeader() {
    return waited().compareTo(neededAfter) >= 0;
  }

  @GuardedBy("this")
  @SuppressWarnings("GuardedBy") // the stream ends before the lock is released
  private Observation observation() {
    List<String> callers = byName.keySet().stream().filter(n -> !founders.contains(n)).toList();
    // Read first: a result that arrives in between must not look like one without addresses.
    boolean isPending = settings.discovery().isPresent() && !members.addresses().hasDiscovered();
    return new Observation(
        settings.rule(),
        seed,
        new Peers(
            states(byName, founders),
            states(byName, callers),
            states(byAddress, discovered()),
            isPending),
        waited(),
        settings.listening().period(),
        needsLeader() || founders.stream().anyMatch(name -> recordOf(byName, name).needsLeader()));
  }

  @SuppressWarnings("GuardedBy") // the stream ends before the lock is released
  private synchronized void evaluate() {
    switch (state()) {
      case DECIDING -> {
        Observation now = observation();
        status = new Status(status.base(), needsLeader(), BootstrapPolicy.isPreparing(now));
        apply(BootstrapPolicy.decide(now));
      }
      case BOOTSTRAPPING -> review(byName.keySet().stream().anyMatch(this::preventsBootstrap));
      case JOINING -> review(BootstrapPolicy.isJoinPointless(observation()));
      default -> {}
    }
  }

  /**
   * Whether {@code name} has an earlier cluster that would change the decision. A restored member
   * cannot join that cluster, and waits only for initial members that respond. For any other
   * instance it would stop and bootstrap again, without end.
   */
  @GuardedBy("this")
  private boolean preventsBootstrap(String name) {
    PeerRecord peer = recordOf(byName, name);
    BootstrapReport report = peer.report(status.base(), seed == Seed.RESTORED);
    return peer.hasEarlierCluster()
        && (report == BootstrapReport.IN_CLUSTER
            || (report == BootstrapReport.OTHER_BACKUP && founders.contains(name)));
  }

  private void review(boolean isContradicted) {
    if (node.hasEntries()) {
      lifecycle.fire(Event.SETTLE);
    } else if (isContradicted && lifecycle.fire(Event.CONTRADICT)) {
      Retries.begin(node::withdraw, (isEmpty, error) -> onWithdrawn(error == null && isEmpty));
    }
  }

  private synchronized void onWithdrawn(boolean isEmpty) {
    if (state() == State.WITHDRAWING && lifecycle.fire(isEmpty ? Event.WITHDRAW : Event.SETTLE)) {
      undecidedNanos = timing.ticker().nanos();
      neededAfter = BootstrapPolicy.DISCOVERY_WAIT;
      beginWaiting();
    }
  }

  /** Decides without peers, because this member is isolated from them. */
  public synchronized void beginAlone() {
    if (state() == State.DECIDING && settings.backup().isEmpty()) {
      apply(new Decision(Action.BOOTSTRAP, "this member is isolated"));
      lifecycle.fire(Event.SETTLE);
    }
  }

  @GuardedBy("this")
  private void apply(Decision decision) {
    switch (decision.action()) {
      case WAIT -> {}
      case READ_BACKUP -> readBackup();
      case BOOTSTRAP ->
          begin(new Start(Incarnation.FIRST, true, seed == Seed.STAGED, decision.reason()));
      case JOIN ->
          begin(
              new Start(
                  Incarnation.newNumber(new SecureRandom()), false, false, decision.reason()));
      case START_AS_OLDER_RELEASE -> {
        if (members.isAlone()) {
          members.join(); // It would otherwise be a quorum by itself.
        }
        begin(new Start(Incarnation.FIRST, false, false, decision.reason()));
        lifecycle.fire(Event.SETTLE);
      }
    }
  }

  @GuardedBy("this")
  private void begin(Start start) {
    if (!lifecycle.fire(start.isBootstrap() ? Event.BOOTSTRAP : Event.JOIN)) {
      return;
    }
    decisions++;
    isReadingBackup = false;
    backupFailure = Optional.empty();
    // A staged backup is now either this member's data or discarded.
    boolean isRestored = seed == Seed.RESTORED || start.usesStagedBackup();
    seed = isRestored ? Seed.RESTORED : unrestored();
    node.start(start);
    status = new Status(isRestored ? status.base() : 0, false, true);
  }

  @GuardedBy("this")
  private void readBackup() {
    if (!isReadingBackup) {
      isReadingBackup = true;
      int before = decisions;
      Retries.<Long>begin(
          settings.backup().orElseThrow()::prepare,
          (base, error) -> onBackupRead(before, base, error));
    }
  }

  /** The result is final, because the other initial members may bootstrap on the strength of it. */
  private synchronized void onBackupRead(
      int decisionsBefore, Long base, @Nullable Throwable error) {
    if (decisionsBefore != decisions) {
      return;
    }

    if (error != null) {
      backupFailure = Optional.of(StoreException.describe(Futures.cause(error)));
      after(BACKUP_RETRY, () -> retryBackup(decisionsBefore));
      return;
    }
    seed = base == 0 ? Seed.EMPTY : Seed.STAGED;
    status = new Status(base, status.needsLeader(), true);
    evaluate();
  }

  private synchronized void retryBackup(int decisionsBefore) {
    if (decisionsBefore == decisions) {
      isReadingBackup = false;
      evaluate();
    }
  }

  /** A human-readable reason why this member is not participating yet; empty if it is. */
  public synchronized Optional<String> reason() {
    if (state() != State.DECIDING) {
      return Optional.empty();
    }
    Decision decision = BootstrapPolicy.decide(observation());
    return backupFailure
        .filter(failure -> decision.action() == Action.READ_BACKUP)
        .map(failure -> "this member has no data, and restoreFrom is being retried: " + failure)
        .or(() -> Optional.of(decision.reason()));
  }
}
