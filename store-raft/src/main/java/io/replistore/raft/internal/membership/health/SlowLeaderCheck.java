package io.replistore.raft.internal.membership.health;

import io.replistore.api.cluster.MemberReport;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.ReplicationControl;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership when the leader applies entries much later than another voter, as on a disk
 * with slow reads. Every write waits for the leader's outcome, so the whole cluster would time out
 * although a majority is healthy. A command that is slow on all members changes nothing.
 */
public final class SlowLeaderCheck {
  private static final Logger log = LoggerFactory.getLogger(SlowLeaderCheck.class);

  /** A shorter lag is normal under load. */
  private static final long LATE_NANOS = Duration.ofMillis(300).toNanos();

  /** Half the default request timeout. */
  private static final long DEBT_NANOS_MAX = Duration.ofMillis(2_500).toNanos();

  /** So that one pause of this process is not enough. */
  private static final long ROUND_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private final MemberContext context;
  private final MemberReports reports;
  private final ReplicationControl control;
  private final LongSupplier ownAppliedIndex;

  /** What another voter had applied at {@link #sinceNanos}; 0 for nothing. */
  private long target;

  private long sinceNanos;
  private long checkedNanos;

  /**
   * The time spent late, less half of the other time. A leader waits for its own apply before it
   * proposes more, so it is late again and again instead of ever later.
   */
  private long debtNanos;

  public SlowLeaderCheck(
      MemberContext context,
      MemberReports reports,
      ReplicationControl control,
      LongSupplier ownAppliedIndex) {
    this.context = context;
    this.reports = reports;
    this.control = control;
    this.ownAppliedIndex = ownAppliedIndex;
  }

  /** Must be called after each round of reports, by one thread at a time. */
  public void check() {
    long now = context.ticker().nanos();
    long applied = ownAppliedIndex.getAsLong();
    long elapsed = Math.min(now - checkedNanos, ROUND_NANOS_MAX);
    checkedNanos = now;
    if (!context.leadership().view().isLeading()) {
      target = 0;
      debtNanos = 0;
    } else if (applied >= target) {
      // A member with a different history can report any index.
      target = Math.min(appliedByOtherVoter(), reports.ownCommittedIndex());
      sinceNanos = now;
      debtNanos = Math.max(0, debtNanos - elapsed / 2);
    } else if (now - sinceNanos >= LATE_NANOS) {
      debtNanos += elapsed;
      if (debtNanos >= DEBT_NANOS_MAX && control.transfer()) {
        debtNanos = 0;
        log.warn(
            "leader applies entries late; transferring leadership store={} member={} applied={} appliedElsewhere={}",
            context.members().cluster(),
            context.members().self(),
            applied,
            target);
      }
    }
  }

  private long appliedByOtherVoter() {
    return context.members().voters().stream()
        .filter(reports::isServing)
        .flatMap(id -> reports.lastReport(id).flatMap(MemberReports.LastReport::report).stream())
        .mapToLong(MemberReport::appliedIndex)
        .max()
        .orElse(0);
  }
}
