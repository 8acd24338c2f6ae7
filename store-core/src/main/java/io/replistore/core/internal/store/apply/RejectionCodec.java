package io.replistore.core.internal.store.apply;

import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.codec.RememberedOutcome;
import io.replistore.core.internal.store.codec.RememberedOutcome.Kind;

/** Encodes a rejection as a kind and two numbers, and rebuilds the exception from them. */
final class RejectionCodec {
  private RejectionCodec() {}

  static RememberedOutcome remember(
      RememberedOutcome.Id id, LogEntry entry, long revision, StoreException reason) {
    if (reason instanceof KeyNotFoundException) {
      return rejection(id, entry, revision, Kind.KEY_NOT_FOUND, 0, 0);
    }
    if (reason instanceof LeaseNotFoundException e) {
      return rejection(id, entry, revision, Kind.LEASE_NOT_FOUND, e.lease().value(), 0);
    }
    if (reason instanceof LeaseExistsException e) {
      return rejection(id, entry, revision, Kind.LEASE_EXISTS, e.lease().value(), 0);
    }
    if (reason instanceof CompactedException e) {
      long compacted = e.compactRevision().value();
      return rejection(id, entry, revision, Kind.COMPACTED, e.requested().value(), compacted);
    }
    if (reason instanceof FutureRevisionException e) {
      long current = e.current().value();
      return rejection(id, entry, revision, Kind.FUTURE_REVISION, e.requested().value(), current);
    }
    if (reason instanceof ResponseTooLargeException e) {
      long atLeast = e.atLeastBytes();
      return rejection(id, entry, revision, Kind.RESPONSE_TOO_LARGE, e.maximumBytes(), atLeast);
    }
    if (reason instanceof NoSpaceException e) {
      return rejection(id, entry, revision, Kind.NO_SPACE, e.usedBytes(), e.quotaBytes());
    }
    if (reason instanceof ConditionFailedException) {
      return rejection(id, entry, revision, Kind.CONDITION_FAILED, 0, 0);
    }
    return rejection(id, entry, revision, Kind.REJECTED, 0, 0);
  }

  private static RememberedOutcome rejection(
      RememberedOutcome.Id id, LogEntry entry, long revision, Kind kind, long first, long second) {
    return new RememberedOutcome(id, entry.index(), entry.term(), revision, kind, first, second);
  }

  /** Rebuilds the exception of a rejection with its original details. */
  static StoreException reason(RememberedOutcome then) {
    long first = then.first();
    long second = then.second();
    return switch (then.kind()) {
      case LEASE_NOT_FOUND -> new LeaseNotFoundException(LeaseId.of(first));
      case LEASE_EXISTS -> new LeaseExistsException(LeaseId.of(first));
      case COMPACTED -> new CompactedException(Revision.of(first), Revision.of(second));
      case FUTURE_REVISION -> new FutureRevisionException(Revision.of(first), Revision.of(second));
      case RESPONSE_TOO_LARGE -> new ResponseTooLargeException(first, second);
      case NO_SPACE -> new NoSpaceException(first, second);
      case CONDITION_FAILED -> new ConditionFailedException();
      case KEY_NOT_FOUND, REJECTED ->
          new UnavailableException("the write was rejected, but the reason is no longer known");
      case CHANGED, UNCHANGED -> throw new IllegalStateException("the outcome is not a rejection");
    };
  }
}
