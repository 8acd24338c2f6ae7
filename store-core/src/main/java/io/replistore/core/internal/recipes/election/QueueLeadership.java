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
  private volatile boolean isDeparting;

  QueueLeadership(String name, Acquisition acquisition, Candidate candidate) {
    super(name, acquisition);
    this.candidate = candidate;
  }

  /**
   * Makes {@link #isHeld} false, although the guard holds until the release. Applications stop a
   * thread that polls it, and wait for that thread in {@code onRevoked}.
   */
  void depart() {
    isDeparting = true;
  }

  @Override
  public boolean isHeld() {
    return !isDeparting && super.isHeld();
  }

  @Override
  public void proclaim(Bytes value) {
    Op change = Op.put(acquisition().key(), value, o -> o.lease(acquisition().session().lease()));
    if (!super.isHeld()) {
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
    depart();
    candidate.resign(this);
  }

  boolean hasResigned() {
    return hasResigned;
  }
}
