package io.replistore.api.internal;

/** The values of {@link io.replistore.api.cluster.LocalHealth#state} on which decisions depend. */
public final class MemberStates {
  public static final String STOPPED = "STOPPED";
  public static final String REPAIRING = "REPAIRING";
  public static final String JOINING = "JOINING";
  public static final String CATCHING_UP = "CATCHING_UP";
  public static final String AWAITING_VOTE = "AWAITING_VOTE";
  public static final String REPLACING_VOTER = "REPLACING_VOTER";
  public static final String SERVING = "SERVING";
  public static final String FAILOVER = "FAILOVER";
  public static final String REJECTED = "REJECTED";
  public static final String DISCONNECTED = "DISCONNECTED";
  public static final String ELECTING = "ELECTING";
  public static final String AWAITING_VOTERS = "AWAITING_VOTERS";
  public static final String NO_QUORUM = "NO_QUORUM";

  private MemberStates() {}
}
