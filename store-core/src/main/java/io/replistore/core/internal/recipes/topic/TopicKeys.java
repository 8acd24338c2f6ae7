package io.replistore.core.internal.recipes.topic;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.core.internal.recipes.runtime.RevisionStamps;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The key layout of a topic.
 *
 * @param directory the common prefix; its last byte is a slash
 */
public record TopicKeys(Bytes directory) {
  private static final String TRIMMED = "trimmed";
  private static final Pattern ANY_TRIMMED =
      Pattern.compile(RecipeKind.TOPIC.anyName() + "/" + TRIMMED + "\\z");

  KeyRange messages() {
    return KeyRange.prefix(directory.concat(Bytes.utf8("m/")));
  }

  /**
   * The key of a message. The keys of one revision sort by number.
   *
   * @param stamp from {@link RevisionStamps}
   * @param publisher a random publisher ID
   */
  Bytes message(String stamp, long publisher, long number) {
    HexFormat hex = HexFormat.of();
    return directory.concat(
        Bytes.utf8("m/" + stamp + hex.toHexDigits(publisher) + "-" + hex.toHexDigits(number)));
  }

  /** The revision after which {@code message} and those with higher keys were published. */
  Revision createdAfter(KeyValue message) {
    Bytes key = message.key();
    return RevisionStamps.createdAfter(
        message, key.slice(messages().start().length(), key.length()).utf8());
  }

  /** The key that holds the revision of the last removed message. */
  Bytes trimmed() {
    return directory.concat(Bytes.utf8(TRIMMED));
  }

  /** Whether {@code key} records how far a topic was trimmed, in any namespace. */
  public static boolean isTrimmed(String key) {
    return ANY_TRIMMED.matcher(key).find();
  }
}
