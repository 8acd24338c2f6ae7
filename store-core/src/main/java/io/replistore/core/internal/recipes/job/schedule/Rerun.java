package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.job.RerunRequest;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Records a run that an operator has requested, and leaves the schedule unchanged. The start
 * consumes the request, so a run that crashes its process does not crash the next owner too.
 */
final class Rerun implements RunListener {
  private final JobHost host;
  private final PartitionSchedules partitions;
  private final Cadence cadence;
  private final JobEvents events;
  private final Map<PartitionSchedule, RerunRequest> requests;
  private final Map<PartitionSchedule, Instant> starts = new HashMap<>();
  private final CompletableFuture<Boolean> over = new CompletableFuture<>();

  Rerun(
      JobHost host,
      PartitionSchedules partitions,
      Cadence cadence,
      JobEvents events,
      Map<PartitionSchedule, RerunRequest> requests) {
    this.host = host;
    this.partitions = partitions;
    this.cadence = cadence;
    this.events = events;
    this.requests = requests;
  }

  Map<PartitionSchedule, NextRun> calls() {
    Map<PartitionSchedule, NextRun> calls = new LinkedHashMap<>();
    requests.forEach((partition, request) -> calls.put(partition, NextRun.at(request.due())));
    return calls;
  }

  /** Completes on the loop, with whether all calls were made. */
  CompletableFuture<Boolean> over() {
    return over;
  }

  @Override
  public CompletableFuture<Boolean> onStart(PartitionSchedule partition, Instant due) {
    return CompletableFuture.completedFuture(partition).thenComposeAsync(this::start, host::post);
  }

  private CompletableFuture<Boolean> start(PartitionSchedule partition) {
    starts.put(partition, partitions.now());
    long revision = Objects.requireNonNull(requests.get(partition)).revision();
    return partitions.write(
        partition,
        partition.record().withFailures(partition.record().failures().withRerun(revision, true)));
  }

  @Override
  public void onEnd(PartitionSchedule partition, Instant due, Outcome outcome, boolean wasCalled) {
    host.post(() -> {
      LastRun run = new LastRun(due, starts.get(partition), partitions.now(), outcome, host.name());
      var _ =
          partitions.write(
              partition,
              wasCalled ? ended(partition.record(), run) : pendingAgain(partition.record()));
    });
  }

  private static JobRecord pendingAgain(JobRecord record) {
    return record.withFailures(record.failures().withRerun(record.failures().rerun() - 1, false));
  }

  private JobRecord ended(JobRecord before, LastRun run) {
    Failures failures = before.failures().after(run);
    JobRecord record = before.withFailures(failures.withRerun(failures.rerun(), false));
    if (run.outcome() != Outcome.SUCCEEDED) {
      return record;
    }
    LastRun last = record.last();
    if (last != null && last.due().toEpochMilli() == run.due().toEpochMilli()) {
      // The next owner counts a fixed delay from the times of the regular run.
      record =
          record.withLast(cadence.isFixedDelay() ? last.ended(last.end(), run.outcome()) : run);
    }
    return record.withSuccess(Objects.requireNonNull(run.end()));
  }

  @Override
  public void onOver(Map<PartitionSchedule, NextRun> calls, Set<PartitionSchedule> started) {
    Map<Instant, Integer> counts = new TreeMap<>();
    started.forEach(partition ->
        counts.merge(Objects.requireNonNull(calls.get(partition)).due(), 1, Integer::sum));
    counts.forEach(events::onRerun);
    host.post(() -> over.complete(started.size() == calls.size()));
  }
}
