package io.replistore.simulation;

import io.replistore.api.Result;
import io.replistore.api.lease.LeaseId;
import io.replistore.conformance.ModelStore;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.LeaseCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The lease table and the replicated clock of {@link Truth}. */
final class ModelLeases {
  private final ModelStore model;
  private final TreeMap<LeaseId, LeaseCodec.Entry> leases = new TreeMap<>();

  /** The latest time that a command has used. */
  private OptionalLong clockNanos = OptionalLong.empty();

  ModelLeases(ModelStore model) {
    this.model = model;
  }

  Result execute(Slot slot) {
    Command command = slot.command();
    if (command instanceof Command.LeaseGrant grant) {
      return grant(slot, grant);
    } else if (command instanceof Command.LeaseRevoke revoke) {
      return end(revoke.id());
    } else if (command instanceof Command.LeaseExpire expire) {
      expire.leases().stream().filter(this::exists).forEach(lease -> end(lease.id()));
    } else if (command instanceof Command.LeaseCheckpoint checkpoint) {
      checkpoint.entries().forEach(remaining -> checkpoint(slot, remaining));
    } else if (command instanceof Command.LeaseRenew renew) {
      renew.ids().forEach(id -> renew(slot, id, renew));
    } else if (command instanceof Command.LeaseTick tick) {
      due(Math.min(advanceClock(slot), tick.dueNanos()), tick.leasesMax()).forEach(this::end);
    } else {
      throw new IllegalArgumentException("unknown command: " + command);
    }
    return new Outcome.Acknowledged(model.leases().header());
  }

  private Result grant(Slot slot, Command.LeaseGrant grant) {
    Result result = model.grant(grant.id(), Duration.ofMillis(grant.ttlMillis()));
    leases.put(grant.id(), new LeaseCodec.Entry(grant.ttlMillis(), 0, slot.index()));
    if (hasClock(slot) && !grant.isOfSession()) {
      schedule(slot, grant.id(), grant.ttlMillis());
    }
    return result;
  }

  private Result end(LeaseId id) {
    leases.remove(id);
    return model.revoke(id);
  }

  private void checkpoint(Slot slot, Command.Remaining remaining) {
    if (!exists(remaining.lease())) {
      return;
    }
    if (remaining.remainingMillis() > 0 && hasClock(slot)) {
      schedule(slot, remaining.lease().id(), remaining.remainingMillis());
    } else {
      update(remaining.lease().id(), remaining.remainingMillis(), 0);
    }
  }

  private void renew(Slot slot, LeaseId id, Command.LeaseRenew renew) {
    LeaseCodec.Entry lease = leases.get(id);
    if (lease == null || !lease.isScheduled()) {
      return;
    }
    if (lease.deadlineNanos() <= Math.min(advanceClock(slot), renew.dueNanos())) {
      end(id);
    } else if (renew.mayTrack()) {
      update(id, 0, 0);
    } else {
      schedule(slot, id, lease.ttlMillis());
    }
  }

  private List<LeaseId> due(long nowNanos, int countMax) {
    return leases.entrySet().stream()
        .filter(
            lease -> lease.getValue().isScheduled() && lease.getValue().deadlineNanos() <= nowNanos)
        .sorted(
            Map.Entry.comparingByValue(
                Comparator.comparingLong(LeaseCodec.Entry::deadlineNanos)
                    .thenComparingLong(LeaseCodec.Entry::grantedIndex)))
        .limit(countMax)
        .map(Map.Entry::getKey)
        .toList();
  }

  private void schedule(Slot slot, LeaseId id, long millis) {
    update(id, 0, advanceClock(slot) + TimeUnit.MILLISECONDS.toNanos(millis));
  }

  private void update(LeaseId id, long remainingMillis, long deadlineNanos) {
    LeaseCodec.Entry old = leases.get(id);
    leases.put(
        id,
        new LeaseCodec.Entry(
            old.ttlMillis(), remainingMillis, old.grantedIndex(), false, deadlineNanos));
  }

  private boolean hasClock(Slot slot) {
    return clockNanos.isPresent() || slot.timeNanos().isPresent();
  }

  private long advanceClock(Slot slot) {
    clockNanos = OptionalLong.of(Math.max(clockNanos(), slot.timeNanos().orElse(0)));
    return clockNanos();
  }

  long clockNanos() {
    return clockNanos.orElse(0);
  }

  boolean exists(GrantedLease lease) {
    LeaseCodec.Entry entry = leases.get(lease.id());
    return entry != null && entry.grantedIndex() == lease.grantedIndex();
  }

  /** A copy of all leases. */
  Map<LeaseId, LeaseCodec.Entry> table() {
    return new TreeMap<>(leases);
  }
}
