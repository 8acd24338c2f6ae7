package io.replistore.raft.internal.io.transport;

/** What a failed attempt to connect reveals about the other member. */
public enum ConnectFailure {
  /** It is not running: nothing listens at its address, or its host name does not resolve. */
  NOT_RUNNING,
  /** Another member listens at the address, as happens while discovery tries all addresses. */
  OTHER_MEMBER,
  /** It is running, but one side rejects the other's certificate or cluster name. */
  REJECTED,
  /**
   * The connection was accepted and then closed without a response. A proxy does that if the member
   * behind it is not running, but also if it cannot reach that member.
   */
  CLOSED,
  /** Nothing, as after a timeout: it may be down, or running behind a partition. */
  INCONCLUSIVE
}
