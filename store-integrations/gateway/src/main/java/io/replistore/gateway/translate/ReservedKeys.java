package io.replistore.gateway.translate;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import java.util.Arrays;

/**
 * Keys reserved for the gateways of a cluster. They sort above client keys, so a client range
 * remains contiguous without them.
 */
public final class ReservedKeys {
  /** Client keys use such bytes too, but hardly this many. */
  private static final int HIGHEST_BYTES = 32;

  private static final Bytes FIRST = first();

  private ReservedKeys() {}

  private static Bytes first() {
    byte[] highest = new byte[HIGHEST_BYTES];
    Arrays.fill(highest, (byte) 0xff);
    return Bytes.of(highest);
  }

  public static Bytes of(String path) {
    return FIRST.concat(Bytes.utf8(path));
  }

  /** All keys that are visible to clients. */
  public static KeyRange allOthers() {
    return KeyRange.closedOpen(Bytes.of((byte) 0), FIRST);
  }

  /**
   * The part of {@code range} that is visible to clients.
   *
   * @throws io.replistore.gateway.shaded.grpc.StatusRuntimeException if that is empty
   */
  static KeyRange without(KeyRange range) {
    Bytes end = range.endExclusive();
    if (end != null && end.compareTo(FIRST) <= 0) {
      return range;
    }
    return KeyRange.closedOpen(check(range.start()), FIRST);
  }

  /** Returns {@code key}, or throws if it is reserved. */
  static Bytes check(Bytes key) {
    if (key.compareTo(FIRST) >= 0) {
      throw EtcdStatus.NOT_PERMITTED.exception();
    }
    return key;
  }
}
