package io.replistore.core.internal.recipes.queue;

/**
 * What this process knows about one of its claims.
 *
 * @param removal the kind of request that has removed the item, or may have without a response
 */
record ClaimState(Phase phase, Removal removal) {
  static final ClaimState NEW = new ClaimState(Phase.HELD, Removal.NONE);

  enum Phase {
    HELD,
    /** Still held, but a worker has seen its handler return. Nothing releases the item. */
    FINISHED,
    RELEASED,
    COMPLETED,
    LOST,
    /** Completed or lost; only the history can tell. */
    GONE
  }

  enum Removal {
    NONE,
    COMPLETION,
    REDRIVE
  }

  enum Change {
    FINISH,
    RELEASE,
    /** A completion has no response yet, or will never get one. */
    COMPLETION_IN_DOUBT,
    REDRIVE_IN_DOUBT,
    /** A response or the history has confirmed the completion. */
    COMPLETED,
    REDRIVEN,
    /** The item was deleted together with the claim, which a move to the dead letters does too. */
    SEEN_COMPLETED,
    /** The claim's key was deleted unobserved. */
    GONE,
    /** The claim's key was deleted without the item, or its session has ended. */
    LOST,
    /** The history shows that no request of this claim has removed the item, and none still can. */
    NOT_REMOVED
  }

  ClaimState after(Change change) {
    return switch (change) {
      case FINISH -> to(Phase.FINISHED, phase == Phase.HELD);
      case RELEASE -> to(Phase.RELEASED, phase == Phase.HELD);
      case COMPLETION_IN_DOUBT ->
          removal == Removal.NONE ? new ClaimState(phase, Removal.COMPLETION) : this;
      case REDRIVE_IN_DOUBT -> new ClaimState(phase, Removal.REDRIVE);
      case COMPLETED -> new ClaimState(Phase.COMPLETED, removal);
      case REDRIVEN -> new ClaimState(Phase.COMPLETED, Removal.REDRIVE);
      case SEEN_COMPLETED -> to(Phase.COMPLETED, isHeld());
      case GONE -> to(Phase.GONE, isHeld());
      case LOST -> to(Phase.LOST, isHeld() || phase == Phase.GONE);
      case NOT_REMOVED -> new ClaimState(after(Change.LOST).phase, Removal.NONE);
    };
  }

  private ClaimState to(Phase next, boolean isPossible) {
    return isPossible ? new ClaimState(next, removal) : this;
  }

  boolean isHeld() {
    return phase == Phase.HELD || phase == Phase.FINISHED;
  }

  boolean isInDoubt() {
    return removal != Removal.NONE || phase == Phase.GONE;
  }
}
