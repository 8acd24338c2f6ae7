package io.replistore.core.codec;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.util.Arrays;

/**
 * The lease table, in two parts: the leases, and the keys attached to each.
 *
 * <pre>
 * lease:      'L' id(8)      -> version(1) ttlMillis(8) remainingMillis(8) grantedIndex(8)
 * attachment: 'K' id(8) key  -> nothing
 * </pre>
 *
 * <p>Version 2 has the same layout, and means that the lease belongs to one key.
 */
public final class LeaseCodec {
  private static final byte LEASES = 'L';
  private static final byte ATTACHMENTS = 'K';
  private static final byte[] NOTHING = new byte[0];
  private static final byte OF_KEY_VERSION = 2;
  private static final int ID_END = 9;
  private static final int VALUE_LENGTH = 25;

  private LeaseCodec() {}

  /**
   * A stored lease.
   *
   * @param ttlMillis the granted TTL
   * @param remainingMillis the remaining TTL at the last checkpoint; zero means the full TTL
   * @param grantedIndex the index of the log entry that granted it
   * @param isOfKey whether a put has granted it for its only key, so that it ends with that key
   */
  public record Entry(long ttlMillis, long remainingMillis, long grantedIndex, boolean isOfKey) {
    public Entry(long ttlMillis, long remainingMillis, long grantedIndex) {
      this(ttlMillis, remainingMillis, grantedIndex, false);
    }
  }

  public static byte[] key(long id) {
    return prefixed(LEASES, id, 0);
  }

  /** The lowest key of the leases. */
  public static byte[] lowest() {
    return new byte[] {LEASES};
  }

  /** A key above all leases. */
  public static byte[] end() {
    return new byte[] {LEASES + 1};
  }

  public static long id(byte[] key) {
    Layout.checkPart(key, LEASES, ID_END, "a lease key");
    Layout.checkExactLength(key, ID_END, "a lease key");
    return BigEndian.getLong(key, 1);
  }

  public static byte[] encode(Entry lease) {
    byte[] value = new byte[VALUE_LENGTH];
    value[0] = lease.isOfKey() ? OF_KEY_VERSION : Layout.VERSION;
    BigEndian.putLong(value, 1, lease.ttlMillis());
    BigEndian.putLong(value, 9, lease.remainingMillis());
    BigEndian.putLong(value, 17, lease.grantedIndex());
    return value;
  }

  public static Entry decode(byte[] value) {
    int version = Layout.versionOf(value, OF_KEY_VERSION, "a lease");
    Layout.checkExactLength(value, VALUE_LENGTH, "a lease");
    return new Entry(
        BigEndian.getLong(value, 1),
        BigEndian.getLong(value, 9),
        BigEndian.getLong(value, 17),
        version == OF_KEY_VERSION);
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
