package io.replistore.core.internal.store.apply;

import io.replistore.api.error.LimitExceededException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.Sort;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.mvcc.read.RangeReader;

/**
 * How entries of formats 1 to 4 are applied differently. These rules stay forever: a restarted
 * member replays such entries, and must reach the state of the members that applied them first. So
 * they depend only on the entry and on the replicated state before it.
 *
 * @param version the cluster's version before the entry
 * @param hasTime whether the entry has a time, which only leaders since 0.5.0 write
 * @param isClockStored whether an earlier entry has used the replicated clock
 */
record FormerRules(ClusterVersion version, boolean hasTime, boolean isClockStored) {
  static final FormerRules NONE = new FormerRules(ClusterVersion.CURRENT, true, true);

  private static final int FORMAT_1_LEARNERS_MAX = 1;

  private boolean isBeforeClock() {
    return !hasTime && !isClockStored;
  }

  /** Whether no lease gets a deadline, so that a checkpoint records its remaining TTL. */
  boolean tracksAllLeases() {
    return isBeforeClock();
  }

  /** Whether the ID of a key's lease is a hash, instead of an ascending number. */
  boolean hashesLeaseIds() {
    return isBeforeClock();
  }

  /** Whether a key's version lacks the TTL of its lease. */
  boolean omitsTtls() {
    return isBeforeClock();
  }

  /**
   * The read that counts toward the size of a write's response. Before format 5, a sort held all
   * matches in memory. A standalone store has no cluster version, but its entries have a time.
   */
  RangeOptions sizedAs(Op.Range range) {
    RangeOptions options = range.options();
    boolean isCurrent = hasTime || !version.isBefore(ClusterVersion.V0_5);
    if (isCurrent || range.range().isSingle() || options.sort().equals(Sort.BY_KEY)) {
      return options;
    }
    return new RangeOptions(
        options.read(),
        Sort.BY_KEY,
        RangeOptions.UNLIMITED,
        options.filter(),
        RangeReader.held(options));
  }

  /** {@link MemberTable#begin}. Format 1 has one learner, and ignores a pause of autopilot. */
  MemberTable begin(MemberTable table, long number, MemberChange change) {
    if (version != ClusterVersion.V0_1) {
      return table.begin(number, change);
    }
    if (change instanceof MemberChange.Hold hold) {
      return table.begin(number, new MemberChange.Hold(hold.by(), false));
    }
    MemberTable next = table.begin(number, change);
    if (change instanceof MemberChange.AddLearner
        && next.learnerCount() > Math.max(table.learnerCount(), FORMAT_1_LEARNERS_MAX)) {
      throw new LimitExceededException("learnersMax", next.learnerCount(), FORMAT_1_LEARNERS_MAX);
    }
    return next;
  }
}
