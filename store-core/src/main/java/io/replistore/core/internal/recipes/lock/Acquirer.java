package io.replistore.core.internal.recipes.lock;

import io.replistore.api.KeyValue;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.AcquireTimeoutException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.runtime.RequestTimeouts;
import io.replistore.core.time.Ticker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

/** Blocks the caller until it holds a place in a queue. */
final class Acquirer {
  /**
   * The holder is not looked up in a longer queue, because all callers that time out together would
   * each read all of it.
   */
  private static final int INSPECTED_MAX = 100;

  private Acquirer() {}

  /**
   * Enqueues {@code acquisition} and waits for it until {@code deadline}.
   *
   * @param what its name in error messages, such as {@code lock jobs/nightly}
   */
  static void acquire(Acquisition acquisition, Deadline deadline, String what) {
    Ticker.Timer timer = deadline.whenOver(acquisition::stopWaiting);
    try {
      acquisition.enterAndWait(RequestTimeouts.until(deadline, acquisition.session().store()));
      if (!await(acquisition)) {
        throw timeout(acquisition, deadline, what);
      }
    } finally {
      timer.cancel();
    }
  }

  /** The failure of a wait that has timed out; throws instead if there is no leader. */
  private static AcquireTimeoutException timeout(
      Acquisition acquisition, Deadline deadline, String what) {
    RecipeStore store = acquisition.session().store();
    BlockingWaits.checkLeader(store);
    RangeResult queue =
        store.kv().range(acquisition.predecessors().range(), inspection(deadline, store));
    return timedOut(acquisition, deadline, what, queue);
  }

  /** Like {@link #timeout}, without blocking. */
  static CompletableFuture<AcquireTimeoutException> timeoutAsync(
      Acquisition acquisition, Deadline deadline, String what) {
    RecipeStore store = acquisition.session().store();
    BlockingWaits.checkLeader(store);
    return acquisition
        .session()
        .context()
        .async()
        .step(() ->
            store
                .async()
                .kv()
                .range(acquisition.predecessors().range(), inspection(deadline, store)))
        .thenApply(queue -> timedOut(acquisition, deadline, what, queue));
  }

  private static AcquireTimeoutException timedOut(
      Acquisition acquisition, Deadline deadline, String what, RangeResult queue) {
    KeyValue holder = holder(acquisition, queue).orElse(null);
    if (holder == null) {
      return new AcquireTimeoutException(deadline.timeout(), what, Optional.empty());
    }
    // The keys of a semaphore store their permits instead of the instance.
    String instance =
        acquisition.predecessors() instanceof Predecessors.Permits ? "" : holder.valueUtf8();
    FencingToken token = new FencingToken(holder.createRevision().value());
    return holder.lease().equals(acquisition.session().lease())
        ? AcquireTimeoutException.heldByOwnSession(
            deadline.timeout(), what, holder.lease(), instance, token)
        : new AcquireTimeoutException(deadline.timeout(), what, holder.lease(), instance, token);
  }

  /** A client sends this read, so it needs a timeout although it is serializable. */
  private static UnaryOperator<RangeOptions> inspection(Deadline deadline, RecipeStore store) {
    return o ->
        o.serializable()
            .limit(INSPECTED_MAX + 1)
            .timeout(BlockingWaits.requestTimeout(deadline, store));
  }

  /** Acquires if that is possible without waiting. */
  static boolean tryAcquire(Acquisition acquisition) {
    acquisition.enterAndWait(RequestTimeouts.DEFAULT);
    return await(acquisition);
  }

  /**
   * Waits for the outcome. After an interrupt, the place is given up unless it is already held, so
   * there is an outcome immediately in both cases.
   */
  private static boolean await(Acquisition acquisition) {
    CompletableFuture<Boolean> outcome = acquisition.outcome();
    try {
      return outcome.get();
    } catch (InterruptedException e) {
      acquisition.abandon(new UnavailableException("interrupted while waiting", e));
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw Rethrown.here(RequestFailures.asStoreException(e));
    }
    try {
      return outcome.join();
    } catch (CompletionException e) {
      throw Rethrown.here(RequestFailures.asStoreException(e));
    }
  }

  /**
   * The oldest key ahead of {@code acquisition}, as seen by this member; empty if there is none or
   * the queue is too long.
   */
  private static Optional<KeyValue> holder(Acquisition acquisition, RangeResult read) {
    List<KeyValue> queue = read.keyValues();
    return queue.size() > INSPECTED_MAX
        ? Optional.empty()
        : queue.stream()
            .filter(other -> other.createRevision().isBefore(acquisition.token()))
            .min(Comparator.comparing(KeyValue::createRevision));
  }
}
