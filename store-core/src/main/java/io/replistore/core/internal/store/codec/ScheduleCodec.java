package io.replistore.core.internal.store.codec;

import java.util.concurrent.TimeUnit;

/**
 * The replicated clock and its deadlines, in the table of leases. Since format 5.
 *
 * <pre>
 * clock:    'L' 0(8)                            -> version(1) nanos(8) leases(8) head(24)
 * deadline: 'D' nanos(8) grantedIndex(8) id(8)  -> nothing
 * undo:     'U' revision(8) id(8)               -> the lease
 * </pre>
 *
 * <p>The clock looks like a lease of a later version to older releases. Those releases therefore
 * reject a snapshot that has the clock, instead of ignoring the snapshot's scheduled leases.
 *
 * <p>An undo record exists only while a batch is written in parts. The record holds a lease that
 * one of the parts has removed.
 */
public final class ScheduleCodec {
  private static final byte DEADLINES = 'D';
  private static final byte UNDO = 'U';
  private static final byte CLOCK_VERSION = 3;
  private static final int CLOCK_LENGTH = 41;
  private static final int DEADLINE_LENGTH = 25;
  private static final int UNDO_LENGTH = 17;

  private ScheduleCodec() {}

  /** A position among the deadlines. Leases that are due together expire in the order of grant. */
  public record Due(long nanos, long grantedIndex, long id) {
    public static Due of(long id, LeaseCodec.Entry lease) {
      return new Due(lease.deadlineNanos(), lease.grantedIndex(), id);
    }

    /** The position before all deadlines at {@code nanos}. */
    public static Due at(long nanos) {
      return new Due(nanos, 0, 0);
    }
  }

  /**
   * The state of the replicated clock.
   *
   * @param nanos the time that leaders have counted
   * @param leases the number of scheduled leases
   * @param head no deadline lies before this position. Reads start here, behind RocksDB's
   *     tombstones of the expired leases
   */
  public record Clock(long nanos, long leases, Due head) {
    public static final Clock ZERO = new Clock(0, 0, Due.at(0));

    /** The clock with one more lease, which expires at {@code deadlineNanos}. */
    public Clock plusLease(long deadlineNanos) {
      boolean isFirst = leases == 0 || deadlineNanos <= head.nanos();
      return new Clock(nanos, leases + 1, isFirst ? Due.at(deadlineNanos) : head);
    }

    public Clock minusLease() {
      return new Clock(nanos, leases - 1, head);
    }

    /** The clock at {@code time}, or unchanged if already later. */
    public Clock advancedTo(long time) {
      return time > nanos ? new Clock(time, leases, head) : this;
    }

    public Clock withHead(Due next) {
      return new Clock(nanos, leases, next);
    }
  }

  /** The time {@code millis} after {@code nanos}, or the end of time. */
  public static long after(long nanos, long millis) {
    return nanos + Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Long.MAX_VALUE - nanos);
  }

  public static byte[] clockKey() {
    return LeaseCodec.key(0);
  }

  public static byte[] encode(Clock clock) {
    byte[] value = new byte[CLOCK_LENGTH];
    value[0] = CLOCK_VERSION;
    BigEndian.putLong(value, 1, clock.nanos());
    BigEndian.putLong(value, 9, clock.leases());
    return put(value, 17, clock.head());
  }

  public static Clock decodeClock(byte[] value) {
    Layout.versionOf(value, CLOCK_VERSION, "the lease clock");
    Layout.checkExactLength(value, CLOCK_LENGTH, "the lease clock");
    return new Clock(BigEndian.getLong(value, 1), BigEndian.getLong(value, 9), get(value, 17));
  }

  public static byte[] key(Due due) {
    byte[] key = new byte[DEADLINE_LENGTH];
    key[0] = DEADLINES;
    return put(key, 1, due);
  }

  public static Due due(byte[] key) {
    Layout.checkPart(key, DEADLINES, DEADLINE_LENGTH, "a deadline");
    return get(key, 1);
  }

  private static byte[] put(byte[] bytes, int at, Due due) {
    BigEndian.putLong(bytes, at, due.nanos());
    BigEndian.putLong(bytes, at + 8, due.grantedIndex());
    BigEndian.putLong(bytes, at + 16, due.id());
    return bytes;
  }

  private static Due get(byte[] bytes, int at) {
    return new Due(
        BigEndian.getLong(bytes, at),
        BigEndian.getLong(bytes, at + 8),
        BigEndian.getLong(bytes, at + 16));
  }

  /** The key of the undo record for lease {@code id}, which ended at {@code revision}. */
  public static byte[] undoKey(long revision, long id) {
    byte[] key = new byte[UNDO_LENGTH];
    key[0] = UNDO;
    BigEndian.putLong(key, 1, revision);
    BigEndian.putLong(key, 9, id);
    return key;
  }

  /** A key above all undo records. */
  public static byte[] undoEnd() {
    return new byte[] {UNDO + 1};
  }

  /** The lease ID in an {@link #undoKey}. */
  public static long undoId(byte[] key) {
    Layout.checkPart(key, UNDO, UNDO_LENGTH, "an undo record");
    return BigEndian.getLong(key, 9);
  }
}
