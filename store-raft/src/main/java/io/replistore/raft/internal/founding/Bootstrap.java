package io.replistore.raft.internal.founding;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberEntry;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.Timing;
import io.replistore.raft.internal.founding.BootstrapPolicy.Action;
import io.replistore.raft.internal.founding.BootstrapPolicy.Decision;
import io.replistore.raft.internal.founding.BootstrapPolicy.Rule;
import io.replistore.raft.internal.founding.BootstrapPolicy.Situation;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Starts a member without data. It may be an initial member of a new cluster, or it may have lost a
 * directory whose votes and entries still count. It cannot distinguish these locally, so it stays
 * out of Raft and collects its peers' reports until {@link BootstrapPolicy} decides.
 *
 * <p>A peer that learns that this member has no data reports in the same exchange whether it has
 * any itself. So no member is too late to bootstrap with the members that counted on it.
 */
public final class Bootstrap {
  /** The number of consecutive unanswered requests after which a member is unreachable. */
  private static final int SILENCES = 3;

  private final Members members;
  private final Timing timing;
  private final Settings settings;
  private final IntConsumer onDecided;
  private final long openedNanos;

  // Guarded by this.
  private final Map<String, PeerState> peers = new HashMap<>();
  private final Map<String, Integer> silences = new HashMap<>();
  private boolean isDecided;

  /** How long after opening a request needs a leader. Written under this object's lock. */
  private volatile Duration neededAfter = BootstrapPolicy.MAJORITY_WAIT_MAX;

  /**
   * The fixed inputs of the decision.
   *
   * @param base the backup that this member was restored from; 0 for none
   * @param listeningPeriod the time within which a running member contacts this one
   */
  public record Settings(Rule rule, long base, Duration listeningPeriod) {}

  /**
   * Starts undecided.
   *
   * @param onDecided called once with this member's incarnation; must not throw
   */
  public Bootstrap(Members members, Timing timing, Settings settings, IntConsumer onDecided) {
    this.members = members;
    this.timing = timing;
    this.settings = settings;
    this.onDecided = onDecided;
    openedNanos = timing.ticker().nanos();
  }

  /** Starts the timers. */
  public void start() {
    evaluateAfter(settings.listeningPeriod());
    evaluateAfter(BootstrapPolicy.MAJORITY_WAIT_MAX);
  }

  private void evaluateAfter(Duration delay) {
    timing.ticker().schedule(delay, () -> timing.retries().soon(this::evaluate));
  }

  private Duration waited() {
    return Duration.ofNanos(timing.ticker().nanos() - openedNanos);
  }

  /** Called for each request that waits for a leader. Half its timeout is left for the election. */
  public synchronized void onRequest(Duration timeout) {
    Duration half = timeout.dividedBy(2);
    Duration due = waited().plus(half);
    if (!isDecided && due.compareTo(neededAfter) < 0) {
      neededAfter = due;
      evaluateAfter(half);
    }
  }

  /** Whether this member cannot wait any longer for unreachable members. Does not block. */
  boolean needsLeader() {
    return waited().compareTo(neededAfter) >= 0;
  }

  /** Called with a header received from a member. */
  synchronized void onHeader(MemberId id, MessageHeader header) {
    silences.remove(id.name());
    peers.put(id.name(), state(id.name()).after(header, settings.base()));
    evaluate();
  }

  /** Called when a member turns out to run an older release. */
  synchronized void onOlderRelease(MemberId id) {
    peers.put(id.name(), PeerState.OLDER_RELEASE);
    evaluate();
  }

  /** Called when a member does not respond. One that has reported no data still counts. */
  synchronized void onSilence(MemberId id) {
    if (!state(id.name()).isEmpty() && silences.merge(id.name(), 1, Integer::sum) >= SILENCES) {
      peers.put(id.name(), PeerState.UNREACHABLE);
    }
    evaluate();
  }

  private PeerState state(String peer) {
    return peers.getOrDefault(peer, PeerState.UNKNOWN);
  }

  private Situation situation() {
    Map<String, PeerState> founders = new HashMap<>();
    for (MemberEntry founder : members.founders()) {
      if (!founder.id().equals(members.self())) {
        founders.put(founder.id().name(), state(founder.id().name()));
      }
    }
    Map<String, PeerState> others = new HashMap<>(peers);
    others.keySet().removeAll(founders.keySet());
    return new Situation(
        settings.rule(),
        founders,
        others,
        settings.base() != 0,
        waited(),
        settings.listeningPeriod(),
        needsLeader());
  }

  private synchronized void evaluate() {
    if (!isDecided) {
      apply(BootstrapPolicy.decide(situation()));
    }
  }

  /** Decides without peers, because this member is isolated from them. */
  public synchronized void beginAlone() {
    if (!isDecided) {
      apply(new Decision(Action.BOOTSTRAP, "this member is isolated"));
    }
  }

  private void apply(Decision decision) {
    Action action = decision.action();
    if (action == Action.WAIT) {
      return;
    }
    isDecided = true;
    if (action == Action.START_AS_OLDER_RELEASE && members.isAlone()) {
      members.join(); // It would otherwise be a quorum by itself.
    }
    onDecided.accept(
        action == Action.JOIN ? Incarnation.newNumber(new SecureRandom()) : Incarnation.FIRST);
  }

  /** A human-readable reason why this member is not participating yet; empty if it is. */
  public synchronized Optional<String> reason() {
    return isDecided ? Optional.empty() : Optional.of(BootstrapPolicy.decide(situation()).reason());
  }
}
