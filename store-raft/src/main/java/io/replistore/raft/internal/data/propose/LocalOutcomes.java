package io.replistore.raft.internal.data.propose;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.internal.common.context.AwaitedWrites;
import io.replistore.raft.internal.data.propose.ForwardQueue.Forwarded;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the outcomes of one forwarded message from this member's own apply. Whichever comes
 * first reports all of them: the apply of the last command, or the leader's response. The response
 * also does if too many writes have ended early already ({@link EarlyEnds}).
 */
final class LocalOutcomes {
  private final AwaitedWrites awaited;
  private final EarlyEnds earlyEnds;
  private final List<Forwarded> batch;
  private final Consumer<List<Outcome>> onAllApplied;
  private final List<Slot> slots = new ArrayList<>();
  private final AtomicBoolean isReported = new AtomicBoolean();

  /** Apply thread only. */
  private int appliedCount;

  private final class Slot implements AwaitedWrites.Waiter {
    private final Forwarded command;

    /** Apply thread only. */
    private @Nullable Outcome outcome;

    Slot(Forwarded command) {
      this.command = command;
    }

    @Override
    public MemberId leader() {
      return command.leader();
    }

    @Override
    public void onApplied(Outcome applied) {
      // Any other outcome belongs to one copy of the command, which may be an earlier attempt.
      boolean isFinal =
          switch (applied) {
            case Outcome.Done _, Outcome.Rejected _ -> true;
            case Outcome.ResponseLost _, Outcome.Forgotten _ -> false;
          };
      if (isFinal && outcome == null) {
        outcome = applied;
        if (++appliedCount == slots.size()) {
          endEarly();
        }
      }
    }
  }

  private LocalOutcomes(
      AwaitedWrites awaited,
      EarlyEnds earlyEnds,
      List<Forwarded> batch,
      Consumer<List<Outcome>> onAllApplied) {
    this.awaited = awaited;
    this.earlyEnds = earlyEnds;
    this.batch = batch;
    this.onAllApplied = onAllApplied;
  }

  /**
   * Waits for this member to apply {@code batch}, unless one of its commands needs the response.
   *
   * @param onAllApplied gets the outcomes in the order of the batch, on the apply thread
   */
  static LocalOutcomes await(
      AwaitedWrites awaited,
      EarlyEnds earlyEnds,
      List<Forwarded> batch,
      Consumer<List<Outcome>> onAllApplied) {
    LocalOutcomes outcomes = new LocalOutcomes(awaited, earlyEnds, batch, onAllApplied);
    if (batch.stream().allMatch(Forwarded::mayEndEarly)) {
      // The list must be complete before the apply thread can find a slot.
      batch.forEach(command -> outcomes.slots.add(outcomes.new Slot(command)));
      outcomes.slots.forEach(slot -> awaited.add(slot.command.id(), slot));
    }
    return outcomes;
  }

  /**
   * The leader has responded, or the call has failed. Called once.
   *
   * @return whether the caller must report the outcomes
   */
  boolean onCallEnded() {
    boolean isFirst = claimReport();
    if (!isFirst) {
      earlyEnds.remove(batch);
    }
    return isFirst;
  }

  private void endEarly() {
    if (!earlyEnds.tryAdd(batch)) {
      return;
    }
    if (claimReport()) {
      onAllApplied.accept(
          slots.stream().map(slot -> Objects.requireNonNull(slot.outcome)).toList());
    } else {
      earlyEnds.remove(batch);
    }
  }

  /** Stops waiting, and returns true to the first caller only. */
  private boolean claimReport() {
    boolean isFirst = isReported.compareAndSet(false, true);
    if (isFirst) {
      slots.forEach(slot -> awaited.remove(slot.command.id(), slot));
    }
    return isFirst;
  }
}
