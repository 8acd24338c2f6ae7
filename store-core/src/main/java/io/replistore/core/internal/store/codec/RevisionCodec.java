package io.replistore.core.internal.store.codec;

/**
 * Keys of the table of revisions: main revision (8 bytes), then sub revision (4 bytes), so that the
 * table is in the order in which the changes happened.
 */
public final class RevisionCodec {
  private static final int LENGTH = 12;

  private RevisionCodec() {}

  /** The key of the change {@code sub} of revision {@code main}. */
  public static byte[] encode(long main, int sub) {
    byte[] key = new byte[LENGTH];
    BigEndian.putLong(key, 0, main);
    BigEndian.putInt(key, 8, sub);
    return key;
  }

  /** The lowest key of revision {@code main}. */
  public static byte[] lowest(long main) {
    return encode(main, 0);
  }

  public static long main(byte[] key) {
    Layout.checkExactLength(key, LENGTH, "a revision key");
    return BigEndian.getLong(key, 0);
  }

  public static int sub(byte[] key) {
    Layout.checkExactLength(key, LENGTH, "a revision key");
    return BigEndian.getInt(key, 8);
  }
}
