package io.replistore.core.internal.store.codec;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.codec.RememberedOutcome.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The remembered outcomes: one record for each commit, by the index of the record's last outcome.
 *
 * <pre>
 * 'O' index(8) -> version(1) forgotten(8), then for each outcome
 *                 kind(1) index(8) term(8) session(8) sequence(8) revision(8) [first(8) second(8)]
 * </pre>
 */
public final class OutcomesCodec {
  private static final byte PART = 'O';
  private static final int KEY_LENGTH = 9;
  private static final int HEAD_LENGTH = 9;
  private static final int SHORT = 41;
  private static final int LONG = SHORT + 16;

  private OutcomesCodec() {}

  /**
   * The record written by one commit.
   *
   * @param forgottenIndex the log index of the newest evicted outcome; 0 if there is none
   * @param outcomes in log order
   */
  public record Outcomes(long forgottenIndex, List<RememberedOutcome> outcomes) {}

  /** The key of the record whose last outcome lies at {@code index}. */
  public static byte[] key(long index) {
    byte[] key = new byte[KEY_LENGTH];
    key[0] = PART;
    BigEndian.putLong(key, 1, index);
    return key;
  }

  /** The lowest key of these records. */
  public static byte[] lowest() {
    return new byte[] {PART};
  }

  /** A key above all of these records. */
  public static byte[] end() {
    return new byte[] {PART + 1};
  }

  public static long index(byte[] key) {
    Layout.checkPart(key, PART, KEY_LENGTH, "an outcome record key");
    Layout.checkExactLength(key, KEY_LENGTH, "an outcome record key");
    return BigEndian.getLong(key, 1);
  }

  public static byte[] encode(Outcomes record) {
    int length = HEAD_LENGTH;
    for (RememberedOutcome outcome : record.outcomes()) {
      length += length(outcome.kind());
    }
    byte[] value = new byte[length];
    value[0] = Layout.VERSION;
    BigEndian.putLong(value, 1, record.forgottenIndex());
    int at = HEAD_LENGTH;
    for (RememberedOutcome outcome : record.outcomes()) {
      at = write(value, at, outcome);
    }
    return value;
  }

  private static int length(Kind kind) {
    return kind.hasNumbers() ? LONG : SHORT;
  }

  private static int write(byte[] value, int at, RememberedOutcome outcome) {
    value[at] = outcome.kind().code();
    BigEndian.putLong(value, at + 1, outcome.index());
    BigEndian.putLong(value, at + 9, outcome.term());
    BigEndian.putLong(value, at + 17, outcome.id().session());
    BigEndian.putLong(value, at + 25, outcome.id().sequence());
    BigEndian.putLong(value, at + 33, outcome.revision());
    if (outcome.kind().hasNumbers()) {
      BigEndian.putLong(value, at + SHORT, outcome.first());
      BigEndian.putLong(value, at + SHORT + 8, outcome.second());
    }
    return at + length(outcome.kind());
  }

  public static Outcomes decode(byte[] value) {
    Layout.check(value, HEAD_LENGTH, "an outcome record");
    List<RememberedOutcome> outcomes = new ArrayList<>();
    int at = HEAD_LENGTH;
    while (at < value.length) {
      Kind kind = Kind.of(value[at]);
      if (value.length - at < length(kind)) {
        throw new CorruptionException("an outcome record is truncated");
      }
      outcomes.add(read(value, at, kind));
      at += length(kind);
    }
    return new Outcomes(BigEndian.getLong(value, 1), outcomes);
  }

  private static RememberedOutcome read(byte[] value, int at, Kind kind) {
    boolean hasNumbers = kind.hasNumbers();
    return new RememberedOutcome(
        new RememberedOutcome.Id(
            BigEndian.getLong(value, at + 17), BigEndian.getLong(value, at + 25)),
        BigEndian.getLong(value, at + 1),
        BigEndian.getLong(value, at + 9),
        BigEndian.getLong(value, at + 33),
        kind,
        hasNumbers ? BigEndian.getLong(value, at + SHORT) : 0,
        hasNumbers ? BigEndian.getLong(value, at + SHORT + 8) : 0);
  }
}
