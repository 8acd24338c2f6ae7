package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays the release of holds until their jobs have recorded the hand-over. Thousands of records
 * can take long, so it only gives up when the store has accepted none for a while. Thread-safe.
 */
final class RecordWait {
  private static final Log log = Slf4jLog.of(RecordWait.class);

  /** It covers a failover of the store. */
  private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

  private final JobScope scope;
  private final JobHost host;
  private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();

  /** Belongs to the host's loop. */
  private Subscription timer = () -> {};

  private volatile boolean isClosed;

  RecordWait(JobScope scope, JobHost host) {
    this.scope = scope;
    this.host = host;
  }

  /** Completes when the hold may be released. Never fails. */
  CompletableFuture<Void> of(CompletableFuture<?> recorded) {
    if (recorded.isDone() || host.isClosed()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> over = new CompletableFuture<>();
    Runnable release = () -> over.complete(null);
    waiting.add(release);
    if (isClosed) {
      end(release);
    }
    host.post(this::restartTimer);
    var _ =
        recorded.whenComplete((result, failure) -> {
          end(release);
          host.post(this::restartTimer);
        });
    return over;
  }

  private void restartTimer() {
    timer.close();
    if (!waiting.isEmpty()) {
      timer = host.after(SILENCE_MAX, this::giveUp);
    }
  }

  /** Ends the present and all later waits, because the host's timers may no longer run. */
  void close() {
    isClosed = true;
    giveUp();
  }

  private void giveUp() {
    if (!waiting.isEmpty()) {
      log.warn(
          "cannot record a hand-over, so the next owner of the jobs treats it as a crash {} records={}",
          scope,
          waiting.size());
      List.copyOf(waiting).forEach(this::end);
    }
  }

  private void end(Runnable release) {
    waiting.remove(release);
    release.run();
  }
}
