package io.replistore.raft.internal.io.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Makes texts from other members short and safe to log. */
public final class Reasons {
  private static final int LENGTH_MAX = 200;

  private Reasons() {}

  public static byte[] encode(String reason) {
    return clean(reason).getBytes(UTF_8);
  }

  public static String decode(byte[] bytes) {
    return clean(new String(bytes, 0, Math.min(bytes.length, LENGTH_MAX * 2), UTF_8));
  }

  /** The text on one line, cut to a bounded length. */
  public static String clean(String text) {
    StringBuilder clean = new StringBuilder();
    text.codePoints()
        .limit(LENGTH_MAX)
        .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.FORMAT ? '?' : c)
        .forEach(clean::appendCodePoint);
    return clean.toString();
  }
}
