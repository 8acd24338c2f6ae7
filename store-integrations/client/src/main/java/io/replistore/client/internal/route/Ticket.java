package io.replistore.client.internal.route;

import io.replistore.api.internal.ExtensionNames;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A gateway's confirmation that it deduplicates writes. {@code text} begins each write's ID. */
record Ticket(long history, String text) {
  private static final int HISTORY_DIGITS = 16;

  static @Nullable Ticket in(Map<String, String> replies) {
    String text = replies.get(ExtensionNames.TICKET);
    return text == null
            || text.length() < HISTORY_DIGITS
            || !text.chars().limit(HISTORY_DIGITS).allMatch(HexFormat::isHexDigit)
        ? null
        : new Ticket(HexFormat.fromHexDigitsToLong(text, 0, HISTORY_DIGITS), text);
  }
}
