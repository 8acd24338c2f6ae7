package io.replistore.raft.internal.common.context;

/** This member is not the leader, and the request was definitely not executed. */
public final class NotLeaderSignal extends Exception {
  private static final long serialVersionUID = 1L;

  public NotLeaderSignal() {
    super("not the leader", null, false, false);
  }
}
