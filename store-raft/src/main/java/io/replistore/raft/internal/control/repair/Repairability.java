package io.replistore.raft.internal.control.repair;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.time.Ticker;
import io.replistore.raft.RaftStoreConfig;
import java.util.List;
import java.util.function.Supplier;

/** Whether a member can repair itself, and what an operator must do if it cannot. */
public final class Repairability {
  private static final Log log = Slf4jLog.of(Repairability.class);

  private static final String REMEDY =
      "if a majority of the voters is healthy without this member, move its data directory aside"
          + " and restart it with an empty one; otherwise restore a backup or recover the cluster";

  /** Initial members that are too few for a repair may be enough to bootstrap a cluster. */
  private static final String REMEDY_WITH_FEW_PEERS =
      "if the cluster has three or more voters, restart this member with all of them in peers and"
          + " with selfRepair on, and it repairs itself; otherwise restore a backup or recover the"
          + " cluster. Do not just empty its data directory: with these peers it could bootstrap a"
          + " new cluster";

  private final RaftStoreConfig config;
  private final boolean isEnabled;
  private final Supplier<List<MemberId>> knownVoters;
  private final RepairHistory history;

  /** The voters as a leader has last reported them during this suspension; otherwise empty. */
  private volatile List<MemberId> reportedVoters = List.of();

  Repairability(
      RaftStoreConfig config,
      boolean isEnabled,
      Ticker ticker,
      Supplier<List<MemberId>> knownVoters) {
    this.config = config;
    this.isEnabled = isEnabled;
    this.knownVoters = knownVoters;
    history = new RepairHistory(config.dataDirectory(), ticker);
    if (isEnabled) {
      history.load();
    }
  }

  /** {@code damage}, with the remedy in its message. */
  public static CorruptionException withRemedy(CorruptionException damage, RaftStoreConfig config) {
    List<MemberId> peers = List.copyOf(config.peers().keySet());
    boolean areTooFew = !peers.isEmpty() && !RepairPolicy.isPossible(config.self(), peers);
    return damage.withRemedy(areTooFew ? REMEDY_WITH_FEW_PEERS : REMEDY);
  }

  /** Also logs the limit, because the exception may have a remedy already. */
  CorruptionException unrepairable(CorruptionException damage) {
    if (!history.isAtLimit()) {
      return withRemedy(damage, config);
    }
    log.error(
        "repair is rejected: {} store={} member={}",
        history.remedy(),
        config.clusterName(),
        config.self());
    return damage.withRemedy(history.remedy());
  }

  /**
   * The table may be old or lost, so only the other voters know how many they are. A sole voter may
   * have acknowledged writes by itself.
   */
  boolean mayRepair() {
    return isEnabled && !history.isAtLimit() && !knownVoters.get().equals(List.of(config.self()));
  }

  /**
   * Whether waiting is useful. A member that joins by discovery may know no voter. No leader can
   * report a third voter while that voter is down, so the configured number counts too.
   */
  boolean mayHaveHealthyMajority() {
    List<MemberId> voters = knownVoters.get();
    return voters.isEmpty()
        || config.voters().orElse(0) >= 3
        || RepairPolicy.isPossible(config.self(), voters)
        || RepairPolicy.isPossible(config.self(), reportedVoters);
  }

  boolean isEnabled() {
    return isEnabled;
  }

  void setReportedVoters(List<MemberId> voters) {
    reportedVoters = voters;
  }

  /** Blocks. */
  void countRepair() {
    history.add();
  }
}
