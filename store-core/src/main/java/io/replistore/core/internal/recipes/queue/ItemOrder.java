package io.replistore.core.internal.recipes.queue;

import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** The primary sort key of a queue's items. Ties are ordered by create revision. */
public enum ItemOrder {
  FIFO(RecipeKind.QUEUE, 0),

  /** A priority, in eight digits. */
  PRIORITY(RecipeKind.PRIORITY_QUEUE, 9),

  /** The wall-clock due time in milliseconds, in sixteen digits. */
  DELAY(RecipeKind.DELAY_QUEUE, 17);

  /** Earlier than any time. */
  static final long ALWAYS_DUE = Long.MIN_VALUE;

  private static final HexFormat HEX = HexFormat.of();
  private static final Pattern PREFIX = Pattern.compile("(\\p{XDigit}+-)?");

  /**
   * The replacement character for invalid UTF-8. An item ID that has it cannot be mapped back to
   * its key.
   */
  private static final String UNREADABLE = "\uFFFD";

  private static final int RADIX = 16;

  private final RecipeKind kind;
  private final int prefixLength;

  ItemOrder(RecipeKind kind, int prefixLength) {
    this.kind = kind;
    this.prefixLength = prefixLength;
  }

  RecipeKind kind() {
    return kind;
  }

  QueueKeys keys(String name) {
    return new QueueKeys(kind.keys(name));
  }

  static String prefixOfPriority(int priority) {
    // Flip the sign bit, so that the hex strings sort like the signed numbers.
    return HEX.toHexDigits(priority ^ Integer.MIN_VALUE) + "-";
  }

  static String prefixOfDue(long epochMillis) {
    return HEX.toHexDigits(epochMillis) + "-";
  }

  /** The prefix for a dead letter that returns: it keeps a known priority, and is due at once. */
  String prefixOfRedrive(String former, long nowMillis) {
    return switch (this) {
      case FIFO -> "";
      case PRIORITY ->
          former.length() == prefixLength && PREFIX.matcher(former).matches()
              ? former
              : prefixOfPriority(0);
      case DELAY -> prefixOfDue(nowMillis);
    };
  }

  /** Whether {@code id} is valid for an item of this kind of queue. */
  boolean fits(String id) {
    return id.length() > prefixLength
        && PREFIX.matcher(prefix(id)).matches()
        && !id.contains(UNREADABLE);
  }

  String prefix(String id) {
    return id.substring(0, prefixLength);
  }

  long dueMillis(String id) {
    return this == DELAY ? Long.parseUnsignedLong(id, 0, prefixLength - 1, RADIX) : ALWAYS_DUE;
  }
}
