package io.replistore.server;

import io.replistore.api.internal.KeyText;
import java.util.stream.Stream;

/** An invalid invocation; the message explains how to fix it. */
final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String[] flags;

  /** {@code flags} are those at fault, without dashes, the most likely one first. */
  UsageException(String message, String... flags) {
    super(KeyText.hide(message));
    this.flags = flags;
  }

  Stream<String> flags() {
    return Stream.of(flags);
  }
}
