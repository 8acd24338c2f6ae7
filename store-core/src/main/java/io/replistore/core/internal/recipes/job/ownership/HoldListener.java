package io.replistore.core.internal.recipes.job.ownership;

import java.util.concurrent.CompletableFuture;

/** A scheduled job, as its {@link Ownership} sees it. No method may block. */
public interface HoldListener {
  /** {@link Ownership#holds} or the other owners may have changed. */
  void onChange();

  /** A hold was lost, or admits no further run. */
  void onHoldEnded();

  /** The last run under {@code hold} has returned. It is released when the result completes. */
  CompletableFuture<?> beforeRelease(Hold hold);

  /** Whether the job keeps failing, and another instance should try it. Called on the loop. */
  boolean wantsAnotherOwner();

  /**
   * This instance will leave, so that another one can try. Called on the loop, in the same step as
   * {@link #wantsAnotherOwner}.
   */
  void onSteppedBack();
}
