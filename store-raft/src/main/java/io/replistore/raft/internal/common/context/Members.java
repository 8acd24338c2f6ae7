package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.raft.RaftStoreConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The members of the cluster with their names and addresses, as far as this member knows. They are
 * in the replicated member table, or in the configuration of this member until it has that table.
 */
public final class Members {
  private final String cluster;
  private final MemberId self;
  private final String selfAddress;
  private final MemberTable configured;
  private final MemberAddresses addresses =
      new MemberAddresses(
          id -> table().get(id).map(MemberEntry::address).orElse(""), this::addressesOf);
  private final Isolation isolation = new Isolation();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final Set<MemberId> callers = new ConcurrentSkipListSet<>();
  private volatile boolean isRemoved;
  private final boolean isConfiguredToJoin;
  private volatile boolean joins;
  private volatile @Nullable MemberId unlistedLeader;

  /** This member's incarnation number; 0 until the bootstrap decision is made. */
  private volatile int incarnation;

  private volatile MemberTableHolder holder = new MemberTableHolder(MemberTable.EMPTY);

  private Members(
      String cluster,
      MemberId self,
      String selfAddress,
      Map<MemberId, String> addresses,
      boolean joins) {
    this.cluster = cluster;
    this.self = self;
    this.selfAddress = selfAddress;
    this.isConfiguredToJoin = joins;
    this.joins = joins;
    List<MemberEntry> entries =
        addresses.entrySet().stream().map(e -> voter(e.getKey(), e.getValue())).toList();
    this.configured = new MemberTable(entries, Set.of(), Optional.empty(), List.of());
  }

  private static MemberEntry voter(MemberId id, String address) {
    return new MemberEntry(id, address, true);
  }

  /** The initial members of {@code cluster}, including this one, with addresses as host:port. */
  public Members(String cluster, MemberId self, Map<MemberId, String> addresses) {
    this(
        cluster,
        self,
        Objects.requireNonNull(addresses.get(self), "not a member"),
        addresses,
        false);
  }

  /**
   * The members of a cluster that this one joins.
   *
   * @param contacts some of its present members
   */
  public static Members joining(
      String cluster, MemberId self, String selfAddress, Map<MemberId, String> contacts) {
    return new Members(cluster, self, selfAddress, contacts, true);
  }

  public static Members of(RaftStoreConfig config) {
    return config.peers().isEmpty()
        ? joining(config.clusterName(), config.self(), config.selfAddress(), config.contacts())
        : new Members(config.clusterName(), config.self(), config.peers());
  }

  /**
   * Sets the replicated member table. Must be called before anything else.
   *
   * @return stops following it, and keeps the last table
   */
  public Runnable follow(MemberTableHolder replicated) {
    holder = replicated;
    Runnable remove =
        replicated.addListener(table -> {
          addresses.onTable();
          unlistedLeader = null;
          listeners.forEach(Runnable::run);
        });
    return () -> {
      remove.run();
      holder = new MemberTableHolder(replicated.table());
    };
  }

  /**
   * Sets this member's incarnation before its Raft node starts. Any incarnation but the first joins
   * an existing cluster, regardless of its configuration.
   */
  public void begin(int own) {
    incarnation = own;
    joins |= own != Incarnation.FIRST;
  }

  /** Takes back {@link #begin}, after the Raft node has stopped without a log entry. */
  public void withdraw() {
    incarnation = 0;
    joins = isConfiguredToJoin;
  }

  /**
   * A cluster exists, so this member joins instead of bootstrapping, regardless of its
   * configuration.
   */
  public void join() {
    joins = true;
  }

  /** This member's own incarnation, or another member's according to the table. */
  public Incarnation incarnation(MemberId id) {
    if (id.equals(self)) {
      return new Incarnation(self, incarnation);
    }
    return table().get(id).map(MemberEntry::present).orElse(Incarnation.first(id));
  }

  /** Calls {@code listener} with every change, on any thread. It must be fast. */
  public Runnable addListener(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /**
   * Called when another member reports that this one was removed. The local copy of the table may
   * never receive that update.
   */
  public void onRemoved() {
    isRemoved = true;
    listeners.forEach(Runnable::run);
  }

  /** Whether this member was removed, as far as it knows. */
  public boolean isRemoved() {
    return isRemoved || table().removed().contains(self);
  }

  public String cluster() {
    return cluster;
  }

  public MemberId self() {
    return self;
  }

  /** The replicated table; empty if this member does not have it yet. */
  public MemberTable table() {
    return holder.table();
  }

  /** The replicated table, or the configured members as long as there is none. */
  private MemberTable current() {
    MemberTable table = holder.table();
    return table.isEmpty() ? configured : table;
  }

  public boolean isAlone() {
    List<MemberEntry> all = current().members();
    return all.size() == 1 && all.getFirst().id().equals(self);
  }

  /** Whether the configuration lists this member as one of several initial members. */
  public boolean isConfiguredAsPeer() {
    return configured.members().size() > 1 && configured.get(self).isPresent();
  }

  /** Whether this is the only initial member, and discovery has found no other instance. */
  public boolean listsOnlyItself() {
    return configured.members().size() == 1
        && configured.get(self).isPresent()
        && listedAddresses().isEmpty();
  }

  /** The addresses of other instances in the configuration, and those that discovery has found. */
  public List<String> listedAddresses() {
    return Stream.concat(
            configured.members().stream()
                .filter(member -> !member.id().equals(self))
                .map(MemberEntry::address),
            addresses.discovered().stream())
        .filter(address -> !address.isEmpty() && !address.equals(selfAddress))
        .distinct()
        .toList();
  }

  /** Whether this member is the only one that votes, so that it is a quorum by itself. */
  public boolean isOnlyVoter() {
    List<MemberId> voters = voters();
    return voters.size() == 1 && voters.contains(self);
  }

  /** Whether this member votes, as far as it knows. */
  public boolean isVoter() {
    if (isRemoved || (joins && table().isEmpty())) {
      return false;
    }
    return present().map(MemberEntry::voter).orElse(false);
  }

  /**
   * This member's entry in the table; empty if it was not added or not readmitted yet, since the
   * table may still hold the incarnation that lost its data.
   */
  public Optional<MemberEntry> present() {
    return current()
        .get(self)
        .filter(entry -> incarnation == 0 || entry.incarnation() == incarnation);
  }

  /** Whether this member has been added to the cluster, as far as it knows. */
  public boolean isAdded() {
    return current().get(self).isPresent();
  }

  /** Whether this member belongs to the cluster, as far as it knows, whether it votes or not. */
  public boolean isServing() {
    return !isRemoved && isAdded();
  }

  /** The names of the learners, in order. */
  public List<MemberId> learners() {
    return current().members().stream().filter(m -> !m.voter()).map(MemberEntry::id).toList();
  }

  /** The names of the voters, in order. */
  public List<MemberId> voters() {
    return current().members().stream().filter(MemberEntry::voter).map(MemberEntry::id).toList();
  }

  /** The names of all other members, in order. */
  public List<MemberId> others() {
    // Called for every write, so avoid a stream.
    List<MemberId> others = new ArrayList<>();
    for (MemberEntry member : current().members()) {
      if (!member.id().equals(self)) {
        others.add(member.id());
      }
    }
    return others;
  }

  /**
   * Called when {@code id}, which has this cluster's data, has contacted this member or is its
   * leader.
   */
  public void onCalledBy(MemberId id) {
    if (table().isEmpty() && !id.equals(self)) {
      callers.add(id);
    }
  }

  /**
   * The instances that stand in for the member table while there is none. The configuration may
   * name only retired members, or with discovery none at all, but a leader polls all of its
   * members.
   */
  public List<MemberId> callers() {
    return joins && table().isEmpty() ? List.copyOf(callers) : List.of();
  }

  /** Everyone that this member can ask about the cluster: the other members and the callers. */
  public List<MemberId> contacts() {
    return Stream.concat(others().stream(), callers().stream()).distinct().toList();
  }

  public boolean contains(MemberId id) {
    return current().get(id).isPresent();
  }

  /**
   * Whether {@code id} may belong to the cluster. Until it has the table, a joining member knows
   * only some of the others, and perhaps not the leader.
   */
  public boolean mayContain(MemberId id) {
    return contains(id) || (joins && table().isEmpty()) || id.equals(unlistedLeader);
  }

  /** Allows calls to {@code leader}, also if it was added after this member's copy of the table. */
  public void trustLeader(MemberId leader) {
    unlistedLeader = contains(leader) ? null : leader;
  }

  /** This member's address in the table, if it differs from the configured one. */
  public Optional<String> otherAddress() {
    return table().get(self).map(MemberEntry::address).filter(known -> !known.equals(selfAddress));
  }

  /** This member's configured address. */
  public String selfAddress() {
    return selfAddress;
  }

  /**
   * Whether the replicated table has the address of this member. It does not if the member has
   * moved, perhaps before it got the table at all.
   */
  public boolean isAtKnownAddress() {
    return table().get(self).map(MemberEntry::address).filter(selfAddress::equals).isPresent();
  }

  /** Whether this member may communicate from its address. */
  public Isolation isolation() {
    return isolation;
  }

  public MemberAddresses addresses() {
    return addresses;
  }

  private Optional<List<String>> addressesOf(MemberId id) {
    if (id.equals(self)) {
      return Optional.of(List.of(selfAddress));
    }
    if (!mayContain(id)) {
      return Optional.empty();
    }
    // The configuration may be newer than the table, if all members have moved.
    return Optional.of(
        Stream.concat(table().get(id).stream(), configured.get(id).stream())
            .map(MemberEntry::address)
            .filter(address -> !address.isEmpty() && !MemberAddresses.isNowhere(address))
            .toList());
  }

  /** As {@link #all}, but empty until this member has the replicated table. */
  public List<Member> replicated() {
    return table().isEmpty() ? List.of() : all();
  }

  /** Whether this member started empty, found an existing cluster, and has no table yet. */
  public boolean awaitsAdmission() {
    return table().isEmpty() && incarnation > Incarnation.FIRST;
  }

  /** All members in order of their names. */
  public List<Member> all() {
    List<Member> all = current().toMembers();
    return isRemoved ? all.stream().filter(m -> !m.id().equals(self)).toList() : all;
  }

  /**
   * The initial members of the cluster; empty if this member joins an existing one. The address of
   * a member is empty if it was not found yet.
   */
  public List<MemberEntry> founders() {
    return joins ? List.of() : configured.members().stream().map(this::found).toList();
  }

  private MemberEntry found(MemberEntry founder) {
    return founder.address().isEmpty()
        ? voter(founder.id(), addresses.reached(founder.id()).orElse(""))
        : founder;
  }
}
