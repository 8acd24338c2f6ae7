package io.replistore.raft.internal.io.jraft;

import io.replistore.api.error.CorruptionException;

/**
 * Marks a failure as a conflict between this member's history and the cluster's. The files are
 * intact, so nothing but a record of it keeps a restart from serving them again.
 */
public final class Divergence extends Exception {
  private static final long serialVersionUID = 1L;

  private Divergence() {
    super("the member's history differs from the cluster's", null, false, false);
  }

  /** The failure that stops a member, given the {@code evidence}. */
  public static CorruptionException failure(String evidence) {
    String finding =
        "this member's history differs from the cluster's: "
            + evidence
            + ". The voters were probably rolled back to disk snapshots. Keep the data directory,"
            + " because it may hold the only copy of acknowledged writes";
    return new CorruptionException(finding, new Divergence())
        .withRemedy("move it away and open the member with an empty one to rejoin the cluster");
  }

  public static boolean isCauseOf(Throwable failure) {
    return failure.getCause() instanceof Divergence;
  }
}
