package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.api.internal.LocalData;
import io.replistore.core.internal.common.time.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the first load of a view or configuration depends on.
 *
 * @param timeout the request timeout
 * @param isInline whether the store has no threads, so that nothing can load while a read waits
 * @param isRemote whether the store is a client
 */
public record FirstLoad(
    Supplier<Cluster> cluster, Duration timeout, boolean isInline, boolean isRemote) {
  private static final Duration LEADER_WAIT_MAX = Duration.ofSeconds(1);

  public LocalData localData() {
    return isRemote ? LocalData.MISSING : ClusterExtensions.of(cluster.get()).localData();
  }

  public boolean hasLeader() {
    return cluster.get().leader().isPresent();
  }

  /**
   * How long a leader has to respond before local data is used, which may lack a write that another
   * member has just acknowledged.
   */
  public Duration leaderWait() {
    return Collections.min(List.of(LEADER_WAIT_MAX, timeout.dividedBy(2)));
  }

  /** The end of a wait that begins now. */
  public Deadline after(Duration wait) {
    return Deadline.inRealTime(isInline ? Duration.ZERO : wait);
  }

  /** Waits until {@code load} is done, {@code deadline} has passed or the thread is interrupted. */
  public static void await(Future<?> load, Deadline deadline) {
    try {
      if (!load.isDone() && !deadline.isOver()) {
        load.get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException _) {
      // The caller checks what has been loaded.
    }
  }

  /** What a read of {@code subject} throws while its content is unknown. */
  public UnavailableException notLoaded(String subject, @Nullable Throwable cause) {
    return new UnavailableException(
        Thread.currentThread().isInterrupted()
            ? "interrupted while waiting for " + subject + " to load"
            : subject
                + " has not loaded within the request timeout ("
                + timeout.toMillis()
                + " ms); it keeps loading, so retry, and check localHealth() if this persists",
        cause);
  }
}
