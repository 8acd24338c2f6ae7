package io.replistore.simulation;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.kv.CompactResult;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseRevoked;
import io.replistore.core.internal.common.value.Outcome;

/** Normalizes outcomes by removing what differs between members. */
final class NormalizedOutcomes {
  private static final MemberId ANY_MEMBER = MemberId.of("any");

  private NormalizedOutcomes() {}

  /** The member-independent response in {@code outcome}; null for a rejection. */
  static Result comparable(Outcome outcome) {
    return outcome instanceof Outcome.Done done ? comparable(done.result()) : null;
  }

  /** The rejection message of {@code outcome}; empty if it was not rejected. */
  static String rejection(Outcome outcome) {
    return outcome instanceof Outcome.Rejected rejected ? rejected.reason().toString() : "";
  }

  static Result comparable(Result result) {
    Header header = comparable(result.header());
    if (result instanceof OpResult operation) {
      return comparable(operation);
    } else if (result instanceof CompactResult) {
      return new CompactResult(header);
    } else if (result instanceof Lease lease) {
      return new Lease(header, lease.id(), lease.ttl());
    } else if (result instanceof LeaseRevoked revoked) {
      return new LeaseRevoked(header, revoked.id());
    } else if (result instanceof Outcome.Acknowledged) {
      return new Outcome.Acknowledged(header);
    }
    throw new IllegalArgumentException("unknown result: " + result);
  }

  private static OpResult comparable(OpResult result) {
    Header header = comparable(result.header());
    if (result instanceof PutResult put) {
      return new PutResult(header, put.previous());
    } else if (result instanceof DeleteResult delete) {
      return new DeleteResult(header, delete.deleted(), delete.previous());
    } else if (result instanceof RangeResult range) {
      return new RangeResult(header, range.keyValues(), range.more(), range.count());
    } else if (result instanceof TxnResult txn) {
      return new TxnResult(
          header,
          txn.succeeded(),
          txn.results().stream().map(NormalizedOutcomes::comparable).toList());
    }
    throw new IllegalArgumentException("unknown result: " + result);
  }

  private static Header comparable(Header header) {
    return new Header(ANY_MEMBER, header.revision(), new Term(0));
  }
}
