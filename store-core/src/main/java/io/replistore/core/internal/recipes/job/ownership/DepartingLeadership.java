package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.kv.Compare;

/**
 * A leadership that reports its end when the hand-over begins, although its guard holds until the
 * release. Applications stop a thread that polls {@link #isHeld}, and wait for it in the listener.
 */
final class DepartingLeadership implements Leadership {
  private final Leadership won;
  private volatile boolean isDeparting;

  DepartingLeadership(Leadership won) {
    this.won = won;
  }

  void depart() {
    isDeparting = true;
  }

  @Override
  public boolean isHeld() {
    return !isDeparting && won.isHeld();
  }

  @Override
  public void resign() {
    depart();
    won.resign();
  }

  @Override
  public String name() {
    return won.name();
  }

  @Override
  public void proclaim(Bytes value) {
    won.proclaim(value);
  }

  @Override
  public FencingToken token() {
    return won.token();
  }

  @Override
  public Compare guard() {
    return won.guard();
  }

  @Override
  public Subscription onLost(LossListener listener) {
    return won.onLost(listener);
  }

  @Override
  public String toString() {
    return won.toString();
  }
}
