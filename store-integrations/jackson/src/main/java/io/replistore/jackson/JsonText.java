package io.replistore.jackson;

import io.replistore.api.Bytes;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Converts bytes to text losslessly: valid UTF-8 is kept as it is, and everything else becomes a
 * self-describing data URL (RFC 2397).
 */
final class JsonText {
  private static final String DATA_URL = "data:;base64,";

  private JsonText() {}

  static String of(Bytes bytes) {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(bytes.asReadOnlyBuffer()).toString();
      if (!text.startsWith(DATA_URL)) {
        return text;
      }
    } catch (CharacterCodingException e) {
      // Not valid UTF-8: fall through to the data URL.
    }
    return DATA_URL + Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  static Bytes toBytes(String text) {
    return text.startsWith(DATA_URL)
        ? Bytes.of(Base64.getDecoder().decode(text.substring(DATA_URL.length())))
        : Bytes.utf8(text);
  }
}
