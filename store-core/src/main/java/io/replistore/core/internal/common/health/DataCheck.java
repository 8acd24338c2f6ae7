package io.replistore.core.internal.common.health;

import java.util.concurrent.CompletableFuture;

/** The comparison of this member's data with that of the other members. No method blocks. */
public interface DataCheck {
  /** For a store without other members. */
  DataCheck NONE =
      new DataCheck() {
        @Override
        public CompletableFuture<Void> compare() {
          return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean isDisputed() {
          return false;
        }
      };

  /**
   * Requests a comparison. Completes when its verdict has taken effect, or when there will be none
   * soon. Never fails.
   */
  CompletableFuture<Void> compare();

  /** Whether members differ, and no majority shows which data is correct. */
  boolean isDisputed();
}
