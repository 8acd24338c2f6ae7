package io.replistore.raft.internal.bootstrap;

import io.replistore.api.cluster.MemberId;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a member without data. It may be an initial member of a new cluster, or it may have lost a
 * directory whose votes and entries still count. It cannot distinguish these locally, so it stays
 * out of Raft and collects evidence until {@link BootstrapPolicy} decides.
 *
 * <p>A peer that learns that this member has no data reports in the same exchange whether it has
 * any itself. So no member is too late to bootstrap with the members that counted on it.
 */
public final class Bootstrap {
  private static final Duration BACKUP_RETRY = Duration.ofSeconds(5);

  /** Stands for the sender of a request that carries no member name. */
  private static final String UNNAMED = "another instance";

  private final Members members;
  private final MemberClock timing;
  private final Settings settings;
  private final Consumer<Start> onDecided;
  private final long openedNanos;

  // Guarded by this.
  private final Map<String, PeerRecord> byName = new HashMap<>();
  private final Map<String, PeerRecord> byAddress = new HashMap<>();
  private final Set<String> probing = new HashSet<>();
  private Seed seed;
  private boolean isReadingBackup;
  private Optional<String> backupFailure = Optional.empty();
  private Duration neededAfter = BootstrapPolicy.DISCOVERY_WAIT;
  private boolean isDecided;

  private volatile Status status;

  /**
   * The fixed inputs of the decision.
   *
   * @param base the backup that this member's directory was restored from; 0 for none
   * @param listeningPeriod the time within which a running member contacts this one
   * @param discovery queries the discovered addresses; empty if they are not queried
   * @param backup the target of {@code restoreFrom}
   */
  public record Settings(
      Rule rule,
      long base,
      Duration listeningPeriod,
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

  /**
   * Starts undecided.
   *
   * @param onDecided called once; must not throw
   */
  public Bootstrap(
      Members members, MemberClock timing, Settings settings, Consumer<Start> onDecided) {
    this.members = members;
    this.timing = timing;
    this.settings = settings;
    this.onDecided = onDecided;
    openedNanos = timing.ticker().nanos();
    Seed unrestored = settings.backup().isPresent() ? Seed.PENDING : Seed.EMPTY;
    seed = settings.base() == 0 ? unrestored : Seed.RESTORED;
    status = new Status(settings.base(), false, true);
  }

  /** Starts the timers and the probes. */
  public void start() {
    evaluate();
    evaluateAfter(settings.listeningPeriod());
    evaluateAfter(BootstrapPolicy.WAIT_MIN);
    evaluateAfter(BootstrapPolicy.MAJORITY_WAIT);
    evaluateAfter(BootstrapPolicy.DISCOVERY_WAIT);
    settings.discovery().ifPresent(this::probeDiscovered);
  }

  private void after(Duration delay, Runnable task) {
    timing.ticker().schedule(delay, () -> timing.retries().soon(task));
  }

  private void evaluateAfter(Duration delay) {
    after(delay, this::evaluate);
  }

  private Duration waited() {
    return Duration.ofNanos(timing.ticker().nanos() - openedNanos);
  }

  /** Does not block. */
  Status status() {
    return status;
  }

  /** Called for each request that waits for a leader. Half its timeout is left for the election. */
  public synchronized void onRequest(Duration timeout) {
    Duration waited = waited();
    Duration due =
        Collections.max(List.of(BootstrapPolicy.LISTENING_MIN, waited.plus(timeout.dividedBy(2))));
    if (!isDecided && due.compareTo(neededAfter) < 0) {
      neededAfter = due;
      evaluateAfter(due.minus(waited));
    }
  }

  synchronized void onHeader(MemberId id, MessageHeader header) {
    recordOf(byName, id.name()).onHeader(header);
    evaluate();
  }

  /** Called with the header of any request from a member of a cluster. */
  synchronized void onClusterRequest(MessageHeader header) {
    recordOf(byName, UNNAMED).onHeader(header);
    evaluate();
  }

  /** Called when a member turns out to run an older release. */
  synchronized void onOlderRelease(MemberId id) {
    recordOf(byName, id.name()).onOlderRelease();
    evaluate();
  }

  synchronized void onSilence(MemberId id) {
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

  /** Repeats until the decision, because a member with data may start at any time. */
  private synchronized void probeDiscovered(HeaderProbe probe) {
    if (isDecided) {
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
      header.ifPresentOrElse(peer::onHeader, peer::onOlderRelease);
    }
    evaluate();
  }

  private Map<String, PeerState> states(Map<String, PeerRecord> records, Collection<String> keys) {
    Map<String, PeerState> states = new HashMap<>();
    for (String key : keys) {
      states.put(key, recordOf(records, key).state(status.base(), seed == Seed.RESTORED));
    }
    return states;
  }

  private boolean needsLeader() {
    return waited().compareTo(neededAfter) >= 0;
  }

  private Observation observation() {
    List<String> founders =
        members.founders().stream()
            .map(MemberEntry::id)
            .filter(id -> !id.equals(members.self()))
            .map(MemberId::name)
            .toList();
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
        settings.listeningPeriod(),
        needsLeader() || founders.stream().anyMatch(name -> recordOf(byName, name).needsLeader()));
  }

  private synchronized void evaluate() {
    if (!isDecided) {
      Observation now = observation();
      status = new Status(status.base(), needsLeader(), BootstrapPolicy.isPreparing(now));
      apply(BootstrapPolicy.decide(now));
    }
  }

  /** Decides without peers, because this member is isolated from them. */
  public synchronized void beginAlone() {
    if (!isDecided && settings.backup().isEmpty()) {
      apply(new Decision(Action.BOOTSTRAP, "this member is isolated"));
    }
  }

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
      }
    }
  }

  private void begin(Start start) {
    isDecided = true;
    onDecided.accept(start);
  }

  private void readBackup() {
    if (!isReadingBackup) {
      isReadingBackup = true;
      Retries.begin(settings.backup().orElseThrow()::prepare, this::onBackupRead);
    }
  }

  /** The result is final, because the other initial members may bootstrap on the strength of it. */
  private synchronized void onBackupRead(Long base, @Nullable Throwable error) {
    if (error != null) {
      backupFailure = Optional.of(StoreException.describe(Futures.cause(error)));
      after(BACKUP_RETRY, this::retryBackup);
      return;
    }
    seed = base == 0 ? Seed.EMPTY : Seed.STAGED;
    status = new Status(base, status.needsLeader(), true);
    evaluate();
  }

  private synchronized void retryBackup() {
    isReadingBackup = false;
    evaluate();
  }

  /** A human-readable reason why this member is not participating yet; empty if it is. */
  public synchronized Optional<String> reason() {
    if (isDecided) {
      return Optional.empty();
    }
    Decision decision = BootstrapPolicy.decide(observation());
    return backupFailure
        .filter(failure -> decision.action() == Action.READ_BACKUP)
        .map(failure -> "this member has no data, and restoreFrom is being retried: " + failure)
        .or(() -> Optional.of(decision.reason()));
  }
}
