package io.replistore.history;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import java.time.Duration;
import java.util.Optional;

/** A client request other than a watch. */
public sealed interface Request {
  /** A put, a read, a delete or a transaction. */
  record Kv(Op op) implements Request {
    /** The historical revision that is read; empty for the newest revision, and for writes. */
    Optional<Revision> past() {
      return op instanceof Op.Range range ? range.options().read().atRevision() : Optional.empty();
    }

    boolean isRange() {
      return op instanceof Op.Range;
    }

    boolean isTxn() {
      return op instanceof Op.Nested;
    }

    boolean isSerializable() {
      return op instanceof Op.Range range
          && range.options().read().consistency() == ReadConsistency.SERIALIZABLE;
    }

    TxnRequest txn() {
      return ((Op.Nested) op).request();
    }
  }

  /** A historical range that is read page by page; the response contains all pages. */
  record Stream(Op.Range range) implements Request {}

  record Compact(Revision revision, boolean physically) implements Request {}

  record Grant(Duration ttl) implements Request {}

  record KeepAlive(LeaseId lease) implements Request {}

  record TimeToLive(LeaseId lease) implements Request {}

  record Revoke(LeaseId lease) implements Request {}

  /** The key that the request writes, if it is a put. */
  default Optional<Bytes> putKey() {
    return this instanceof Kv kv && kv.op() instanceof Op.Put put
        ? Optional.of(put.key())
        : Optional.empty();
  }
}
