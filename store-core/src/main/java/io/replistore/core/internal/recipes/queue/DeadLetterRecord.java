package io.replistore.core.internal.recipes.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.coordination.DeadLetter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a dead letter remembers, as text: {@code DELIVERIES MILLIS PREFIX}, a line feed, and the
 * error.
 *
 * @param prefix the sort prefix that the item had in its queue
 */
record DeadLetterRecord(DeadLetter letter, String prefix) {
  private static final Pattern FORMAT =
      Pattern.compile("(\\d{1,18}) (-?\\d{1,18}) (\\S*)\n(.*)", Pattern.DOTALL);

  static DeadLetterRecord of(long deliveries, long millis, String error, String prefix) {
    return new DeadLetterRecord(
        new DeadLetter(deliveries, Instant.ofEpochMilli(millis), truncated(error)), prefix);
  }

  /** The encoder stops before the first character that does not fit. */
  private static String truncated(String error) {
    ByteBuffer bytes = ByteBuffer.allocate(DeadLetter.ERROR_BYTES_MAX);
    UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(CharBuffer.wrap(error), bytes, true);
    return new String(bytes.array(), 0, bytes.position(), UTF_8);
  }

  /** Null if {@code text} is unreadable. */
  static @Nullable DeadLetterRecord parse(String text) {
    Matcher fields = FORMAT.matcher(text);
    return fields.matches()
        ? of(
            Long.parseLong(fields.group(1)),
            Long.parseLong(fields.group(2)),
            fields.group(4),
            fields.group(3))
        : null;
  }

  String text() {
    return letter.deliveries()
        + " "
        + letter.time().toEpochMilli()
        + " "
        + prefix
        + "\n"
        + letter.error();
  }
}
