package io.replistore.core.recipes.queue;

import io.replistore.api.Bytes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of an item's key: empty, {@code COUNT} or {@code COUNT NOT_BEFORE}. Versions before
 * 0.4.0 ignore this value and delete the key on completion, so they leave nothing behind.
 *
 * @param count how often the item was claimed
 * @param notBeforeMillis the wall-clock time at which the delay of its last release ends
 */
record Deliveries(long count, long notBeforeMillis) {
  static final Deliveries NONE = new Deliveries(0, ItemOrder.ALWAYS_DUE);

  private static final Pattern FORMAT = Pattern.compile("(\\d{1,18})(?: (-?\\d{1,18}))?");

  /** An unreadable value counts as a new item, so that it cannot block the queue. */
  static Deliveries of(Bytes value) {
    if (value.isEmpty()) {
      return NONE;
    }
    Matcher fields = FORMAT.matcher(value.utf8());
    if (!fields.matches()) {
      return NONE;
    }
    String notBefore = fields.group(2);
    return new Deliveries(
        Long.parseLong(fields.group(1)),
        notBefore == null ? ItemOrder.ALWAYS_DUE : Long.parseLong(notBefore));
  }

  /** The state after one more claim. */
  Deliveries next() {
    return new Deliveries(count + 1, ItemOrder.ALWAYS_DUE);
  }

  Bytes toBytes() {
    return Bytes.utf8(
        count + (notBeforeMillis == ItemOrder.ALWAYS_DUE ? "" : " " + notBeforeMillis));
  }
}
