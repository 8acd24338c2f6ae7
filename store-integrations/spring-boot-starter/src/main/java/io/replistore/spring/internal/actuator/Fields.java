package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.internal.MessageText;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A JSON object of plain values, so that it looks the same with any mapper. */
final class Fields {
  private final Map<String, Object> fields = new LinkedHashMap<>();

  /** Omits an empty {@link Optional}. */
  Fields put(String name, Object value) {
    switch (value) {
      case Optional<?> optional -> optional.ifPresent(present -> put(name, present));
      case Revision revision -> fields.put(name, revision.value());
      case Bytes bytes -> fields.put(name, text(bytes));
      case Instant instant -> fields.put(name, instant.toString());
      case null, default -> fields.put(name, value);
    }
    return this;
  }

  /** Adds the age as text for people, and in seconds for scripts. */
  Fields age(String name, Duration age) {
    return put(name, MessageText.age(age)).put(name + "Seconds", age.toSeconds());
  }

  Fields since(Duration age) {
    return put("since", Instant.now().minus(age).truncatedTo(ChronoUnit.SECONDS));
  }

  Map<String, Object> toMap() {
    return fields;
  }

  static String text(Enum<?> kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Hexadecimal, unless it is UTF-8. */
  static String text(Bytes bytes) {
    return text(bytes, true);
  }

  /** A value that is not whole may end within a character. */
  static String text(Bytes bytes, boolean isWhole) {
    CharBuffer text = CharBuffer.allocate(bytes.length());
    return StandardCharsets.UTF_8
            .newDecoder()
            .decode(bytes.asReadOnlyBuffer(), text, isWhole)
            .isError()
        ? "0x" + HexFormat.of().formatHex(bytes.toByteArray())
        : text.flip().toString();
  }
}
