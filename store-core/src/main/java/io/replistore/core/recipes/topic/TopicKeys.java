package io.replistore.core.recipes.topic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.HexFormat;

/**
 * The key layout of a topic.
 *
 * @param directory the common prefix; its last byte is a slash
 */
record TopicKeys(Bytes directory) {
  KeyRange messages() {
    return KeyRange.prefix(directory.concat(Bytes.utf8("m/")));
  }

  /**
   * The key of a message. One publisher's keys sort by number.
   *
   * @param publisher a random publisher ID
   */
  Bytes message(long publisher, long number) {
    HexFormat hex = HexFormat.of();
    return directory.concat(
        Bytes.utf8("m/" + hex.toHexDigits(publisher) + "-" + hex.toHexDigits(number)));
  }

  /** The key that holds the revision of the last removed message. */
  Bytes trimmed() {
    return directory.concat(Bytes.utf8("trimmed"));
  }
}
