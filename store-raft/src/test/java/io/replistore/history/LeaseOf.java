package io.replistore.history;

import io.replistore.api.kv.Op;
import io.replistore.api.lease.LeaseId;

/** The lease that a request refers to. */
final class LeaseOf {
  private LeaseOf() {}

  /** {@link LeaseId#NONE} if there is none, or more than one. */
  static LeaseId request(Request request) {
    if (request instanceof Request.KeepAlive keepAlive) {
      return keepAlive.lease();
    }
    if (request instanceof Request.TimeToLive timeToLive) {
      return timeToLive.lease();
    }
    if (request instanceof Request.Revoke revoke) {
      return revoke.lease();
    }
    return request instanceof Request.Kv kv && kv.op() instanceof Op.Put put
        ? put.options().lease()
        : LeaseId.NONE;
  }
}
