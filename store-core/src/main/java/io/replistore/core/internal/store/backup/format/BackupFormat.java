package io.replistore.core.internal.store.backup.format;

/** The constants of the format. Changing one of them needs a new version. */
final class BackupFormat {
  /** The newest version that this release reads and writes. */
  static final int VERSION = 2;

  /** The version without TTLs in key versions, as in old backups and in files merged from them. */
  static final int VERSION_WITHOUT_TTLS = 1;

  /** The size at which a block is written. A single large entry can exceed it. */
  static final int BLOCK_BYTES = 128 << 10;

  /** The size of a block header: kind, encoding, two lengths and two checksums. */
  static final int HEAD_BYTES = 18;

  static final int DIGEST_BYTES = 32;

  /** The size of the trailer after the last block: the offset of the marks, and the digest. */
  static final int TRAILER_BYTES = 8 + DIGEST_BYTES;

  /** Blocks of these kinds follow one another in this order. */
  static final byte LEASES = 'L';

  static final byte VERSIONS = 'V';
  static final byte MARKS = 'M';
  static final byte END = 'E';

  /** The block is not compressed. */
  static final byte PLAIN = 0;

  /** The block is compressed with DEFLATE (RFC 1951). */
  static final byte DEFLATED = 1;

  private BackupFormat() {}
}
