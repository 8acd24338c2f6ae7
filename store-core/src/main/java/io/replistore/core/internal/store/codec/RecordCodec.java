package io.replistore.core.internal.store.codec;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.error.CorruptionException;
import java.util.Arrays;

/**
 * Values of the table of revisions: what one change did to one key.
 *
 * <pre>
 * put:       version(1) 'P' superseded(8) create(8) count(8) lease(8) keyLength(4) key value
 * with TTL:  version(1) 'T' superseded(8) create(8) count(8) lease(8) ttlMillis(8) keyLength(4)
 *            key value
 * tombstone: version(1) 'D' superseded(8) keyLength(4) key
 * </pre>
 *
 * <p>{@code superseded} is {@link StoreSize#supersededBytes()} as of just before the revision of
 * the change. Since format 5, a put on a lease has that lease's TTL, so that a restore of this
 * version can grant the lease again after the lease has ended.
 */
public final class RecordCodec {
  private static final byte PUT = 'P';
  private static final byte PUT_WITH_TTL = 'T';
  private static final byte TOMBSTONE = 'D';
  private static final int PUT_HEADER = 2 + 8 + 8 + 8 + 8 + 4;
  private static final int TOMBSTONE_HEADER = 2 + 8 + 4;

  private RecordCodec() {}

  /**
   * One change of one key.
   *
   * @param tombstone whether the change deleted the key; the rest is then zero or empty
   * @param key which key
   * @param create the main revision that created the key
   * @param version the number of puts since
   * @param lease the lease that the key was put on, or zero
   * @param value what was put
   * @param ttlMillis the TTL of the lease; zero if there is none, or the TTL was not recorded
   */
  public record Entry(
      boolean tombstone,
      Bytes key,
      long create,
      long version,
      long lease,
      Bytes value,
      long ttlMillis) {}

  public static byte[] encodePut(
      long superseded, Bytes key, long create, long version, long lease, Bytes value) {
    return encodePut(superseded, key, create, version, lease, value, 0);
  }

  public static byte[] encodePut(
      long superseded,
      Bytes key,
      long create,
      long version,
      long lease,
      Bytes value,
      long ttlMillis) {
    byte kind = ttlMillis == 0 ? PUT : PUT_WITH_TTL;
    int header = headerLength(kind);
    byte[] k = UnsafeBytes.array(key);
    byte[] v = UnsafeBytes.array(value);
    byte[] record = new byte[header + k.length + v.length];
    record[0] = Layout.VERSION;
    record[1] = kind;
    BigEndian.putLong(record, 2, superseded);
    BigEndian.putLong(record, 10, create);
    BigEndian.putLong(record, 18, version);
    BigEndian.putLong(record, 26, lease);
    if (kind == PUT_WITH_TTL) {
      BigEndian.putLong(record, 34, ttlMillis);
    }
    BigEndian.putInt(record, header - 4, k.length);
    System.arraycopy(k, 0, record, header, k.length);
    System.arraycopy(v, 0, record, header + k.length, v.length);
    return record;
  }

  public static byte[] encodeTombstone(long superseded, Bytes key) {
    byte[] k = UnsafeBytes.array(key);
    byte[] record = new byte[TOMBSTONE_HEADER + k.length];
    record[0] = Layout.VERSION;
    record[1] = TOMBSTONE;
    BigEndian.putLong(record, 2, superseded);
    BigEndian.putInt(record, 10, k.length);
    System.arraycopy(k, 0, record, TOMBSTONE_HEADER, k.length);
    return record;
  }

  public static boolean isTombstone(byte[] record) {
    Layout.check(record, TOMBSTONE_HEADER, "a revision record");
    return record[1] == TOMBSTONE;
  }

  /** How many bytes had been superseded before the revision that {@code record} is of. */
  public static long supersededBefore(byte[] record) {
    Layout.check(record, TOMBSTONE_HEADER, "a revision record");
    long superseded = BigEndian.getLong(record, 2);
    if (superseded < 0) {
      throw new CorruptionException("a revision record has " + superseded + " superseded bytes");
    }
    return superseded;
  }

  public static Bytes key(byte[] record) {
    int header = isTombstone(record) ? TOMBSTONE_HEADER : headerLength(record[1]);
    return UnsafeBytes.wrap(Arrays.copyOfRange(record, header, header + keyLength(record)));
  }

  /** The value that {@code record} put; empty for a delete. */
  public static Bytes value(byte[] record) {
    if (isTombstone(record)) {
      return Bytes.empty();
    }
    int start = headerLength(record[1]) + keyLength(record);
    return UnsafeBytes.wrap(Arrays.copyOfRange(record, start, record.length));
  }

  /** The create revision of the key in {@code record}, which must be a put. */
  public static long createRevision(byte[] record) {
    Layout.check(record, PUT_HEADER, "a revision record");
    return BigEndian.getLong(record, 10);
  }

  public static Entry decode(byte[] record) {
    if (isTombstone(record)) {
      return new Entry(true, key(record), 0, 0, 0, Bytes.empty(), 0);
    }
    keyLength(record);
    return new Entry(
        false,
        key(record),
        BigEndian.getLong(record, 10),
        BigEndian.getLong(record, 18),
        BigEndian.getLong(record, 26),
        value(record),
        record[1] == PUT_WITH_TTL ? BigEndian.getLong(record, 34) : 0);
  }

  private static int headerLength(byte kind) {
    return switch (kind) {
      case TOMBSTONE -> TOMBSTONE_HEADER;
      case PUT -> PUT_HEADER;
      case PUT_WITH_TTL -> PUT_HEADER + 8;
      default -> throw new CorruptionException("a revision record has the unknown kind " + kind);
    };
  }

  private static int keyLength(byte[] record) {
    boolean tombstone = record[1] == TOMBSTONE;
    int header = headerLength(record[1]);
    Layout.checkLength(record.length, header, "a revision record");
    int length = BigEndian.getInt(record, header - 4);
    int space = record.length - header;
    if (length < 1 || length > space || (tombstone && length != space)) {
      throw new CorruptionException(
          "a revision record has key length " + length + " in " + record.length + " bytes");
    }
    return length;
  }
}
