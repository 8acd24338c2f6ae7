package io.replistore.api.internal;

/**
 * The gateway of a {@code RaftService}. It is declared here because neither module depends on the
 * other. Only for Replistore's own modules: it may change in any release.
 */
public interface OpenGateway extends AutoCloseable {
  /** The gateway's fields in the log line of the start. */
  String describe();

  /** Does nothing without a root password. Returns false if an outage requires another attempt. */
  boolean tryEnableAuthentication();

  @Override
  void close();
}
