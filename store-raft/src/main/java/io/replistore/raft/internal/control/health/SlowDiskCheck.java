package io.replistore.raft.internal.control.health;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.io.jraft.fitness.LeaderFitness;
import io.replistore.raft.internal.io.jraft.node.SyncTimes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Warns of a disk with slow fsyncs, or with reads or writes that keep this member unfit. A majority
 * of faster members hides it, until one of them is down.
 */
public final class SlowDiskCheck {
  private static final Log log = Slf4jLog.of(SlowDiskCheck.class);

  /** One pause of the process, or a burst of a neighbor's writes, is not enough. */
  private static final int SLOW_SYNCS = 4;

  /** An idle member gets no new measurements. */
  private static final Duration VALID = Duration.ofMinutes(5);

  private final MemberContext context;
  private final Supplier<SyncTimes> syncs;
  private final LeaderFitness fitness;
  private final LogThrottle warnings;

  public SlowDiskCheck(MemberContext context, Supplier<SyncTimes> syncs, LeaderFitness fitness) {
    this.fitness = fitness;
    this.context = context;
    this.syncs = syncs;
    warnings = new LogThrottle(context.ticker()::nanos, Duration.ofMinutes(10));
  }

  public void onRound() {
    Optional<String> finding = finding();
    if (finding.isPresent() && warnings.isDue()) {
      log.warn(
          "disk is slow: {} store={} member={}",
          finding.get(),
          context.members().cluster(),
          context.members().self());
    }
  }

  /** The text of the alarm; empty if it is not raised. Any thread. */
  public Optional<String> alarm() {
    return finding().map(text -> "disk is slow: " + text);
  }

  private Optional<String> finding() {
    return slowSyncs().or(() -> fitness.sickness().map(this::describe));
  }

  private String describe(LeaderFitness.Cause cause) {
    return cause
        + " in "
        + context.config().dataDirectory()
        + " has kept requests waiting for 5 s or more; check the volume, and restart this member if it does not recover";
  }

  private Optional<String> slowSyncs() {
    SyncTimes last = syncs.get();
    return last.slow() < SLOW_SYNCS
            || context.ticker().nanos() - last.lastSlowNanos() > VALID.toNanos()
        ? Optional.empty()
        : Optional.of(
            "an fsync of the Raft log in "
                + context.config().dataDirectory()
                + " took "
                + last.lastSlow().toMillis()
                + " ms, and "
                + last.slow()
                + " of the last 8 took 500 ms or more; use a faster volume, or move other I/O off it");
  }
}
