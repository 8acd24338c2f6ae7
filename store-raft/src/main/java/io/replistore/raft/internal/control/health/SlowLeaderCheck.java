package io.replistore.raft.internal.control.health;

import io.replistore.api.cluster.MemberReport;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.peers.Prober;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership when the leader delays a healthy majority, as on a disk with slow reads: it
 * applies entries much later than another voter, or takes long to read the entries that it sends. A
 * command that is slow on all members changes nothing.
 */
public final class SlowLeaderCheck {
  private static final Logger log = LoggerFactory.getLogger(SlowLeaderCheck.class);

  /** A shorter lag is normal under load. */
  private static final long LATE_NANOS = Duration.ofMillis(300).toNanos();

  /** Half the default request timeout. */
  private static final long DEBT_NANOS_MAX = Duration.ofMillis(2_500).toNanos();

  /** So that one pause of this process is not enough. */
  private static final long ROUND_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /**
   * If all disks are slow, a transfer does not help. So each within this time doubles the limit.
   */
  private static final long BACKOFF_NANOS = Duration.ofMinutes(10).toNanos();

  private final MemberContext context;
  private final Prober prober;
  private final ReplicationControl control;
  private final LongSupplier ownAppliedIndex;
  private final LongSupplier slowestReadNanos;

  /** What another voter had applied at {@link #sinceNanos}; 0 for nothing. */
  private long target;

  private long sinceNanos;
  private long checkedNanos;
  private long transferredNanos;
  private long debtNanosMax = DEBT_NANOS_MAX;

  /**
   * The time spent late, less a quarter of the other time. A leader waits for its own apply before
   * it proposes more, so it is late again and again instead of ever later.
   */
  private long debtNanos;

  public SlowLeaderCheck(
      MemberContext context,
      Prober prober,
      ReplicationControl control,
      LongSupplier ownAppliedIndex,
      LongSupplier slowestReadNanos) {
    this.slowestReadNanos = slowestReadNanos;
    this.context = context;
    this.prober = prober;
    this.control = control;
    this.ownAppliedIndex = ownAppliedIndex;
  }

  /** Must be called after each round of reports, by one thread at a time. */
  public void check() {
    long now = context.ticker().nanos();
    long applied = ownAppliedIndex.getAsLong();
    long readNanos = Math.min(slowestReadNanos.getAsLong(), ROUND_NANOS_MAX);
    long elapsed = Math.min(now - checkedNanos, ROUND_NANOS_MAX);
    checkedNanos = now;
    if (now - transferredNanos > BACKOFF_NANOS) {
      debtNanosMax = DEBT_NANOS_MAX;
    }
    if (!context.leadership().view().isLeading()) {
      target = 0;
      debtNanos = 0;
      return;
    }
    boolean isPrompt = applied >= target;
    if (isPrompt) {
      // A member with a different history can report any index.
      target = Math.min(appliedByOtherVoter(), prober.self().committedIndex());
      sinceNanos = now;
    }
    if (readNanos >= LATE_NANOS) {
      debtNanos += Math.max(readNanos, elapsed);
    } else if (now - sinceNanos >= LATE_NANOS) {
      debtNanos += elapsed;
    } else if (isPrompt) {
      debtNanos = Math.max(0, debtNanos - elapsed / 4);
    }
    if (debtNanos >= debtNanosMax && control.transfer()) {
      debtNanos = 0;
      debtNanosMax *= 2;
      transferredNanos = now;
      log.warn(
          "leader is slow; transferring leadership store={} member={} applied={} appliedElsewhere={} logReadMillis={}",
          context.members().cluster(),
          context.members().self(),
          applied,
          target,
          TimeUnit.NANOSECONDS.toMillis(readNanos));
    }
  }

  private long appliedByOtherVoter() {
    return context.members().voters().stream()
        .filter(prober.known()::isServing)
        .flatMap(id -> prober.known().get(id).report().stream())
        .mapToLong(MemberReport::appliedIndex)
        .max()
        .orElse(0);
  }
}
