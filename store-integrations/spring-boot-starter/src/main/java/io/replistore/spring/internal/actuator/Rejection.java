package io.replistore.spring.internal.actuator;

/** A request that changed nothing, with its HTTP status. */
final class Rejection extends RuntimeException {
  static final int BAD_REQUEST = 400;
  static final int FORBIDDEN = 403;
  static final int NOT_FOUND = 404;
  static final int CONFLICT = 409;
  static final int UNSUPPORTED_MEDIA_TYPE = 415;

  private static final long serialVersionUID = 1L;

  final int status;
  final String reason;

  Rejection(int status, String reason) {
    super(reason);
    this.status = status;
    this.reason = reason;
  }
}
