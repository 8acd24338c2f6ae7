package io.replistore.raft.internal.io.jraft.fitness;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How fit this member is to lead, as one duration: how long it keeps requests waiting on its own
 * account. Callers take the samples, on the threads that handle heartbeats. The result therefore
 * does not depend on the apply thread, and needs no timer. Any thread.
 */
public final class LeaderFitness {
  /** From this delay, a member campaigns late and is the last choice as a successor. */
  public static final long DOUBTFUL_NANOS = Duration.ofSeconds(1).toNanos();

  /** From this delay, a leader may resign. Less than half of the default request timeout. */
  public static final long UNFIT_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long SAMPLE_NANOS = Duration.ofMillis(100).toNanos();

  /** A member that makes no progress for most of this time is sick. */
  private static final long SICK_NANOS = Duration.ofSeconds(5).toNanos();

  /** What keeps requests waiting. */
  public enum Cause {
    APPLY("applying entries"),
    LOG_WRITE("writing the Raft log or a vote"),
    LOG_READ("reading the Raft log"),
    NETWORK("reaching the other voters"),
    SPACE("finding disk space");

    private final String activity;

    Cause(String activity) {
      this.activity = activity;
    }

    @Override
    public String toString() {
      return activity;
    }
  }

  /**
   * The progress of the member's log.
   *
   * @param steps increases while an entry is being applied
   * @param isFilling whether the pending entries take half of the memory that they may take
   */
  public record Progress(
      long last, long written, long committed, long applied, long steps, boolean isFilling) {
    /** For a member that has no log to work on. */
    public static final Progress NONE = new Progress(0, 0, 0, 0, 0, false);

    private long work() {
      return applied + steps;
    }
  }

  /**
   * A delay, and the cause that has contributed to it last.
   *
   * @param isOngoing whether something waits now, instead of only earlier waits having added up
   * @param slowsAnyQuorum whether this member would also delay commits and elections as a follower
   * @param isHiddenByFollowers whether a leader can serve in spite of it, as long as its followers
   *     form a quorum
   */
  public record Finding(
      long nanos,
      Cause cause,
      boolean isOngoing,
      boolean slowsAnyQuorum,
      boolean isHiddenByFollowers) {}

  private final Ticker ticker;
  private final Supplier<Progress> progress;
  private final DiskCalls reads;
  private final DiskCalls votes;

  @GuardedBy("this")
  private final Backlog unapplied = new Backlog();

  @GuardedBy("this")
  private final Backlog unwritten = new Backlog();

  @GuardedBy("this")
  private final Delay delay = new Delay();

  /** Like {@link #delay}, but only the writes count, for which a quorum waits. */
  @GuardedBy("this")
  private final Delay writes = new Delay();

  /** Like {@link #delay}, but the writes count only while they fill the memory. */
  @GuardedBy("this")
  private final Delay exposed = new Delay();

  /** Like {@link #delay}, but only pauses of the apply thread count, and not its backlog. */
  @GuardedBy("this")
  private final Delay stuck = new Delay();

  @GuardedBy("this")
  private final Backlog pause = new Backlog();

  @GuardedBy("this")
  private long stuckSinceNanos;

  private volatile Finding measured = new Finding(0, Cause.APPLY, false, false, true);
  private volatile long sampledNanos;
  private volatile boolean isSick;
  private volatile Optional<Cause> handicap = Optional.empty();

  public LeaderFitness(
      Ticker ticker, Supplier<Progress> progress, DiskCalls reads, DiskCalls votes) {
    this.ticker = ticker;
    this.progress = progress;
    this.reads = reads;
    this.votes = votes;
    sampledNanos = ticker.nanos();
    stuckSinceNanos = sampledNanos;
  }

  /** The current delay. */
  public Finding now() {
    Finding own = measured();
    Optional<Cause> other = handicap;
    if (other.isEmpty()) {
      return own;
    }
    return new Finding(
        Math.max(own.nanos(), UNFIT_NANOS),
        own.nanos() < UNFIT_NANOS ? other.get() : own.cause(),
        true,
        own.slowsAnyQuorum() || other.get() == Cause.NETWORK,
        false);
  }

  private Finding measured() {
    if (ticker.nanos() - sampledNanos >= SAMPLE_NANOS) {
      sample();
    }
    return measured;
  }

  private synchronized void sample() {
    long nanos = ticker.nanos();
    Progress log = progress.get();
    long apply = unapplied.ageNanos(log.applied(), log.committed(), nanos);
    long write =
        Math.max(
            unwritten.ageNanos(log.written(), log.last(), nanos), votes.takeLongestNanos(nanos));
    long read = reads.takeLongestNanos(nanos);
    long wait = Math.max(apply, Math.max(write, read));
    long elapsed = nanos - sampledNanos;
    long delayNanos = delay.with(wait, elapsed);
    sampledNanos = nanos;

    Cause longest = wait == apply ? Cause.APPLY : wait == write ? Cause.LOG_WRITE : Cause.LOG_READ;
    Cause cause = delayNanos > measured.nanos() ? longest : measured.cause();
    boolean slowsAnyQuorum = writes.with(write, elapsed) >= Delay.LATE_NANOS;
    long exposedNanos = exposed.with(log.isFilling() ? wait : Math.max(apply, read), elapsed);
    boolean isOngoing = wait >= Delay.LATE_NANOS;
    measured =
        new Finding(delayNanos, cause, isOngoing, slowsAnyQuorum, exposedNanos < UNFIT_NANOS);

    long nextStep = log.work() + (log.applied() < log.committed() ? 1 : 0);
    long paused = pause.ageNanos(log.work(), nextStep, nanos);
    long stall = Math.max(paused, Math.max(write, read));
    long stuckNanos = stuck.with(stall, elapsed);
    if (stuckNanos < UNFIT_NANOS) {
      stuckSinceNanos = nanos;
    }
    // The debt of one stall lasts for seconds, so a member must still be waiting to become sick.
    isSick =
        isSick
            ? stuckNanos >= DOUBTFUL_NANOS
            : stall >= Delay.LATE_NANOS && nanos - stuckSinceNanos >= SICK_NANOS;
  }

  /** What has kept this member stuck for several seconds; empty while it only has much work. */
  public Optional<Cause> sickness() {
    Cause cause = measured().cause();
    return isSick ? Optional.of(cause) : Optional.empty();
  }

  /** Makes this member unfit for a cause that shows in no wait yet, or ends that. */
  public void setHandicap(Optional<Cause> cause) {
    handicap = cause;
  }
}
