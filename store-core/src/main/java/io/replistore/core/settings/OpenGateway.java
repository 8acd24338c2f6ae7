package io.replistore.core.settings;

/**
 * The gateway of a {@code RaftService}. It is declared here because neither module depends on the
 * other.
 */
public interface OpenGateway extends AutoCloseable {
  /** The gateway's fields in the log line of the start. */
  String describe();

  /** Does nothing without a root password. Returns false if an outage requires another attempt. */
  boolean tryEnableAuthentication();

  @Override
  void close();
}
