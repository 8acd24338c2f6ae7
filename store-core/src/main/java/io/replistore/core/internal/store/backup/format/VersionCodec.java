package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.util.Arrays;

/**
 * The versions of keys in a block, in the order of the keys, the newest version first.
 *
 * <pre>
 * flags(1) shared rest mod sub [create version] [lease(8)] [ttlMillis] [value]
 * </pre>
 *
 * <p>A key is written as the number of bytes that it shares with the one before it in the block,
 * and the rest. Numbers without a size are varints. {@code mod} is counted back from the revision
 * of the backup, and {@code create} from {@code mod}, so that both are small.
 */
final class VersionCodec {
  private static final int DELETED = 1;

  /** The version created the key, so {@code create} and {@code version} are omitted. */
  private static final int FIRST = 2;

  private static final int ON_LEASE = 4;

  /** Since format 2. */
  private static final int WITH_TTL = 8;

  private final long revision;
  private Bytes previous = Bytes.empty();

  VersionCodec(long revision) {
    this.revision = revision;
  }

  /** Starts a new block, which can be decoded independently of the previous one. */
  void beginBlock() {
    previous = Bytes.empty();
  }

  void write(ByteWriter out, KeyVersion version) {
    boolean isFirst = version.version() == 1 && version.create() == version.mod();
    boolean onLease = version.lease() != 0;
    boolean hasTtl = version.ttlMillis() != 0;
    out.putByte(
        (version.deleted() ? DELETED : 0)
            | (isFirst ? FIRST : 0)
            | (onLease ? ON_LEASE : 0)
            | (hasTtl ? WITH_TTL : 0));
    int shared = shared(previous, version.key());
    out.putNumber(shared);
    out.putBytes(version.key(), shared);
    previous = version.key();
    out.putNumber(revision - version.mod());
    out.putNumber(version.sub());
    if (version.deleted()) {
      return;
    }
    if (!isFirst) {
      out.putNumber(version.mod() - version.create());
      out.putNumber(version.version());
    }
    if (onLease) {
      out.putLong(version.lease());
    }
    if (hasTtl) {
      out.putNumber(version.ttlMillis());
    }
    out.putBytes(version.value(), 0);
  }

  private static int shared(Bytes one, Bytes other) {
    byte[] a = UnsafeBytes.array(one);
    byte[] b = UnsafeBytes.array(other);
    int difference = Arrays.mismatch(a, b);
    return difference < 0 ? a.length : difference;
  }

  KeyVersion read(ByteReader in) {
    int flags = in.getByte();
    int shared = Math.toIntExact(in.getNumber());
    Bytes key = in.getBytes(previous, shared);
    previous = key;
    long mod = revision - in.getNumber();
    int sub = Math.toIntExact(in.getNumber());
    if ((flags & DELETED) != 0) {
      return KeyVersion.delete(key, mod, sub);
    }
    boolean isFirst = (flags & FIRST) != 0;
    long create = isFirst ? mod : mod - in.getNumber();
    long version = isFirst ? 1 : in.getNumber();
    long lease = (flags & ON_LEASE) != 0 ? in.getLong() : 0;
    long ttlMillis = (flags & WITH_TTL) != 0 ? in.getNumber() : 0;
    Bytes value = in.getBytes(Bytes.empty(), 0);
    return new KeyVersion(key, mod, sub, false, create, version, lease, value, ttlMillis);
  }
}
