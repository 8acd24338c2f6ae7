package io.replistore.core.internal.recipes.election;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.lock.Acquisition;
import io.replistore.core.internal.recipes.lock.LockHandle;

/** The leadership held by the oldest candidate in the queue. */
final class QueueLeadership extends LockHandle implements Leadership {
  private final Candidate candidate;
  private volatile boolean hasResigned;

  QueueLeadership(String name, Acquisition acquisition, Candidate candidate) {
    super(name, acquisition);
    this.candidate = candidate;
  }

  @Override
  public void proclaim(Bytes value) {
    Op change = Op.put(acquisition().key(), value, o -> o.lease(acquisition().session().lease()));
    if (!isHeld()) {
      throw lost(reason());
    }
    try {
      if (!acquisition().session().store().txn().when(guard()).then(change).commit().succeeded()) {
        throw lost(LossReason.DELETED);
      }
    } catch (LeaseNotFoundException e) {
      throw lost(LossReason.EXPIRED);
    }
  }

  private HoldLostException lost(LossReason reason) {
    return new HoldLostException(
        reason,
        "the leadership of election " + MessageText.quoted(name()) + " with token " + token(),
        "stop the leader's work until this candidate is elected again");
  }

  private LossReason reason() {
    LossReason own = acquisition().loss().reason();
    LossReason ofSession = acquisition().session().sessionLease().loss().reason();
    LossReason lost = own == null ? ofSession : own;
    return lost == null ? LossReason.CLOSED : lost;
  }

  @Override
  public void resign() {
    hasResigned = true;
    candidate.resign(this);
  }

  /** It may still be held, for a hand-over. */
  boolean hasResigned() {
    return hasResigned;
  }
}
