package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.Watcher;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.RerunRequest;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Finds the reruns that operators have requested for one job. It polls, which needs no recovery
 * after an outage, and only once the job has had a failure. While the job rests, a watch replaces
 * the polls. The state belongs to the host's loop.
 */
final class RerunRequests {
  private static final Log log = Slf4jLog.of(RerunRequests.class);
  private static final Duration POLL_MIN = Duration.ofSeconds(2);

  private final JobHost host;
  private final JobStore store;
  private final RecipeKeys keys;
  private final Runnable onFound;
  private List<RerunRequest> pending = List.of();
  private boolean isReading;
  private long pollNanos;
  private volatile boolean isPolling;

  /** The revision at which the last poll has found no request, or -1. */
  private volatile long emptyAtRevision = -1;

  RerunRequests(JobHost host, JobStore store, RecipeKeys keys, Runnable onFound) {
    this.host = host;
    this.pollNanos = host.nanos();
    this.store = store;
    this.keys = keys;
    this.onFound = onFound;
  }

  void poll(List<PartitionSchedule> active) {
    isPolling =
        active.stream().anyMatch(partition -> !partition.record().failures().equals(Failures.NONE));
    if (!isPolling) {
      // The store may have a lower revision when this instance owns the job again.
      emptyAtRevision = -1;
    } else if (!isReading && host.nanos() - pollNanos >= 0) {
      isReading = true;
      host.offload(this::read);
    }
  }

  /**
   * Calls {@code wake} when a poll may find something, until the result is closed. Empty if the job
   * must continue to poll.
   */
  Optional<Subscription> watch(Runnable wake) {
    if (!isPolling) {
      return Optional.of(() -> {});
    }
    long emptyAt = emptyAtRevision;
    if (emptyAt < 0) {
      return Optional.empty();
    }
    // The end of the watch also leads back to polling, so the watch needs no recovery either.
    AtomicBoolean isOpen = new AtomicBoolean(true);
    WatchListener listener =
        signal -> {
          if (isOpen.get()) {
            emptyAtRevision = -1;
            wake.run();
          }
        };
    try {
      KeyRange requests = JobKeys.requests(keys).all();
      Watcher watcher =
          host.store().watch().watch(requests, o -> o.from(Revision.of(emptyAt).next()), listener);
      return Optional.of(() -> {
        isOpen.set(false);
        watcher.close();
      });
    } catch (StoreException e) {
      log.debug("cannot watch the rerun requests of a job", e);
      return Optional.empty();
    }
  }

  /** Whether a poll would find nothing. Any thread, but only in a store without threads. */
  boolean isUpToDate() {
    try {
      return !isPolling || emptyAtRevision == revision();
    } catch (StoreException e) {
      return false;
    }
  }

  private long revision() {
    return host.store().status().revision().value();
  }

  private void read() {
    List<RerunRequest> found = new ArrayList<>();
    try {
      emptyAtRevision = store.revisionWithoutReruns(keys).map(Revision::value).orElse(-1L);
      if (emptyAtRevision < 0) {
        found.addAll(store.pendingReruns(keys));
      }
    } catch (StoreException e) {
      log.debug("cannot read the rerun requests of a job", e);
    } finally {
      host.post(() -> onRead(found));
    }
  }

  private void onRead(List<RerunRequest> found) {
    isReading = false;
    pollNanos = host.nanos() + POLL_MIN.toNanos();
    pending = found;
    if (!found.isEmpty()) {
      onFound.run();
    }
  }

  boolean hasPending() {
    return !pending.isEmpty();
  }

  /** Offers no request until the next poll. */
  void postpone() {
    pending = List.of();
  }

  /** The oldest request of each partition, if it can start now. */
  Map<PartitionSchedule, RerunRequest> ready(List<PartitionSchedule> active) {
    Map<PartitionSchedule, RerunRequest> ready = new LinkedHashMap<>();
    for (PartitionSchedule partition : active) {
      if (!pending.isEmpty() && !partition.hasOpenRuns() && !partition.isRerunning()) {
        pending.stream()
            .filter(partition.record().failures()::awaits)
            .findFirst()
            // A catch-up for the same due time comes first, and may make it unnecessary.
            .filter(
                request -> request.due().toEpochMilli() != partition.plan().due().toEpochMilli())
            .ifPresent(request -> ready.put(partition, request));
      }
    }
    return ready;
  }
}
