package io.replistore.gateway.translate;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.UnsafeBytes;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.google.protobuf.UnsafeByteOperations;

/** Keys, values and ranges. */
public final class Wire {
  /** Cancelling a downgrade with this version finalizes the upgrade. The response repeats it. */
  public static final String FINALIZE_UPGRADE = "finalize";

  private Wire() {}

  public static Bytes bytes(ByteString bytes) {
    return UnsafeBytes.wrap(bytes.toByteArray());
  }

  /** The same bytes, not a copy: neither side ever changes them. */
  public static ByteString bytes(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(UnsafeBytes.array(bytes));
  }

  /** A key that a client names. */
  public static Bytes key(ByteString key) {
    return ReservedKeys.check(bytes(key));
  }

  /** A revision from a client. The largest value is reserved here. */
  public static Revision revision(long value) {
    return Revision.of(Math.min(value, Transactions.BELOW_ALL.value() - 1));
  }

  /**
   * The keys that a request means by {@code key} and {@code end}.
   *
   * @throws io.replistore.api.error.EmptyKeyException if {@code key} is empty
   */
  public static KeyRange range(ByteString key, ByteString end) {
    return ReservedKeys.without(named(key, end));
  }

  private static KeyRange named(ByteString key, ByteString end) {
    Bytes start = bytes(key);
    if (end.isEmpty()) {
      return KeyRange.single(start);
    }
    if (isZero(end)) {
      return isZero(key) ? KeyRange.all() : KeyRange.atLeast(start);
    }
    Bytes above = bytes(end);
    if (start.isEmpty() || start.compareTo(above) < 0) {
      return KeyRange.closedOpen(start, above);
    }
    return KeyRange.none();
  }

  /** Whether it is the single zero byte that means "unbounded". */
  static boolean isZero(ByteString bytes) {
    return bytes.size() == 1 && bytes.byteAt(0) == 0;
  }

  /** An entry with its value. */
  public static MvccPb.KeyValue keyValue(KeyValue entry) {
    return MvccPb.KeyValue.newBuilder()
        .setKey(bytes(entry.key()))
        .setCreateRevision(entry.createRevision().value())
        .setModRevision(entry.modRevision().value())
        .setVersion(entry.version())
        .setValue(bytes(entry.value()))
        .setLease(entry.lease().value())
        .build();
  }
}
