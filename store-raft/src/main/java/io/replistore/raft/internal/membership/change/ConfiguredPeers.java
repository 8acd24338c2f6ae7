package io.replistore.raft.internal.membership.change;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.core.members.ClusterVersion.Feature;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.util.Futures;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.context.LeaderCalls;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.context.Retries;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles configured {@code peers} that are not in the stored member table. They are logged if that
 * lasts. If the stored cluster also has too few voters to survive a failure, it was probably
 * bootstrapped before the list was written, so:
 *
 * <ul>
 *   <li>the member raises an alarm;
 *   <li>the leader admits and promotes each peer that is empty and configured with {@code peers}
 *       itself, unless autopilot does that;
 *   <li>a sole voter stops if a peer has a different cluster ID, because both would accept writes.
 * </ul>
 *
 * <p>A larger cluster is never changed: the list may predate its membership changes.
 */
public final class ConfiguredPeers {
  private static final Logger log = LoggerFactory.getLogger(ConfiguredPeers.class);

  /** The fewest voters that survive a failure. */
  private static final int TOLERANT = 3;

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  /** Peers are briefly missing while they are being added, and while a member replays its log. */
  private static final Duration WARN_AFTER = Duration.ofSeconds(10);

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final MembershipLeader leader;
  private final Predicate<MemberId> isConfiguredAsPeer;
  private final Predicate<MemberId> awaitsAdmission;
  private final Consumer<StoreException> stop;
  private final Set<MemberId> probing = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isChanging = new AtomicBoolean();

  // All guarded by this.
  /** Everyone who has been a member since this one was opened; a peer that left is not missing. */
  private final Set<MemberId> seen = new HashSet<>();

  private List<MemberId> logged = List.of();
  private List<MemberId> lastMissing = List.of();
  private long missingSinceNanos;

  /** Stays set beyond three voters, until all configured peers vote. */
  private boolean isGrowing;

  private volatile boolean isAlarming;

  /**
   * Creates the component.
   *
   * @param isConfiguredAsPeer whether an instance reported that it is one of the initial members
   * @param awaitsAdmission whether such an instance is empty, and has found that a cluster exists
   * @param stop stops this member
   */
  public ConfiguredPeers(
      MemberContext context,
      MembershipLeader leader,
      Predicate<MemberId> isConfiguredAsPeer,
      Predicate<MemberId> awaitsAdmission,
      Consumer<StoreException> stop) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.leader = leader;
    this.isConfiguredAsPeer = isConfiguredAsPeer;
    this.awaitsAdmission = awaitsAdmission;
    this.stop = stop;
  }

  /** Whether the cluster is smaller than configured because peers have not joined it. */
  public boolean isAlarming() {
    return isAlarming;
  }

  /** To be called after each round of reports. */
  public void onRound() {
    MemberTable table = members.table();
    List<MemberId> missing = compare(table);
    warnIfLasting(missing, table);
    if (!context.leadership().view().isLeading()
        || !table.version().supports(Feature.AUTOPILOT)
        || !isGrowing()) {
      return;
    }
    missing.forEach(this::probe);
    // Two voters are less available than one, so wait for the third member.
    if (table.members().size() >= Math.min(TOLERANT, config.peers().size())) {
      learners(table).stream()
          .filter(isConfiguredAsPeer)
          .findFirst()
          .ifPresent(id -> change(new MemberChange.Promote(id)));
    }
  }

  /** To be called on open and when the table has changed. */
  public void onTable() {
    List<MemberId> unused = compare(members.table());
  }

  private synchronized boolean isGrowing() {
    return isGrowing;
  }

  /** Updates the alarm, and returns the peers that are missing from {@code table}. */
  private synchronized List<MemberId> compare(MemberTable table) {
    if (table.get(members.self()).isEmpty()) {
      return List.of();
    }
    table.members().forEach(member -> seen.add(member.id()));
    seen.addAll(table.removed());
    List<MemberId> missing =
        config.peers().keySet().stream().filter(id -> !seen.contains(id)).toList();
    List<MemberId> voters =
        table.members().stream().filter(MemberEntry::voter).map(MemberEntry::id).toList();
    boolean isSmall = voters.size() < Math.min(TOLERANT, config.voters().orElse(TOLERANT));
    // Any other voter was added by hand, so the list predates that, as after a replacement.
    boolean growsTowardsPeers =
        config.voters().isEmpty() && config.peers().keySet().containsAll(voters);
    isGrowing =
        (isSmall || (isGrowing && growsTowardsPeers))
            && !(missing.isEmpty() && learners(table).isEmpty());
    isAlarming = isGrowing && !missing.isEmpty();
    return missing;
  }

  private synchronized void warnIfLasting(List<MemberId> missing, MemberTable table) {
    long now = context.ticker().nanos();
    if (!missing.equals(lastMissing)) {
      lastMissing = missing;
      missingSinceNanos = now;
    }
    if (now - missingSinceNanos >= WARN_AFTER.toNanos() && !logged.containsAll(missing)) {
      logged = missing;
      log.warn(
          "configured peers are not members of the stored cluster; {} store={} member={} missing={} members={}",
          isGrowing
              ? "start them with empty data directories and the same peers, and they are added"
              : "add them with Membership.add, or remove them from peers",
          members.cluster(),
          members.self(),
          missing,
          table.members().stream().map(MemberEntry::id).toList());
    }
  }

  /**
   * The configured peers that do not vote, except those that {@code RejoinCoordinator} promotes.
   */
  private List<MemberId> learners(MemberTable table) {
    return table.members().stream()
        .filter(member -> !member.voter() && !member.returning())
        .map(MemberEntry::id)
        .filter(config.peers()::containsKey)
        .toList();
  }

  private void probe(MemberId id) {
    String address = config.peers().getOrDefault(id, "");
    if (address.isEmpty() || !probing.add(id)) {
      return;
    }
    byte[] requester = RpcCodec.encodeMember(members.self());
    Retries.begin(
        () -> context.calls().callAt(address, id, RpcCodec.Kind.REPORT, requester, PROBE_TIMEOUT),
        (response, error) -> {
          probing.remove(id);
          if (response instanceof RpcCodec.Response.Done && awaitsAdmission.test(id)) {
            change(new MemberChange.AddLearner(id, address));
          } else if (error != null && isOtherCluster(error) && members.isOnlyVoter()) {
            stop.accept(splitBrain(id, address));
          }
        });
  }

  private static boolean isOtherCluster(Throwable error) {
    return Futures.cause(error).getCause() instanceof LeaderCalls.ClusterIdMismatchException;
  }

  private StoreException splitBrain(MemberId id, String address) {
    return new InvalidConfigException(
        "peers",
        id + "=" + address,
        "lists a member of a separately bootstrapped cluster, and the data cannot be merged. Choose"
            + " which data to keep, stop all members, move the other data directories away, and"
            + " start the member whose data you keep first. The member of the other cluster is");
  }

  private void change(MemberChange change) {
    if (config.voters().isPresent()
        || members.table().pending().isPresent()
        || !isChanging.compareAndSet(false, true)) {
      return;
    }
    Retries.<MemberTable>begin(
        () -> make(change),
        (table, error) -> {
          isChanging.set(false);
          if (error != null) {
            log.debug(
                "configured peer is not added yet; retrying other={}", change.member(), error);
          }
        });
  }

  private CompletableFuture<MemberTable> make(MemberChange change) {
    return leader
        .change(change)
        .thenApply(
            table -> {
              log.info(
                  "added a configured peer store={} member={} other={} voter={}",
                  members.cluster(),
                  members.self(),
                  change.member(),
                  change instanceof MemberChange.Promote);
              return table;
            });
  }
}
