package io.replistore.simulator.device;

import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Which members of one cluster have synced which entries. Nothing is forgotten: an entry stays
 * committed when a snapshot replaces it, or when a disk is lost.
 *
 * <p>A member that has an entry also has the earlier ones of that term, so one index per term is
 * enough. Where a rollback of all disks repeats a term, the syncs of both histories count.
 */
final class SyncLedger {
  /**
   * The voters of a configuration.
   *
   * @param former empty unless the configuration is joint
   */
  record Voters(List<PeerId> current, List<PeerId> former) {
    boolean isQuorum(Set<PeerId> members) {
      return isMajority(members, current) && (former.isEmpty() || isMajority(members, former));
    }

    private static boolean isMajority(Set<PeerId> members, List<PeerId> voters) {
      return 2 * voters.stream().filter(members::contains).count() > voters.size();
    }
  }

  /** The last index of each term. */
  private static final class Prefixes {
    private final Map<Long, Long> ends = new HashMap<>();

    void add(LogId entry) {
      ends.merge(entry.getTerm(), entry.getIndex(), Math::max);
    }

    boolean contains(LogId entry) {
      return ends.getOrDefault(entry.getTerm(), 0L) >= entry.getIndex();
    }
  }

  private final Map<PeerId, Prefixes> synced = new HashMap<>();
  private final Map<PeerId, List<LogId>> syncing = new HashMap<>();
  private final Map<LogId, Voters> configurations = new HashMap<>();
  private final Set<Long> terms = new HashSet<>();
  private final Prefixes committed = new Prefixes();

  /** {@code member} begins to write {@code entries} to its log. */
  void onWriting(PeerId member, List<LogEntry> entries) {
    syncing.put(member, entries.stream().map(entry -> entry.getId().copy()).toList());
    for (LogEntry entry : entries) {
      terms.add(entry.getId().getTerm());
      if (entry.getPeers() != null && !entry.getPeers().isEmpty()) {
        List<PeerId> former = Objects.requireNonNullElse(entry.getOldPeers(), List.of());
        configurations.put(entry.getId().copy(), new Voters(entry.getPeers(), former));
      }
    }
  }

  /** The last write of {@code member} is synced. */
  void onSynced(PeerId member) {
    Prefixes log = synced.computeIfAbsent(member, absent -> new Prefixes());
    syncing.getOrDefault(member, List.of()).forEach(log::add);
    syncing.remove(member);
  }

  void onCommitted(LogId entry) {
    committed.add(entry);
  }

  /** Also true for a term from before the simulation, whose syncs are unknown. */
  boolean isKnownCommitted(LogId entry) {
    return committed.contains(entry) || !terms.contains(entry.getTerm());
  }

  /**
   * Whether a quorum has synced {@code entry}: one of {@code voters}, its own configuration, or one
   * of a later configuration, whose entry commits all earlier ones.
   */
  boolean hasQuorum(LogId entry, Voters voters) {
    Set<PeerId> holders = holdersOf(entry);
    return voters.isQuorum(holders)
        || configurations.entrySet().stream()
            .filter(later -> follows(later.getKey(), entry))
            .anyMatch(later -> {
              Set<PeerId> both = holdersOf(later.getKey());
              both.retainAll(holders);
              return later.getValue().isQuorum(both);
            });
  }

  private static boolean follows(LogId later, LogId entry) {
    return later.getIndex() > entry.getIndex() && later.getTerm() >= entry.getTerm();
  }

  /** The members that have synced {@code entry}. */
  Set<PeerId> holdersOf(LogId entry) {
    Set<PeerId> holders = new HashSet<>(synced.keySet());
    holders.removeIf(member -> !Objects.requireNonNull(synced.get(member)).contains(entry));
    return holders;
  }
}
