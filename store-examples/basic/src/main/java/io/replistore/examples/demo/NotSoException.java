package io.replistore.examples.demo;

import org.jspecify.annotations.Nullable;

/** A check of the demo failed. */
final class NotSoException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NotSoException(String message) {
    super(message);
  }

  /** Throws unless {@code claim} holds. */
  static void unless(boolean claim, String otherwise) {
    if (!claim) {
      throw new NotSoException(otherwise);
    }
  }

  /** Returns {@code value}, or throws if it is null. */
  static <T> T present(@Nullable T value, String otherwise) {
    if (value == null) {
      throw new NotSoException(otherwise);
    }
    return value;
  }
}
