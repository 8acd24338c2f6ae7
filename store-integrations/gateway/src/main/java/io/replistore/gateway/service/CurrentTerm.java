package io.replistore.gateway.service;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This member's Raft term, for watch responses. The store's status costs too much to read for each
 * event, so it is read when the leader differs, and at intervals because a leader can be reelected.
 */
public final class CurrentTerm implements Supplier<Term> {
  private static final long AGE_MAX_NANOS = Duration.ofMillis(50).toNanos();

  private final ReplicatedStore store;
  private volatile @Nullable Reading last;

  private record Reading(Optional<MemberId> leader, Term term, long nanos) {}

  public CurrentTerm(ReplicatedStore store) {
    this.store = store;
  }

  @Override
  public Term get() {
    Reading known = last;
    long now = System.nanoTime();
    try {
      if (known == null
          || now - known.nanos() > AGE_MAX_NANOS
          || !known.leader().equals(store.cluster().leader())) {
        StoreStatus status = store.status();
        known = new Reading(status.leader(), status.term(), now);
        last = known;
      }
    } catch (StoreException e) {
      // The store is closing, and ends its watchers itself.
    }
    return known == null ? new Term(0) : known.term();
  }
}
