package io.replistore.api.internal;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidArgumentException;

/**
 * The rule for the text prefix of a namespace, a key space or a configuration: it must not end in
 * the middle of a name, because "/tenants/1" also matches the keys of tenant 10.
 */
public final class TextPrefix {
  private TextPrefix() {}

  /** Encodes {@code prefix}, or rejects it if it ends in a letter or a digit. */
  public static Bytes checked(String prefix) {
    if (endsInName(prefix)) {
      // The slash comes second, because it moves every key of an existing application.
      throw new InvalidArgumentException(
          "prefix",
          prefix,
          "ends in a letter or a digit, so it also matches longer names. To keep the data and the locks that are stored under it, pass Bytes.utf8(%s). In a new application, append a slash: %s. The rejected prefix"
              .formatted(MessageText.quoted(prefix), MessageText.quoted(prefix + "/")));
    }
    return Bytes.utf8(prefix);
  }

  /** Appends a slash to a prefix that {@link #checked} would reject. */
  public static String completed(String prefix) {
    return endsInName(prefix) ? prefix + "/" : prefix;
  }

  private static boolean endsInName(String prefix) {
    if (prefix.isEmpty()) {
      return false;
    }
    int last = prefix.codePointBefore(prefix.length());
    int type = Character.getType(last);
    // An accent, or a vowel in scripts such as Devanagari, is a mark that follows its letter.
    return Character.isLetterOrDigit(last)
        || type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK;
  }
}
