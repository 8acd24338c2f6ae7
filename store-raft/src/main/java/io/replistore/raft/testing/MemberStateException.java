package io.replistore.raft.testing;

/**
 * A test has requested something that a member cannot do in its current state, for example to stop
 * a member that is not running. Nothing has changed.
 */
public final class MemberStateException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private final String member;
  private final State actual;
  private final State required;

  /** The state of a member. */
  public enum State {
    /** The member is open and running normally. */
    RUNNING,
    /** The member is open but paused. */
    PAUSED,
    /** The member is not open. */
    DOWN
  }

  MemberStateException(String member, State actual, State required) {
    super("member " + member + " is " + actual + ", and must be " + required);
    this.member = member;
    this.actual = actual;
    this.required = required;
  }

  /** The name of the member. */
  public String member() {
    return member;
  }

  /** The actual state of the member. */
  public State actual() {
    return actual;
  }

  /** The state that the call requires. */
  public State required() {
    return required;
  }
}
