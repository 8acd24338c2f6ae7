package io.replistore.api.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The former {@link AutopilotStatus}, with the same components in the same order.
 *
 * @deprecated use {@link AutopilotStatus}
 */
@Deprecated(since = "0.4.0")
public record Arrangement(
    List<Member> members,
    OptionalInt votersWanted,
    int canLose,
    List<MemberId> waiting,
    Optional<MemberId> heldBy,
    Optional<Step> next,
    String reason,
    Steps steps) {

  /** Stores unmodifiable copies of the lists. */
  public Arrangement {
    members = List.copyOf(members);
    waiting = List.copyOf(waiting);
  }

  /** Converts {@code status}, for implementations of the deprecated methods. */
  public static Arrangement of(AutopilotStatus status) {
    AutopilotStatus.Steps steps = status.steps();
    return new Arrangement(
        status.members(),
        status.targetVoters(),
        status.failureTolerance(),
        status.waiting(),
        status.pausedBy(),
        status.next().map(step -> new Step(Action.of(step.action()), step.member())),
        status.reason(),
        new Steps(steps.done(), steps.failed(), steps.sinceLast()));
  }

  AutopilotStatus toStatus() {
    return new AutopilotStatus(
        members,
        votersWanted,
        canLose,
        waiting,
        heldBy,
        next.map(step -> new AutopilotStatus.Step(step.action().current, step.member())),
        reason,
        new AutopilotStatus.Steps(steps.done(), steps.failed(), steps.sinceLast()));
  }

  /** A kind of automatic membership change. */
  public enum Action {
    /** Adds an instance as a learner. */
    TAKE_IN(AutopilotStatus.Action.ADD_LEARNER),
    /** Promotes a learner to a voter. */
    PROMOTE(AutopilotStatus.Action.PROMOTE),
    /** Demotes a voter to a learner. */
    DEMOTE(AutopilotStatus.Action.DEMOTE),
    /** Removes a member, which may rejoin later. */
    FORGET(AutopilotStatus.Action.FORGET);

    private final AutopilotStatus.Action current;

    Action(AutopilotStatus.Action current) {
      this.current = current;
    }

    private static Action of(AutopilotStatus.Action action) {
      return Stream.of(values()).filter(former -> former.current == action).findAny().orElseThrow();
    }
  }

  /**
   * An automatic membership change.
   *
   * @param action the kind of change
   * @param member the member that it applies to
   */
  public record Step(Action action, MemberId member) {}

  /**
   * The steps of the current leader since it was elected.
   *
   * @param done the number of completed steps
   * @param failed the number of steps that it had to abandon, and will retry
   * @param sinceLast how long ago the last one ended; empty if there was none
   */
  public record Steps(long done, long failed, Optional<Duration> sinceLast) {
    /** No steps yet. */
    public static final Steps NONE = new Steps(0, 0, Optional.empty());
  }
}
