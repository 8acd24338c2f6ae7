package io.replistore.server;

/** An invalid invocation; the message explains how to fix it. */
final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UsageException(String message) {
    super(message);
  }
}
