package io.replistore.core.recipes.request;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.UnavailableException;
import java.util.HexFormat;

/**
 * Lets a reader find the oldest keys of a directory without listing all of it. A writer starts the
 * name of a new key with a stamp: the revision that its member has applied. Concurrent writes
 * commit in any order, so key order is only close to creation order. But each key is created after
 * its stamp, and so are all keys that sort after it.
 *
 * <p>Versions before 0.3.0 write names without a stamp. These sort first, so they are all read.
 */
public final class RevisionStamps {
  private static final HexFormat HEX = HexFormat.of();
  private static final char START = '~';
  private static final int DIGITS = 16;
  private static final Bytes ANY_KEY = Bytes.of((byte) 0);

  private RevisionStamps() {}

  /** The stamp for a key that is about to be created. */
  public static String next(ReplicatedStore store) {
    return START + HEX.toHexDigits(applied(store).value()) + "-";
  }

  /** A local read is much cheaper than {@link ReplicatedStore#status}. */
  private static Revision applied(ReplicatedStore store) {
    try {
      return store.kv().get(ANY_KEY, o -> o.serializable()).revision();
    } catch (UnavailableException e) {
      return Revision.ZERO; // a low stamp is correct too, and the write may still succeed
    }
  }

  /**
   * The revision after which {@code entry} and all higher keys of its directory were created; zero
   * if it has no stamp.
   *
   * @param name the part of the key that follows the directory
   */
  public static Revision createdAfter(KeyValue entry, String name) {
    if (name.length() <= DIGITS
        || name.charAt(0) != START
        || !name.chars().skip(1).limit(DIGITS).allMatch(HexFormat::isHexDigit)) {
      return Revision.ZERO;
    }
    long stamp = HexFormat.fromHexDigitsToLong(name, 1, 1 + DIGITS);
    // A key that was copied from another store has a stamp from that store's history.
    return stamp >= 0 && stamp < entry.createRevision().value()
        ? Revision.of(stamp)
        : Revision.ZERO;
  }
}
