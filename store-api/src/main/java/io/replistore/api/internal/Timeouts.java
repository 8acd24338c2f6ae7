package io.replistore.api.internal;

import java.time.Duration;

/**
 * Shared by all kinds of stores. Only for Replistore's own modules: it may change in any release.
 */
public final class Timeouts {
  /** The timeout of a request if neither it nor its store sets one. */
  public static final Duration REQUEST_DEFAULT = Duration.ofSeconds(5);

  private Timeouts() {}
}
