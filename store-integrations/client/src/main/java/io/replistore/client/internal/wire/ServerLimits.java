package io.replistore.client.internal.wire;

import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ExtensionNames;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Restores a member's exception from a gateway's reply {@code KIND ACTUAL MAXIMUM TEXT}. */
public final class ServerLimits {
  private ServerLimits() {}

  /** Null unless the replies name a limit, which also proves that this attempt was not applied. */
  public static @Nullable StoreException rejection(Map<String, String> replies) {
    String[] parts = replies.getOrDefault(ExtensionNames.LIMIT, "").split(" ", -1);
    try {
      return parts.length < 4
          ? null
          : rejection(
              parts[0], parts[1], parts[2], URLDecoder.decode(parts[3], StandardCharsets.UTF_8));
    } catch (IllegalArgumentException | DateTimeParseException e) {
      return null; // The status alone is still a valid error.
    }
  }

  private static @Nullable StoreException rejection(
      String kind, String actual, String maximum, String text) {
    return switch (kind) {
      case "space" -> new NoSpaceException(text, Long.parseLong(actual), Long.parseLong(maximum));
      case "request" ->
          new LimitExceededException(text, Long.parseLong(actual), Long.parseLong(maximum));
      case "response" ->
          new ResponseTooLargeException(Long.parseLong(maximum), Long.parseLong(actual));
      case "load" -> new OverloadedException(text, Long.parseLong(maximum));
      case "duration" ->
          new InvalidDurationException(text, Duration.parse(actual), Duration.parse(maximum));
      default -> null;
    };
  }
}
