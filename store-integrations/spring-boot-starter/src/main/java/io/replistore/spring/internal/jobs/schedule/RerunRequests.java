package io.replistore.spring.internal.jobs.schedule;

import io.replistore.api.error.StoreException;
import io.replistore.core.recipes.job.Failures;
import io.replistore.core.recipes.job.RerunRequest;
import io.replistore.core.recipes.session.RecipeKeys;
import io.replistore.spring.internal.jobs.ownership.JobHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the reruns that operators have requested for one job. It polls, which needs no recovery
 * after an outage, and only once the job has had a failure. The state belongs to the host's loop.
 */
final class RerunRequests {
  private static final Logger log = LoggerFactory.getLogger(RerunRequests.class);
  private static final Duration POLL_MIN = Duration.ofSeconds(2);

  private final JobHost host;
  private final JobStore store;
  private final RecipeKeys keys;
  private final Runnable onFound;
  private List<RerunRequest> pending = List.of();
  private boolean isReading;
  private long pollNanos = System.nanoTime();

  RerunRequests(JobHost host, JobStore store, RecipeKeys keys, Runnable onFound) {
    this.host = host;
    this.store = store;
    this.keys = keys;
    this.onFound = onFound;
  }

  void poll(List<Slot> active) {
    if (!isReading
        && System.nanoTime() - pollNanos >= 0
        && active.stream().anyMatch(slot -> !slot.record.failures().equals(Failures.NONE))) {
      isReading = true;
      host.offload(this::read);
    }
  }

  private void read() {
    List<RerunRequest> found = new ArrayList<>();
    try {
      found.addAll(store.pendingReruns(keys));
    } catch (StoreException e) {
      log.debug("cannot read the rerun requests of a job", e);
    } finally {
      host.post(() -> onRead(found));
    }
  }

  private void onRead(List<RerunRequest> found) {
    isReading = false;
    pollNanos = System.nanoTime() + POLL_MIN.toNanos();
    pending = found;
    if (!found.isEmpty()) {
      onFound.run();
    }
  }

  /** Offers no request until the next poll. */
  void postpone() {
    pending = List.of();
  }

  /** The oldest request of each slot, if it can start now. */
  Map<Slot, RerunRequest> ready(List<Slot> active) {
    Map<Slot, RerunRequest> ready = new LinkedHashMap<>();
    for (Slot slot : active) {
      if (!pending.isEmpty() && slot.openRuns == 0 && !slot.isRerunning) {
        pending.stream()
            .filter(slot.record.failures()::awaits)
            .findFirst()
            // A catch-up for the same due time comes first, and may make it unnecessary.
            .filter(request -> request.due().toEpochMilli() != slot.plan.due().toEpochMilli())
            .ifPresent(request -> ready.put(slot, request));
      }
    }
    return ready;
  }
}
