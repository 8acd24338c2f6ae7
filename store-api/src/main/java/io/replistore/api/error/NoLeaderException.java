package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * No leader is known, or a client cannot use any of its endpoints. Meanwhile, writes and
 * linearizable reads are unavailable.
 */
public final class NoLeaderException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  /** Reports that no leader is known. */
  public NoLeaderException() {
    super("no leader is known");
  }

  /** Reports that no leader is known, and why. */
  public NoLeaderException(String reason) {
    super("no leader is known: " + reason);
  }

  /** Reports that no leader is known, because of a failure such as that of a connection. */
  public NoLeaderException(String reason, @Nullable Throwable cause) {
    this("no leader is known: ", reason, cause);
  }

  private NoLeaderException(String summary, String reason, @Nullable Throwable cause) {
    super(summary + reason, cause);
  }

  /** Reports that a client cannot use any endpoint, although the cluster may have a leader. */
  public static NoLeaderException notConnected(String reason, @Nullable Throwable cause) {
    return new NoLeaderException("cannot connect to the cluster: ", reason, cause);
  }
}
