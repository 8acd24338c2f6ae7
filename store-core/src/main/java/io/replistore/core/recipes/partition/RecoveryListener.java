package io.replistore.core.recipes.partition;

import io.replistore.api.coordination.PartitionListener;

/** A listener that also needs the end of a rejection, for the Spring starter's health indicator. */
public interface RecoveryListener extends PartitionListener {
  /**
   * The participant works again, even if it owns nothing. In order with {@link #onJoinRejected}.
   */
  void onRecovered();
}
