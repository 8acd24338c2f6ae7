package io.replistore.core.internal.recipes.job.ownership;

import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.StoreException;

/** Notifies the application of the changes in its elections. Calls may block. */
public interface ElectionEvents {
  ElectionEvents NONE = new ElectionEvents() {};

  default void onGranted(String election, Leadership leadership) {}

  /** At a graceful stop, the next leader starts only when this call has returned. */
  default void onRevoked(String election, LossReason reason) {}

  default void onJoinRejected(String election, StoreException cause) {}
}
