package io.replistore.gateway.translate;

import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The values that etcd's fixed error texts omit, as {@code KIND ACTUAL MAXIMUM TEXT}. */
public final class LimitReply {

  private LimitReply() {}

  /** Empty unless the store has rejected a request at one of its limits. */
  public static Optional<String> of(Throwable failure) {
    Throwable cause = ErrorMapping.unwrapped(failure);
    if (cause instanceof NoSpaceException e) {
      return reply("space", e.usedBytes(), e.quotaBytes(), String.valueOf(e.getMessage()));
    }
    if (cause instanceof LimitExceededException e) {
      return reply("request", e.actual(), e.maximum(), e.limit());
    }
    if (cause instanceof ResponseTooLargeException e) {
      return reply("response", e.atLeastBytes(), e.maximumBytes(), "-");
    }
    if (cause instanceof OverloadedException e) {
      return reply("load", e.maximum(), e.maximum(), e.limit());
    }
    return cause instanceof InvalidDurationException e
        ? reply("duration", e.actual(), e.maximum(), e.name())
        : Optional.empty();
  }

  private static Optional<String> reply(String kind, Object actual, Object maximum, String text) {
    return Optional.of(
        kind
            + " "
            + actual
            + " "
            + maximum
            + " "
            + URLEncoder.encode(text, StandardCharsets.UTF_8));
  }
}
