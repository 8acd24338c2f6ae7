package io.replistore.core.internal.store.members;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.MembershipChangeInProgressException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.core.internal.store.members.MemberChange.AddLearner;
import io.replistore.core.internal.store.members.MemberChange.Bootstrap;
import io.replistore.core.internal.store.members.MemberChange.Demote;
import io.replistore.core.internal.store.members.MemberChange.Forget;
import io.replistore.core.internal.store.members.MemberChange.Hold;
import io.replistore.core.internal.store.members.MemberChange.Move;
import io.replistore.core.internal.store.members.MemberChange.Promote;
import io.replistore.core.internal.store.members.MemberChange.Relocate;
import io.replistore.core.internal.store.members.MemberChange.Remove;
import io.replistore.core.internal.store.members.MemberChange.Renew;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of the cluster. The table is part of the replicated state and is changed only by
 * commands, so it is identical on all members that have applied the same entries.
 *
 * <p>Raft has its own configuration, which determines whose votes count and who receives the log.
 * Only the leader can change it, and not atomically with this table. Adding, promoting or removing
 * a member therefore takes three steps:
 *
 * <ol>
 *   <li>{@link #begin}: the change becomes <em>pending</em>. From now on the table contains the
 *       address of every member that may be in the configuration.
 *   <li>The leader changes the configuration.
 *   <li>{@link #settle}: the table is updated to match the configuration.
 * </ol>
 *
 * <p><b>Invariant.</b> <i>With no change pending, the committed configuration holds exactly the
 * voters and learners of the table. With one pending, they differ at most in the affected
 * member.</i> A new leader that finds a pending change compares the two, and completes or rolls
 * back the change before it begins another.
 *
 * <p>Each change has a random number chosen by its requester. The results of recent changes are
 * remembered by number, so a request that is retried on another leader is applied only once.
 *
 * @param members sorted by name; empty before bootstrap
 * @param removed the sorted names of removed members, which cannot be reused
 * @param pending the change in progress
 * @param settled the most recent changes, oldest first
 * @param clusterId the random cluster ID; 0 if the cluster has none yet because an older release
 *     bootstrapped it
 * @param pausedBy the member that paused autopilot; empty if it is not paused
 * @param replaced the most recently replaced incarnations, oldest first
 * @param version the storage format; that of 0.1.0 exactly if there is no cluster ID
 */
public record MemberTable(
    List<MemberEntry> members,
    Set<MemberId> removed,
    Optional<Pending> pending,
    List<Settled> settled,
    long clusterId,
    Optional<MemberId> pausedBy,
    List<Incarnation> replaced,
    ClusterVersion version) {
  /** The maximum number of learners. */
  public static final int LEARNERS_MAX = 100;

  /** How many settled changes are remembered. */
  public static final int SETTLED_MAX = 16;

  /**
   * How many replaced incarnations are remembered. An evicted one may rejoin, which is safe because
   * its directory records how it voted.
   */
  public static final int REPLACED_MAX = 100;

  /** The table before bootstrap. */
  public static final MemberTable EMPTY =
      new MemberTable(List.of(), Set.of(), Optional.empty(), List.of());

  /** Copies the collections. */
  public MemberTable {
    members = members.stream().sorted(Comparator.comparing(MemberEntry::id)).toList();
    removed = Collections.unmodifiableSet(new TreeSet<>(removed));
    settled = List.copyOf(settled);
    replaced = List.copyOf(replaced);
    version = clusterId == 0 ? ClusterVersion.V0_1 : version.orLater(ClusterVersion.V0_2);
  }

  /** A table of a cluster in which no member has lost its data. */
  public MemberTable(
      List<MemberEntry> members,
      Set<MemberId> removed,
      Optional<Pending> pending,
      List<Settled> settled,
      long clusterId) {
    this(
        members,
        removed,
        pending,
        settled,
        clusterId,
        Optional.empty(),
        List.of(),
        ClusterVersion.V0_1);
  }

  /** A table without a cluster ID. */
  public MemberTable(
      List<MemberEntry> members,
      Set<MemberId> removed,
      Optional<Pending> pending,
      List<Settled> settled) {
    this(members, removed, pending, settled, 0);
  }

  /**
   * A change in progress.
   *
   * @param number its number
   * @param change a change that also affects the Raft configuration
   */
  public record Pending(long number, MemberChange change) {}

  /**
   * A finished change.
   *
   * @param number its number
   * @param done true if it was completed, false if it was rolled back
   */
  public record Settled(long number, boolean done) {}

  /** Whether there are no members yet. */
  public boolean isEmpty() {
    return members.isEmpty();
  }

  /** Like {@link #equals}, whose linking slows down startup, but without it during a bootstrap. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isSameAs(MemberTable other) {
    return this == other
        || (clusterId == other.clusterId
            && version == other.version
            && members.size() == other.members.size()
            && equals(other));
  }

  /** The member {@code id}. */
  public Optional<MemberEntry> get(MemberId id) {
    // Called for every request, so avoid a stream.
    for (MemberEntry member : members) {
      if (member.id().equals(id)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /** The members as the application sees them. */
  public List<Member> toMembers() {
    return members.stream().map(MemberEntry::toMember).toList();
  }

  /** The number of members without a vote. */
  public long learnerCount() {
    return members.stream().filter(member -> !member.voter()).count();
  }

  /** The result of the change {@code number}; empty if it is not remembered. */
  public Optional<Settled> settled(long number) {
    return settled.stream().filter(one -> one.number() == number).findFirst();
  }

  /** Whether the change {@code number} is in progress. */
  public boolean isPending(long number) {
    return pending.isPresent() && pending.get().number() == number;
  }

  /**
   * Returns the table with {@code change} pending, or completed if it needs no further step.
   * Returns this table if the change was already begun.
   *
   * @throws io.replistore.api.error.StoreException if the change is rejected
   */
  public MemberTable begin(long number, MemberChange change) {
    if (isPending(number) || settled(number).isPresent()) {
      return this;
    }
    return switch (change) {
      case Bootstrap bootstrap ->
          bootstrap(bootstrap).map(bootstrapped -> bootstrapped.over(number, true)).orElse(this);
      case Hold hold -> held(hold).over(number, true);
      case Move _, Relocate _ -> {
        check(change);
        yield with(relocated(addressesIn(change)), removed).over(number, true);
      }
      case AddLearner add -> {
        check(change);
        yield with(plus(add), removed).withPending(number, change);
      }
      case Promote _, Renew _, Remove _, Demote _, Forget _ -> {
        check(change);
        yield withPending(number, change);
      }
    };
  }

  private MemberTable held(Hold hold) {
    Optional<MemberId> by = Optional.of(hold.by()).filter(_ -> hold.isHeld());
    return new MemberTable(members, removed, pending, settled, clusterId, by, replaced, version);
  }

  private MemberTable withPending(long number, MemberChange change) {
    Optional<Pending> next = Optional.of(new Pending(number, change));
    return new MemberTable(members, removed, next, settled, clusterId, pausedBy, replaced, version);
  }

  /** The table after {@code bootstrap}; empty if that changes nothing. */
  private Optional<MemberTable> bootstrap(Bootstrap bootstrap) {
    if (!isEmpty() && !version.isBefore(bootstrap.version())) {
      return Optional.empty();
    }
    List<MemberEntry> present = isEmpty() ? bootstrap.members() : members;
    long id = clusterId == 0 ? bootstrap.clusterId() : clusterId;
    return Optional.of(
        new MemberTable(
            present, removed, pending, settled, id, pausedBy, replaced, bootstrap.version()));
  }

  /** Throws if {@code change} cannot begin in this state. */
  public void check(MemberChange change) {
    if (change instanceof Hold) {
      return;
    }
    if (pending.isPresent()) {
      throw new MembershipChangeInProgressException(pending.get().change().member());
    }
    if (removed.contains(change.member())) {
      throw new MemberRemovedException(change.member());
    }
    if (change instanceof AddLearner add) {
      checkFree(add.id(), add.address());
      if (learnerCount() >= LEARNERS_MAX) {
        throw new LimitExceededException("learnersMax", learnerCount() + 1, LEARNERS_MAX);
      }
      return;
    }
    MemberEntry entry = require(change.member());
    Map<MemberId, String> moved = addressesIn(change);
    if (!moved.isEmpty()) {
      MemberTable after = with(relocated(moved), removed);
      moved.forEach(after::checkAddress);
    } else if (change instanceof Promote && entry.voter()) {
      throw new NotLearnerException(entry.id());
    } else if (change instanceof Renew renew && !isChange(renew, entry)) {
      throw new MemberExistsException(entry.toMember());
    } else if (needsAnotherVoter(change) && isLastVoter(entry)) {
      throw new QuorumAtRiskException(1, Set.of(), Set.of());
    }
  }

  private static boolean needsAnotherVoter(MemberChange change) {
    return switch (change) {
      case Bootstrap _, Renew _, Remove _, Demote _, Forget _ -> true;
      case AddLearner _, Promote _, Hold _, Move _, Relocate _ -> false;
    };
  }

  private void checkFree(MemberId id, String address) {
    Optional<MemberEntry> same = get(id);
    if (same.isPresent()) {
      throw new MemberExistsException(same.get().toMember());
    }
    checkAddress(id, address);
  }

  /** Addresses are compared as strings, without name resolution. */
  private void checkAddress(MemberId id, String address) {
    for (MemberEntry member : members) {
      if (member.address().equals(address) && !member.id().equals(id)) {
        throw new MemberExistsException(member.toMember());
      }
    }
  }

  private boolean isChange(Renew renew, MemberEntry entry) {
    Incarnation next = new Incarnation(renew.id(), renew.incarnation());
    return !next.equals(entry.present()) && !replaced.contains(next);
  }

  private MemberEntry require(MemberId id) {
    return get(id).orElseThrow(() -> new MemberNotFoundException(id));
  }

  private boolean isLastVoter(MemberEntry entry) {
    return entry.voter() && members.stream().filter(MemberEntry::voter).count() == 1;
  }

  private List<MemberEntry> plus(AddLearner add) {
    List<MemberEntry> more = new ArrayList<>(members);
    more.add(new MemberEntry(add.id(), add.address(), false, add.incarnation(), false));
    return more;
  }

  private List<MemberEntry> without(MemberId id) {
    return members.stream().filter(member -> !member.id().equals(id)).toList();
  }

  private List<MemberEntry> replacing(MemberEntry entry) {
    List<MemberEntry> changed = new ArrayList<>(without(entry.id()));
    changed.add(entry);
    return changed;
  }

  /** The new addresses that {@code change} assigns; empty for other kinds of change. */
  private static Map<MemberId, String> addressesIn(MemberChange change) {
    return switch (change) {
      case Relocate relocate -> relocate.addresses();
      case Move move -> Map.of(change.member(), move.address());
      case Bootstrap _, AddLearner _, Promote _, Renew _, Remove _, Demote _, Forget _, Hold _ ->
          Map.of();
    };
  }

  private List<MemberEntry> relocated(Map<MemberId, String> addresses) {
    addresses.keySet().forEach(this::require);
    return members.stream()
        .map(member -> member.withAddress(addresses.getOrDefault(member.id(), member.address())))
        .toList();
  }

  private MemberTable with(List<MemberEntry> newMembers, Set<MemberId> newRemoved) {
    return new MemberTable(
        newMembers, newRemoved, pending, settled, clusterId, pausedBy, replaced, version);
  }

  /**
   * Returns the table after the pending change {@code number}, or this table if that change is not
   * pending.
   *
   * @param done true if the change was completed, false if it was rolled back
   */
  public MemberTable settle(long number, boolean done) {
    if (!isPending(number)) {
      return this;
    }
    MemberChange change = pending.orElseThrow().change();
    return (done ? completed(change) : rolledBack(change)).over(number, done);
  }

  private MemberTable completed(MemberChange change) {
    MemberId id = change.member();
    return switch (change) {
      case Promote _ -> with(replacing(require(id).withVote(true)), removed);
      case Demote _ -> with(replacing(require(id).withVote(false)), removed);
      case Forget _ -> with(without(id), removed);
      case Renew renew -> renewed(renew);
      case Remove _ -> {
        Set<MemberId> more = new TreeSet<>(removed);
        more.add(id);
        yield with(without(id), more);
      }
      case Bootstrap _, AddLearner _, Hold _, Move _, Relocate _ -> this;
    };
  }

  private MemberTable rolledBack(MemberChange change) {
    return switch (change) {
      case AddLearner _ -> with(without(change.member()), removed);
      case Bootstrap _,
          Promote _,
          Renew _,
          Remove _,
          Demote _,
          Forget _,
          Hold _,
          Move _,
          Relocate _ ->
          this;
    };
  }

  private MemberTable renewed(Renew renew) {
    MemberEntry before = require(renew.id());
    List<Incarnation> known = newest(replaced, before.present(), REPLACED_MAX);
    return new MemberTable(
        replacing(before.renewed(renew.incarnation())),
        removed,
        pending,
        settled,
        clusterId,
        pausedBy,
        known,
        version);
  }

  /** Records the change {@code number} as settled. A different pending change stays pending. */
  private MemberTable over(long number, boolean done) {
    Optional<Pending> other = pending.filter(one -> one.number() != number);
    List<Settled> kept = newest(settled, new Settled(number, done), SETTLED_MAX);
    return new MemberTable(members, removed, other, kept, clusterId, pausedBy, replaced, version);
  }

  private static <T> List<T> newest(List<T> before, T added, int max) {
    List<T> all = new ArrayList<>(before);
    all.add(added);
    return all.subList(Math.max(0, all.size() - max), all.size());
  }
}
