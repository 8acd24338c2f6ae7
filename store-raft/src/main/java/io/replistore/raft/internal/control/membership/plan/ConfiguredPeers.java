package io.replistore.raft.internal.control.membership.plan;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Presence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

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
 *       A damaged peer also counts, because the rest of its cluster may be running out of reach.
 * </ul>
 *
 * <p>A larger cluster is never changed: the list may predate its membership changes.
 *
 * <p>Runs on the control loop; any thread may read the alarm.
 */
public final class ConfiguredPeers {
  private static final Log log = Slf4jLog.of(ConfiguredPeers.class);

  /** The fewest voters that survive a failure. */
  private static final int TOLERANT = 3;

  /** Peers are briefly missing while they are being added, and while a member replays its log. */
  private static final Duration WARN_AFTER = Duration.ofSeconds(10);

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Members members;
  private final KnownPeers known;
  private final Consumer<StoreException> stop;

  /** Everyone who has been a member since this one was opened; a peer that left is not missing. */
  private final Set<MemberId> seen = new HashSet<>();

  private List<MemberId> logged = List.of();
  private List<MemberId> lastMissing = List.of();
  private long missingSinceNanos;

  /** Stays set beyond three voters, until all configured peers vote. */
  private boolean isGrowing;

  private volatile boolean isAlarming;

  /**
   * What the leader can do to reach the configured size.
   *
   * @param missing the addresses of the peers to add
   * @param promotable the peers to promote
   */
  record Growth(Map<MemberId, String> missing, List<MemberId> promotable) {
    static final Growth NONE = new Growth(Map.of(), List.of());
  }

  /** {@code stop} stops this member. */
  public ConfiguredPeers(MemberContext context, KnownPeers known, Consumer<StoreException> stop) {
    this.context = context;
    this.config = context.config();
    this.members = context.members();
    this.known = known;
    this.stop = stop;
    compare(members.table());
  }

  /** Whether the cluster is smaller than configured because peers have not joined it. */
  public boolean isAlarming() {
    return isAlarming;
  }

  /** To be called after each round of reports. */
  public void onRound() {
    MemberTable table = members.table();
    warnIfLasting(compare(table), table);
    if (context.leadership().view().isLeading() && members.isOnlyVoter()) {
      growth()
          .missing()
          .forEach((id, address) -> {
            if (known.get(id).presenceAt(address) == Presence.OTHER_CLUSTER) {
              stop.accept(splitBrain(id, address));
            }
          });
    }
  }

  Growth growth() {
    MemberTable table = members.table();
    Map<MemberId, String> missing = new LinkedHashMap<>();
    compare(table).forEach(id -> missing.put(id, config.peers().getOrDefault(id, "")));
    missing.values().removeIf(String::isEmpty);
    // Two voters are less available than one, so wait for the third member.
    boolean hasEnough = table.members().size() >= Math.min(TOLERANT, config.peers().size());
    return isGrowing ? new Growth(missing, hasEnough ? learners(table) : List.of()) : Growth.NONE;
  }

  /** To be called with each new table. */
  public void onTable(MemberTable table) {
    compare(table);
  }

  /** Updates the alarm, and returns the peers that are missing from {@code table}. */
  private List<MemberId> compare(MemberTable table) {
    if (table.get(members.self()).isEmpty()) {
      return List.of();
    }
    table.members().forEach(member -> seen.add(member.id()));
    seen.addAll(table.removed());
    List<MemberId> missing = new ArrayList<>(config.peers().keySet());
    missing.removeAll(seen);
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
    return List.copyOf(missing);
  }

  private void warnIfLasting(List<MemberId> missing, MemberTable table) {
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

  /** The configured peers that do not vote, except those that are being readmitted. */
  private List<MemberId> learners(MemberTable table) {
    return table.members().stream()
        .filter(member -> !member.voter() && !member.returning())
        .map(MemberEntry::id)
        .filter(config.peers()::containsKey)
        .toList();
  }

  private StoreException splitBrain(MemberId id, String address) {
    return new InvalidConfigException(
        "peers",
        id + "=" + address,
        "lists a member of a separately bootstrapped cluster, and the data cannot be merged. Choose"
            + " which data to keep, stop all members, move the other data directories away, and"
            + " start the member whose data you keep first. The member of the other cluster is");
  }
}
