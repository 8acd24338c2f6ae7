package io.replistore.simulation;

import io.replistore.api.watch.WatchListener;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.time.Ticker;
import io.replistore.simulation.ChangeList.Change;
import java.util.List;

/**
 * Hooks for injecting a bug into a member, to check that the simulation detects it. The defaults do
 * nothing. One instance lasts across all crashes of the member.
 */
class Sabotage {
  /** The changes that are written instead of {@code changes}. */
  List<Change> onCommit(List<Change> changes) {
    return changes;
  }

  /** What is read instead of {@code snapshot}. */
  StorageSnapshot onRead(StorageSnapshot snapshot) {
    return snapshot;
  }

  /** Whether a flush is performed. */
  boolean isFlushed() {
    return true;
  }

  /** The content of {@code storage} was replaced by a snapshot; {@code before} is the old one. */
  void onRestored(OrderedStorage storage, List<Change> before) {}

  /** Replaces the {@code machine} of a member that has just started. */
  StateMachine onStart(StateMachine machine) {
    return machine;
  }

  /** Replaces the lessor's {@code ticker}. */
  Ticker leaseTicker(Ticker ticker) {
    return ticker;
  }

  /** Replaces the lease {@code listener}. */
  LeaseListener leaseListener(LeaseListener listener) {
    return listener;
  }

  /** What the hub calls instead of {@code listener}. */
  WatchListener watchListener(WatchListener listener) {
    return listener;
  }

  /** Whether proposals from a deposed leader are rejected. */
  boolean isBoundToTerm() {
    return true;
  }
}
