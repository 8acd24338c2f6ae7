package io.replistore.core.recipes.queue;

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
 *   (empty)            never claimed
 *   COUNT              written by a claim; a release without a delay by 0.4.0 leaves it so
 *   COUNT NOT_BEFORE   written by a release; 0 if there is no delay
 * </pre>
 *
 * <p>For a dead letter, a line feed and its {@link DeadLetterRecord} follow. 0.4.0 reads such a
 * value as a new item, and overwrites it with its claim.
 *
 * @param count how often the item was claimed
 * @param notBeforeMillis the wall-clock time at which the delay of its last release ends
 * @param isReleased whether its last claim, if any, has ended with a release
 */
record Deliveries(
    long count, long notBeforeMillis, boolean isReleased, @Nullable DeadLetterRecord record) {
  static final Deliveries NONE = new Deliveries(0, ItemOrder.ALWAYS_DUE, true, null);

  private static final Pattern FORMAT =
      Pattern.compile("(\\d{1,18})(?: (-?\\d{1,18}))?(?:\n(.*))?", Pattern.DOTALL);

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
    String record = fields.group(3);
    return new Deliveries(
        Long.parseLong(fields.group(1)),
        notBefore == 0 ? ItemOrder.ALWAYS_DUE : notBefore,
        released != null,
        record == null ? null : DeadLetterRecord.parse(record));
  }

  /** The state of a new dead letter. */
  static Deliveries of(DeadLetterRecord record) {
    return new Deliveries(0, ItemOrder.ALWAYS_DUE, true, record);
  }

  /** The state after one more claim. */
  Deliveries next() {
    return new Deliveries(count + 1, ItemOrder.ALWAYS_DUE, false, record);
  }

  /** The state after a release. */
  Deliveries releasedUntil(long millis) {
    return new Deliveries(count, millis, true, record);
  }

  Optional<DeadLetter> deadLetter() {
    return Optional.ofNullable(record).map(DeadLetterRecord::letter);
  }

  Bytes toBytes() {
    long notBefore = notBeforeMillis == ItemOrder.ALWAYS_DUE ? 0 : notBeforeMillis;
    return Bytes.utf8(
        count + (isReleased ? " " + notBefore : "") + (record == null ? "" : "\n" + record.text()));
  }
}
