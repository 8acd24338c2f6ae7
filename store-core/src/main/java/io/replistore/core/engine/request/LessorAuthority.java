package io.replistore.core.engine.request;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.StoreException;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.codec.LeaseCodec;
import io.replistore.core.engine.state.LocalState;
import io.replistore.core.lease.Lessor;
import io.replistore.core.mvcc.LeaseTable;
import io.replistore.core.mvcc.ReadView;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Serves lease requests from this member's {@link Lessor}. The caller must have confirmed that this
 * member is the one that tracks the deadlines.
 *
 * @param term supplies the term for response headers
 */
public record LessorAuthority(LocalState state, Lessor lessor, Supplier<Term> term)
    implements LeaseAuthority {

  @Override
  public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
    return lessor.renew(id).thenApply(ttlMillis -> renewed(id, ttlMillis));
  }

  /**
   * The end of a lease becomes readable just before the lessor is notified, but the lease table is
   * updated even earlier. The revision is read first, so the lease existed at that revision.
   */
  private Lease renewed(LeaseId id, long ttlMillis) {
    long revision = state.store().revision();
    if (!state.leases().contains(id)) {
      throw new LeaseNotFoundException(id);
    }
    return new Lease(header(revision), id, Duration.ofMillis(ttlMillis));
  }

  @Override
  public CompletableFuture<LeaseStatus> timeToLive(LeaseId id, Duration timeout) {
    try {
      return CompletableFuture.completedFuture(status(id));
    } catch (StoreException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private LeaseStatus status(LeaseId id) {
    try (ReadView view = state.store().read()) {
      LeaseCodec.Entry lease = LeaseTable.find(view, id);
      if (lease == null) {
        throw new LeaseNotFoundException(id);
      }
      long remaining = lessor.remainingMillis(id).orElse(lease.ttlMillis());
      return new LeaseStatus(
          header(view.revision()),
          id,
          Duration.ofMillis(lease.ttlMillis()),
          Duration.ofMillis(remaining),
          state.responses().give(meter -> LeaseTable.keys(view, id, meter)));
    }
  }

  private Header header(long revision) {
    return new Header(state.self(), Revision.of(revision), term.get());
  }
}
