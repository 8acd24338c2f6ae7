package io.replistore.raft.internal.founding;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberEntry;
import io.replistore.raft.internal.context.Members;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Decides how a member without data starts. It may be an initial member of a new cluster, or it may
 * have lost a directory whose votes and entries still count. It cannot distinguish these locally,
 * so it does not participate in Raft until its peers have reported their state:
 *
 * <ul>
 *   <li>A cluster exists: it becomes a new {@link Incarnation} and waits to be admitted.
 *   <li>All initial members report no cluster: it bootstraps one with them.
 *   <li>If the application configured only {@code peers}, a majority of them is enough.
 *   <li>A sole initial member has no peers to query: it bootstraps if none contacts it for a while.
 *   <li>Some members run an older release: it starts as they expect.
 * </ul>
 *
 * <p>This prevents bootstrapping a second cluster while any member knows of the first: an
 * acknowledged write is on a majority, so at least one peer has it. Also, a peer that learns that
 * this member has no data reports in the same exchange whether it has any itself. So no member is
 * too late to bootstrap with the members that counted on it.
 */
public final class Bootstrap {
  /** The number of consecutive unanswered requests after which a member counts as absent. */
  private static final int SILENCES = 3;

  private final Members members;
  private final Rule rule;
  private final long base;
  private final IntConsumer onDecided;
  private final SecureRandom random = new SecureRandom();

  /** Unanswered requests per initial member; 0 if the member reported that it knows no cluster. */
  private final Map<MemberId, Integer> silences = new HashMap<>();

  /** Members that were restored from a different backup, or from none. */
  private final Set<MemberId> strangers = new TreeSet<>();

  private boolean isDecided;
  private boolean isGracePeriodOver;

  /** How many initial members must be present to bootstrap a cluster. */
  public enum Rule {
    ALL,
    /** A majority, if the others are still unreachable after {@link #endGracePeriod}. */
    MAJORITY,
    /** This member alone, if no peer contacts it; see {@link #beginAlone}. */
    ALONE,
    /** This member may only join an existing cluster. */
    NEVER
  }

  /**
   * Starts undecided.
   *
   * @param rule how many initial members are required
   * @param base the backup that this member was restored from; 0 for none
   * @param onDecided called once with this member's incarnation; must not throw
   */
  public Bootstrap(Members members, Rule rule, long base, IntConsumer onDecided) {
    this.members = members;
    this.rule = rule;
    this.base = base;
    this.onDecided = onDecided;
  }

  /** Called with a header received from a member. */
  synchronized void onHeader(MemberId id, MessageHeader header) {
    boolean isFounded = header.founding().isCertain() || header.incarnation() > Incarnation.FIRST;
    // An empty member can join any cluster.
    if (header.base() != base && (base != 0 || !isFounded)) {
      strangers.add(id);
      return;
    }
    strangers.remove(id);
    if (isFounded) {
      decide(Incarnation.newNumber(random));
    } else if (header.founding().id() == 0 && header.hasEntries()) {
      beginAsBefore();
    } else if (!header.hasEntries()) {
      // A member with entries belongs to a cluster, even if it does not know that yet.
      silences.put(id, 0);
      look();
    }
  }

  /** Called when a member turns out to run an older release. */
  synchronized void onOlderRelease() {
    beginAsBefore();
  }

  /**
   * A cluster on an older release treats this member as the same one as before it lost its data.
   */
  private void beginAsBefore() {
    if (!isDecided && members.isAlone()) {
      members.join(); // It would otherwise be a quorum by itself.
    }
    decide(Incarnation.FIRST);
  }

  /** Decides without peers, because this member is isolated from them. */
  public synchronized void beginAlone() {
    decide(Incarnation.FIRST);
  }

  /**
   * Allows a majority to bootstrap. Until now, a missing member may merely be starting: when one
   * instance grows to three and all restart together, it is the one with the data.
   */
  public synchronized void endGracePeriod() {
    isGracePeriodOver = true;
    look();
  }

  /** Called when a member does not respond. */
  synchronized void onSilence(MemberId id) {
    silences.merge(id, 1, (count, one) -> count == 0 ? 0 : count + one);
    look();
  }

  private void look() {
    List<MemberId> founders = members.founders().stream().map(MemberEntry::id).toList();
    if (founders.isEmpty() || rule == Rule.NEVER || rule == Rule.ALONE) {
      return; // Peer reports never make this member bootstrap.
    }
    long present = 1 + others(founders).filter(id -> silence(id) == 0).count();
    long absent = others(founders).filter(id -> silence(id) >= SILENCES).count();
    boolean isEnough =
        present == founders.size()
            || (rule == Rule.MAJORITY
                && isGracePeriodOver
                && present > founders.size() / 2
                && present + absent == founders.size());
    if (isEnough) {
      decide(Incarnation.FIRST);
    }
  }

  private Stream<MemberId> others(List<MemberId> founders) {
    return founders.stream().filter(id -> !id.equals(members.self()));
  }

  /** 0 for a member that has responded, 1 for one that was not queried yet. */
  private int silence(MemberId id) {
    return silences.getOrDefault(id, 1);
  }

  private void decide(int incarnation) {
    if (!isDecided) {
      isDecided = true;
      onDecided.accept(incarnation);
    }
  }

  /** A human-readable reason why this member is not participating yet; empty if it is. */
  public synchronized Optional<String> reason() {
    if (isDecided) {
      return Optional.empty();
    }
    if (!strangers.isEmpty()) {
      return Optional.of(
          "this member was restored from a different backup than "
              + strangers
              + ", or is the only restored member: restore the same backup into empty directories on all initial members, and start all other members with empty directories");
    }
    List<MemberId> founders = members.founders().stream().map(MemberEntry::id).toList();
    List<MemberId> missing = others(founders).filter(id -> silence(id) > 0).toList();
    if (!missing.isEmpty()) {
      return Optional.of(
          "this member has no data and is waiting for "
              + missing
              + " to report whether a cluster already exists");
    }
    return Optional.of(
        rule == Rule.NEVER && !founders.isEmpty()
            ? "this member has no data, and neverFounds() prevents it from bootstrapping a cluster: if no other member has the data, restore a backup, or start all initial members without that option"
            : "this member has no data, and no member of the cluster has responded yet");
  }
}
