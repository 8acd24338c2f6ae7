package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets a run continue after a partition has failed, and keeps the exceptions for its end. */
public final class RunFailures {
  private static final Log log = Slf4jLog.of(RunFailures.class);

  /** Bounds the stack trace of a run in which thousands of partitions fail. */
  private static final int FAILURES_MAX = 10;

  private final Ownership ownership;
  private final Duration timeout;
  private final List<Integer> failed = new ArrayList<>();
  private @Nullable Throwable first;

  public RunFailures(Ownership ownership, Duration timeout) {
    this.ownership = ownership;
    this.timeout = timeout;
  }

  /**
   * Runs {@code body} if this instance has {@code hold}. An interrupt skips the other partitions.
   */
  public void attempt(Hold hold, JobBody body) {
    if (isPartitioned() && Thread.currentThread().isInterrupted()) {
      return;
    }
    try {
      ownership.runIfOwned(hold, timeout, body);
    } catch (Throwable e) {
      ownership.host().onJobFailed(e);
      failed.add(hold.number());
      if (first == null) {
        first = e;
      } else if (!e.equals(first) && failed.size() <= FAILURES_MAX) {
        first.addSuppressed(e);
      }
    }
  }

  public void throwFirst() throws Throwable {
    if (first == null) {
      return;
    }
    if (isPartitioned()) {
      log.warn(
          "a partitioned job has failed {} failures={} firstPartitions={}",
          ownership.scope(),
          failed.size(),
          failed.stream().limit(FAILURES_MAX).toList());
    }
    throw first;
  }

  private boolean isPartitioned() {
    return ownership.scope().kind() == JobKind.PARTITIONS;
  }
}
