package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import java.util.HexFormat;

/**
 * Lets a reader find the oldest keys of a directory without listing all of it. A writer starts the
 * name of a new key with a stamp: the newest revision that it knows. Concurrent writes commit in
 * any order, so key order is only close to creation order. But each key is created after its stamp,
 * and so are all keys that sort after it.
 *
 * <p>Versions before 0.3.0 write names without a stamp. These sort first, so they are all read.
 */
public final class RevisionStamps {
  private static final HexFormat HEX = HexFormat.of();
  private static final char START = '~';
  private static final int DIGITS = 16;

  private RevisionStamps() {}

  /** The stamp for a key that is about to be created, after {@code known} was committed. */
  public static String next(long known) {
    return START + HEX.toHexDigits(known) + "-";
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
