package io.replistore.core.internal.engine.state;

import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.ThreadFailures;
import java.util.function.UnaryOperator;

/** The host of a store without other members, which any failure stops. */
public class StandaloneHost implements Host {
  private final ThreadFailures threads = ThreadFailures.current();
  private volatile Availability availability = Availability.INITIAL;

  @Override
  public Availability availability() {
    return availability.orStoppedBy(threads);
  }

  /** Returns false, and changes nothing, if the store has stopped. */
  public synchronized boolean update(UnaryOperator<Availability> change) {
    if (availability.mode() == Availability.Mode.STOPPED) {
      return false;
    }
    availability = change.apply(availability);
    return true;
  }

  @Override
  public void onFailure(LocalState state, StoreException cause) {
    if (update(now -> now.stopped(cause))) {
      state.onStopped();
    }
  }

  @Override
  public void onClosed() {
    update(now -> now.stopped(new StoreClosedException()));
  }
}
