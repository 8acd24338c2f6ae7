package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.coordination.DeadLetter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of an item's key. All versions delete that key on completion, so they leave nothing
 * behind.
 *
 * <pre>
 *   (empty)              never claimed
 *   CHARGED              written by a claim; a release without a delay by 0.4.0 leaves it so
 *   CHARGED NOT_BEFORE   written by a release; 0 if there is no delay
 * </pre>
 *
 * <p>A line feed may follow, and then either the {@link DeadLetterRecord} of a dead letter, or
 * {@code +FORGIVEN}. 0.5.0 and 0.6.0 ignore the latter and drop it with their claim, so they see
 * the same budget. 0.4.0 reads both as a new item, and overwrites them with its claim.
 *
 * @param charged the deliveries that count toward {@code deliveriesMax}
 * @param forgiven the other deliveries, for whose failure the item was not at fault
 * @param notBeforeMillis the wall-clock time at which the delay of its last release ends
 * @param isReleased whether its last claim, if any, has ended with a release
 */
record Deliveries(
    long charged,
    long forgiven,
    long notBeforeMillis,
    boolean isReleased,
    @Nullable DeadLetterRecord record) {
  static final Deliveries NONE = new Deliveries(0, 0, ItemOrder.ALWAYS_DUE, true, null);

  private static final Pattern FORMAT =
      Pattern.compile("(\\d{1,18})(?: (-?\\d{1,18}))?(?:\n\\+(\\d{1,18})|\n(.*))?", Pattern.DOTALL);

  /** An unreadable value counts as a new item, so that it cannot block the queue. */
  static Deliveries of(Bytes value) {
    if (value.isEmpty()) {
      return NONE;
    }
    Matcher fields = FORMAT.matcher(value.utf8());
    if (!fields.matches()) {
      return NONE;
    }
    String released = fields.group(2);
    long notBefore = released == null ? 0 : Long.parseLong(released);
    String forgiven = fields.group(3);
    String record = fields.group(4);
    return new Deliveries(
        Long.parseLong(fields.group(1)),
        forgiven == null ? 0 : Long.parseLong(forgiven),
        notBefore == 0 ? ItemOrder.ALWAYS_DUE : notBefore,
        released != null,
        record == null ? null : DeadLetterRecord.parse(record));
  }

  /** The state of a new dead letter. */
  static Deliveries of(DeadLetterRecord record) {
    return new Deliveries(0, 0, ItemOrder.ALWAYS_DUE, true, record);
  }

  /** How often the item was claimed. */
  long count() {
    return charged + forgiven;
  }

  /** The state after one more claim. */
  Deliveries next() {
    return new Deliveries(charged + 1, forgiven, ItemOrder.ALWAYS_DUE, false, record);
  }

  /**
   * The state after one more claim that costs no budget. A dead letter has no limit, and its record
   * takes the place of the second number.
   */
  Deliveries nextForgiven() {
    return record == null
        ? new Deliveries(charged, forgiven + 1, ItemOrder.ALWAYS_DUE, false, null)
        : next();
  }

  /** The state after a release. */
  Deliveries releasedUntil(long millis) {
    return new Deliveries(charged, forgiven, millis, true, record);
  }

  Optional<DeadLetter> deadLetter() {
    return Optional.ofNullable(record).map(DeadLetterRecord::letter);
  }

  Bytes toBytes() {
    long notBefore = notBeforeMillis == ItemOrder.ALWAYS_DUE ? 0 : notBeforeMillis;
    String rest = record != null ? "\n" + record.text() : forgiven > 0 ? "\n+" + forgiven : "";
    return Bytes.utf8(charged + (isReleased ? " " + notBefore : "") + rest);
  }
}
