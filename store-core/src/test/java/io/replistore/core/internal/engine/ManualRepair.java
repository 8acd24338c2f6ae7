package io.replistore.core.internal.engine;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.engine.state.Availability;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.engine.state.StandaloneHost;
import io.replistore.core.internal.store.storage.OrderedStorage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Takes the state of a standalone store through the steps of a repair. */
record ManualRepair(LocalState state) {
  void suspend() {
    update(now -> now.awaitingRepair(new CorruptionException("damaged")));
    state.onSuspended();
  }

  void onOverdue() {
    update(Availability::overdue);
  }

  void restartOn(Supplier<OrderedStorage> storage) {
    state.restartOn(storage);
    update(Availability::catchingUp);
  }

  boolean resume() {
    return state.resume(revision -> update(now -> now.servingFrom(revision)));
  }

  private boolean update(UnaryOperator<Availability> change) {
    return ((StandaloneHost) state.host()).update(change);
  }
}
