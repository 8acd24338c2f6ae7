package io.replistore.api.cluster;

import java.util.Map;

/**
 * The metrics of one member, from its local state. They are not read atomically, so they may belong
 * to slightly different moments. Counters start at zero when the member is opened.
 *
 * <pre>{@code
 * StoreMetrics metrics = store.metrics();
 * long notAppliedYet = metrics.commitIndex() - metrics.appliedIndex();
 * metrics.followerLags().forEach((member, entries) -> gauge(member, entries));
 * }</pre>
 *
 * @param member the member that reports these metrics
 * @param commitIndex the last log entry that the member knows to be committed
 * @param appliedIndex the last log entry that the member has applied
 * @param appliedEntries the number of entries that the member has applied since it was opened.
 *     Entries whose effects were already in its data then are not applied again
 * @param leaderChanges the number of leader changes that the member has seen, including the first
 *     leader
 * @param pendingChanges the number of pending writes on this member, including those that other
 *     members have forwarded to it
 * @param waitingReads the number of reads that are waiting until this member can serve them
 * @param watchers the number of watchers on this member
 * @param followerLags on the leader, the replication lag of each other member, in log entries. A
 *     member that has not responded to this leader yet counts as having no entries. Empty on other
 *     members
 * @param log the log on this member's disk
 * @param snapshots the snapshots on this member's disk
 */
public record StoreMetrics(
    MemberId member,
    long commitIndex,
    long appliedIndex,
    long appliedEntries,
    long leaderChanges,
    int pendingChanges,
    int waitingReads,
    int watchers,
    Map<MemberId, Long> followerLags,
    Log log,
    Snapshots snapshots) {
  /** Stores an unmodifiable copy of {@code followerLags}. */
  public StoreMetrics {
    followerLags = Map.copyOf(followerLags);
  }

  /**
   * The Raft log of a member. An in-memory store has no log, and all values are 0.
   *
   * @param entries the number of entries; old ones are removed after a snapshot
   * @param lastIndex the index of the newest entry
   * @param bytes the size of the log's files on disk
   */
  public record Log(long entries, long lastIndex, long bytes) {
    /** The metrics of a store without a log. */
    public static final Log NONE = new Log(0, 0, 0);
  }

  /**
   * The snapshots of a member. An in-memory store has none.
   *
   * @param made the number of snapshots that the member has taken of its own state
   * @param failed the number of failed attempts to take one. The log is then not truncated until
   *     the next snapshot succeeds
   * @param installed the number of snapshots that the member received from a leader and installed,
   *     because the leader's log no longer had all the entries that the member was missing
   * @param lastIndex the index of the last log entry that the newest snapshot contains; 0 if there
   *     is none
   */
  public record Snapshots(long made, long failed, long installed, long lastIndex) {
    /** The metrics of a store without snapshots. */
    public static final Snapshots NONE = new Snapshots(0, 0, 0, 0);
  }
}
