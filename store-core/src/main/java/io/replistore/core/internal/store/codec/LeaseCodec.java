package io.replistore.core.internal.store.codec;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.util.Arrays;

/**
 * The leases, and the keys attached to each. A lease is either <i>tracked</i>, with a deadline that
 * only the leader's heap has, or <i>scheduled</i>, with a deadline on the replicated clock; see
 * {@link ScheduleCodec}. Before format 5, all leases are tracked.
 *
 * <pre>
 * tracked:    'L' id(8)      -> version(1) ttlMillis(8) remainingMillis(8) grantedIndex(8)
 * scheduled:  'S' id(8)      -> version(1) ttlMillis(8) remainingMillis(8) grantedIndex(8)
 *                               deadlineNanos(8)
 * attachment: 'K' id(8) key  -> nothing
 * </pre>
 *
 * <p>Version 2 has the same layout, and means that the lease belongs to one key.
 */
public final class LeaseCodec {
  private static final byte TRACKED = 'L';
  private static final byte SCHEDULED = 'S';
  private static final byte ATTACHMENTS = 'K';
  private static final byte[] NOTHING = new byte[0];
  private static final byte OF_KEY_VERSION = 2;
  private static final int ID_END = 9;
  private static final int TRACKED_LENGTH = 25;
  private static final int SCHEDULED_LENGTH = 33;

  private LeaseCodec() {}

  /**
   * A stored lease.
   *
   * @param ttlMillis the granted TTL
   * @param remainingMillis the remaining TTL at the last checkpoint before format 5; zero means the
   *     full TTL
   * @param grantedIndex the index of the log entry that granted the lease
   * @param isOfKey whether a put has granted the lease for a single key, so that the lease ends
   *     with that key
   * @param deadlineNanos when the lease expires on the replicated clock; zero for a tracked lease
   */
  public record Entry(
      long ttlMillis,
      long remainingMillis,
      long grantedIndex,
      boolean isOfKey,
      long deadlineNanos) {
    public Entry(long ttlMillis, long remainingMillis, long grantedIndex) {
      this(ttlMillis, remainingMillis, grantedIndex, false);
    }

    public Entry(long ttlMillis, long remainingMillis, long grantedIndex, boolean isOfKey) {
      this(ttlMillis, remainingMillis, grantedIndex, isOfKey, 0);
    }

    public boolean isScheduled() {
      return deadlineNanos != 0;
    }

    /** This lease, expiring {@code millis} after {@code nowNanos}. */
    public Entry scheduled(long nowNanos, long millis) {
      return new Entry(ttlMillis, 0, grantedIndex, isOfKey, ScheduleCodec.after(nowNanos, millis));
    }

    /** This lease, tracked by the leader. */
    public Entry tracked(long remaining) {
      return new Entry(ttlMillis, remaining, grantedIndex, isOfKey);
    }

    /** This lease, no longer ending with one key. */
    public Entry shared() {
      return new Entry(ttlMillis, remainingMillis, grantedIndex, false, deadlineNanos);
    }
  }

  /** The key of a tracked lease. */
  public static byte[] key(long id) {
    return prefixed(TRACKED, id, 0);
  }

  public static byte[] scheduledKey(long id) {
    return prefixed(SCHEDULED, id, 0);
  }

  /** The lowest key of the tracked leases. The clock is stored in the place of lease 0. */
  public static byte[] lowest() {
    return key(1);
  }

  /** A key above the tracked leases. */
  public static byte[] end() {
    return new byte[] {TRACKED + 1};
  }

  /** A key above the scheduled leases. */
  public static byte[] scheduledEnd() {
    return new byte[] {SCHEDULED + 1};
  }

  public static long id(byte[] key) {
    Layout.checkExactLength(key, ID_END, "a lease key");
    Layout.checkPart(key, key[0] == SCHEDULED ? SCHEDULED : TRACKED, ID_END, "a lease key");
    return BigEndian.getLong(key, 1);
  }

  public static byte[] encode(Entry lease) {
    byte[] value = new byte[lease.isScheduled() ? SCHEDULED_LENGTH : TRACKED_LENGTH];
    value[0] = lease.isOfKey() ? OF_KEY_VERSION : Layout.VERSION;
    BigEndian.putLong(value, 1, lease.ttlMillis());
    BigEndian.putLong(value, 9, lease.remainingMillis());
    BigEndian.putLong(value, 17, lease.grantedIndex());
    if (lease.isScheduled()) {
      BigEndian.putLong(value, 25, lease.deadlineNanos());
    }
    return value;
  }

  public static Entry decode(byte[] value) {
    int version = Layout.versionOf(value, OF_KEY_VERSION, "a lease");
    boolean isScheduled = value.length > TRACKED_LENGTH;
    Layout.checkExactLength(value, isScheduled ? SCHEDULED_LENGTH : TRACKED_LENGTH, "a lease");
    return new Entry(
        BigEndian.getLong(value, 1),
        BigEndian.getLong(value, 9),
        BigEndian.getLong(value, 17),
        version == OF_KEY_VERSION,
        isScheduled ? BigEndian.getLong(value, 25) : 0);
  }

  /** The table key that records that {@code key} is attached to lease {@code id}. */
  public static byte[] attachment(long id, Bytes key) {
    byte[] k = UnsafeBytes.array(key);
    byte[] encoded = prefixed(ATTACHMENTS, id, k.length);
    System.arraycopy(k, 0, encoded, ID_END, k.length);
    return encoded;
  }

  public static byte[] attachmentValue() {
    return NOTHING;
  }

  /** Where the attachments of lease {@code id} begin. */
  public static byte[] attachments(long id) {
    return prefixed(ATTACHMENTS, id, 0);
  }

  /** A key above the attachments of lease {@code id}. */
  public static byte[] attachmentsEnd(long id) {
    // The id with all bits set is followed by the end of the part.
    return id == -1L ? new byte[] {ATTACHMENTS + 1} : prefixed(ATTACHMENTS, id + 1, 0);
  }

  public static long attachedLease(byte[] attachment) {
    Layout.checkPart(attachment, ATTACHMENTS, ID_END + 1, "an attachment");
    return BigEndian.getLong(attachment, 1);
  }

  public static Bytes attachedKey(byte[] attachment) {
    Layout.checkPart(attachment, ATTACHMENTS, ID_END + 1, "an attachment");
    return UnsafeBytes.wrap(Arrays.copyOfRange(attachment, ID_END, attachment.length));
  }

  private static byte[] prefixed(byte part, long id, int extra) {
    byte[] encoded = new byte[ID_END + extra];
    encoded[0] = part;
    BigEndian.putLong(encoded, 1, id);
    return encoded;
  }
}
