package io.replistore.raft.internal.common.lifecycle;

import io.replistore.core.internal.common.threads.DaemonThreads;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Closer;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how long {@code close()} waits for a disk that hangs. Steps that use the disk run on
 * another thread. If the caller stops waiting, that thread also takes all later steps, in their
 * order, so nothing is freed that a hung step still uses.
 */
public final class CloseDeadline {
  /** The caller waits at least this long, which is half of the default grace period of a pod. */
  public static final Duration LIMIT = Duration.ofSeconds(15);

  /** Beyond the limit, it waits until a step has made no progress for this long. */
  private static final Duration STALL = Duration.ofSeconds(10);

  private static final long SAMPLE_SECONDS = 1;

  private final ExecutorService steps;
  private final ExecutorService sampler;
  private final LongSupplier progress;
  private final AtomicBoolean isSampling = new AtomicBoolean();
  private volatile long sample;

  // Used only by the caller of close().
  private @Nullable Deadline limit;
  private boolean isOverdue;

  /**
   * Creates the deadline, which has no threads before {@link #begin}.
   *
   * @param progress a number that changes while closing makes progress; may block
   */
  public CloseDeadline(String threadPrefix, LongSupplier progress) {
    steps = DaemonThreads.pool(threadPrefix + "close", 1);
    sampler = DaemonThreads.pool(threadPrefix + "close-progress", 1);
    this.progress = progress;
  }

  /** Starts the clock. Until then, all steps run on the caller's thread. */
  public void begin() {
    limit = Deadline.inRealTime(LIMIT);
  }

  /** Runs a step that may hang. Returns when it has ended, or when the deadline has passed. */
  public void runLimited(Runnable step) {
    Deadline begun = limit;
    if (begun == null) {
      step.run();
      return;
    }
    CountDownLatch done = new CountDownLatch(1);
    Closer guarded = new Closer(); // logs a failure
    guarded.add(done::countDown);
    guarded.add(step);
    Tasks.executeOrRun(steps, guarded::run);
    isOverdue = isOverdue || !await(done, begun);
  }

  /** Runs a step that needs the caller's thread, unless it must wait for a hung step. */
  public void runInOrder(Runnable step) {
    if (isOverdue) {
      runLimited(step);
    } else {
      step.run();
    }
  }

  private boolean await(CountDownLatch done, Deadline begun) {
    boolean interrupted = false;
    Deadline stall = Deadline.inRealTime(STALL);
    long seen = sample;
    while (done.getCount() > 0 && !(begun.isOver() && stall.isOver())) {
      try {
        if (!done.await(SAMPLE_SECONDS, TimeUnit.SECONDS)) {
          requestSample();
        }
      } catch (InterruptedException e) {
        interrupted = true;
      }
      if (sample != seen) {
        seen = sample;
        stall = Deadline.inRealTime(STALL);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return done.getCount() == 0;
  }

  private void requestSample() {
    if (isSampling.compareAndSet(false, true) && !Tasks.isTaken(sampler, this::takeSample)) {
      isSampling.set(false);
    }
  }

  private void takeSample() {
    try {
      sample = progress.getAsLong();
    } finally {
      isSampling.set(false);
    }
  }

  /** Whether the caller is the thread that runs the steps. */
  public boolean isInside() {
    return DaemonThreads.isInside(steps);
  }

  /** Lets the threads end after the last step. Returns whether all steps have completed. */
  public boolean end() {
    if (isOverdue) {
      steps.shutdown();
      sampler.shutdown();
    } else {
      DaemonThreads.close(steps);
      DaemonThreads.close(sampler);
    }
    return !isOverdue;
  }
}
