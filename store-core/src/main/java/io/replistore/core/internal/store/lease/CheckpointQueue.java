package io.replistore.core.internal.store.lease;

import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.Remaining;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leases whose remaining TTL must be checkpointed in the replicated table. Only one checkpoint
 * is in flight at a time, so two for the same lease cannot be applied out of order. Not
 * thread-safe.
 */
final class CheckpointQueue {
  private final int entriesMax;
  private final ArrayDeque<Reset> resets = new ArrayDeque<>();
  private final ArrayDeque<LeaseEntry> due = new ArrayDeque<>();
  private boolean isInFlight;

  private record Reset(LeaseEntry entry, long sinceNanos) {}

  CheckpointQueue(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  /** Adds a lease whose stored TTL must be reset to the full TTL. Its renewals wait for that. */
  void addReset(LeaseEntry entry) {
    if (!entry.resetPending) {
      entry.resetPending = true;
      resets.add(new Reset(entry, entry.quietSinceNanos));
    }
  }

  /** Since when resets have been waiting to be proposed. */
  long waitingNanos() {
    return resets.isEmpty() ? TimerWheel.NEVER : resets.element().sinceNanos();
  }

  /** Adds a lease whose remaining time has to be recorded. */
  void addDue(LeaseEntry entry) {
    if (!entry.checkpointDue) {
      entry.checkpointDue = true;
      due.add(entry);
    }
  }

  /** The next checkpoint to propose, resets first; null if none is needed or one is in flight. */
  @Nullable Checkpoint next(long nowNanos) {
    if (isInFlight) {
      return null;
    }
    Checkpoint checkpoint = new Checkpoint();
    while (checkpoint.size() < entriesMax && !resets.isEmpty()) {
      checkpoint.addReset(resets.remove().entry());
    }
    while (checkpoint.size() < entriesMax && !due.isEmpty()) {
      checkpoint.addDue(due.remove(), nowNanos);
    }
    isInFlight = checkpoint.size() > 0;
    return isInFlight ? checkpoint : null;
  }

  /** The checkpoint in flight has finished, so the next one can be proposed. */
  void settle() {
    isInFlight = false;
  }

  /** The remaining TTLs of some leases. */
  static final class Checkpoint extends LeaseProposal {
    /** The leases that are reset to their full TTL. */
    final List<LeaseEntry> resets = new ArrayList<>();

    /** The leases that move to the replicated clock. */
    final List<LeaseEntry> scheduled = new ArrayList<>();

    private final List<Remaining> entries = new ArrayList<>();

    private int size() {
      return entries.size();
    }

    private void addReset(LeaseEntry entry) {
      if (!entry.ended) {
        resets.add(entry);
        entries.add(new Remaining(entry.lease, 0));
      }
    }

    private void addDue(LeaseEntry entry, long nowNanos) {
      // Skip leases that were renewed in the meantime, or that are being reset.
      boolean wanted = entry.checkpointDue && !entry.resetPending && !entry.ended;
      entry.checkpointDue = false;
      if (wanted && !entry.isOver(nowNanos)) {
        // Set this now and not when it is applied, because it may be applied without this member
        // learning of it.
        entry.shortened = true;
        entries.add(new Remaining(entry.lease, entry.remainingMillis(nowNanos)));
        scheduled.add(entry);
      }
    }

    @Override
    Command command() {
      return new Command.LeaseCheckpoint(entries);
    }
  }
}
