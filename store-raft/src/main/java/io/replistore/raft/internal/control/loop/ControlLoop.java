package io.replistore.raft.internal.control.loop;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.peers.HeaderProbe;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The rounds of a member's control plane. Each polls the peers, and then runs the steps that decide
 * from the result. All of that is on one thread, so the steps need no locks.
 */
public final class ControlLoop implements Executor {
  private static final Log log = Slf4jLog.of(ControlLoop.class);

  private static final Duration INTERVAL_MIN = Duration.ofMillis(100);
  private static final Duration INTERVAL_MAX = Duration.ofSeconds(2);

  /** The factor by which the interval grows while the cluster is idle. */
  private static final int IDLE_INTERVALS = 4;

  private static final Duration FOLLOW_UP_STEP = Duration.ofMillis(50);

  private final Ticker ticker;
  private final Executor thread;
  private final Duration interval;
  private final Round round;
  private volatile boolean closed;

  // Only used by the thread.
  private boolean isStarted;
  private Ticker.@Nullable Timer reaction;
  private Ticker.Timer followUp = () -> {};
  private boolean isPolling;
  private boolean isRoundWanted;

  /** The work of a round. */
  public interface Round {
    CompletableFuture<Void> poll();

    void decide();

    /**
     * Runs the steps that must not wait for the slowest poll: at the start, after each round, and
     * on demand.
     *
     * @return when they are due again; empty if only with the next round
     */
    Optional<Duration> react();

    boolean isIdle();

    /** Called before each periodic round, on the clock's thread. Saves other work a timer. */
    void onTick();
  }

  /** {@code thread} must run one task at a time. */
  public ControlLoop(MemberContext context, Executor thread, Round round) {
    this.ticker = context.ticker();
    this.thread = thread;
    this.round = round;
    Duration timeout = context.config().electionTimeout();
    interval =
        Collections.min(List.of(INTERVAL_MAX, Collections.max(List.of(INTERVAL_MIN, timeout))));
  }

  /** Starts a round now, and periodically from then on. */
  public void start() {
    react(() -> isStarted = true);
    tick();
  }

  private void tick() {
    if (!closed) {
      execute(() -> begin(this::scheduleNext));
      round.onTick();
    }
  }

  /** Starts an extra round, after the current one if there is one. */
  public void wake() {
    execute(() -> {
      isRoundWanted = true;
      begin(() -> {});
    });
  }

  /**
   * Starts an extra round, and further ones at growing delays, up to half an interval. For an event
   * whose effects only polls reveal, such as a new learner that catches up.
   */
  public void followUp() {
    execute(() -> followUp(FOLLOW_UP_STEP));
  }

  private void followUp(Duration delay) {
    followUp.cancel();
    wake();
    if (!closed && delay.compareTo(interval.dividedBy(2)) <= 0) {
      followUp = ticker.schedule(delay, () -> execute(() -> followUp(delay.plus(FOLLOW_UP_STEP))));
    }
  }

  /**
   * Runs {@code event} on the loop's thread, and then {@link Round#react}. Neither runs once the
   * loop is closed.
   */
  public void react(Runnable event) {
    execute(() -> {
      runStep(event);
      runStep(this::reactNow);
    });
  }

  private void reactNow() {
    if (isStarted) {
      Optional<Duration> pause = Optional.of(HeaderProbe.INTERVAL); // if it throws
      try {
        pause = round.react();
      } finally {
        if (reaction != null) {
          reaction.cancel();
        }
        reaction = pause.map(delay -> ticker.schedule(delay, () -> react(() -> {}))).orElse(null);
      }
    }
  }

  private void runStep(Runnable step) {
    try {
      if (!closed) {
        step.run();
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      log.warn("a round of the control loop failed; the next one follows as usual", e);
    }
  }

  /** Runs {@code task} on the loop's thread, between two steps. */
  @Override
  public void execute(Runnable task) {
    Tasks.executeOrRetry(thread, ticker, task, () -> {});
  }

  private void begin(Runnable then) {
    if (closed || isPolling) {
      then.run();
      return;
    }
    isPolling = true;
    isRoundWanted = false;
    // Even an error, as when briefly out of memory, must not end the loop.
    Retries.begin(round::poll, (done, error) -> execute(() -> end(then)));
  }

  private void end(Runnable then) {
    try {
      runStep(round::decide);
      runStep(this::reactNow);
    } finally {
      isPolling = false;
      then.run();
    }
    if (isRoundWanted) {
      begin(() -> {});
    }
  }

  private void scheduleNext() {
    Duration delay = interval;
    try {
      delay = !closed && round.isIdle() ? interval.multipliedBy(IDLE_INTERVALS) : interval;
    } finally {
      ticker.schedule(delay, this::tick);
    }
  }

  public void close() {
    closed = true;
  }
}
