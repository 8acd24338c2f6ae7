package io.replistore.raft.internal.common.wire;

/** Bytes that are not a valid message. That says nothing about this member's own data. */
public final class MalformedMessageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MalformedMessageException(String message) {
    super(message);
  }

  MalformedMessageException(String message, Throwable cause) {
    super(message, cause);
  }
}
