package io.replistore.core.internal.recipes.session;

import io.replistore.api.coordination.PartitionListener;

/** A listener that also needs the end of a rejection, for the health of partitioned jobs. */
public interface RecoveryListener extends PartitionListener {
  /**
   * The participant works again, even if it owns nothing. In order with {@link #onJoinRejected}.
   */
  void onRecovered();
}
