package io.replistore.cli;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The layout of bbolt, etcd's database: B+ trees of little-endian pages.
 *
 * <pre>
 * page            id(8) type(2) count(2) overflowPages(4) elements data
 * branch element  offset(4) keyLength(4) child(8)
 * leaf element    flags(4) offset(4) keyLength(4) valueLength(4)
 * meta page       magic(4) version(4) pageSize(4) flags(4) root(8) sequence(8) freeList(8)
 *                 pages(8) transaction(8) checksum(8)
 * bucket          root(8) sequence(8), then the page itself if root is 0
 * </pre>
 *
 * <p>Pages 0 and 1 are meta pages. The root tree maps names to buckets. A snapshot is the database
 * followed by its SHA-256 digest.
 */
final class Bolt {
  static final int MAGIC = 0xED0CDAED;
  static final int VERSION = 2;

  static final int HEADER_BYTES = 16;
  static final int ELEMENT_BYTES = 16;
  static final int BUCKET_BYTES = 16;
  static final int META_BYTES = 80;
  static final int DIGEST_BYTES = 32;

  static final short BRANCH = 1;
  static final short LEAF = 2;
  static final short META = 4;
  static final short FREE_LIST = 16;

  /** The flag of a leaf element whose value is a bucket. */
  static final int BUCKET = 1;

  private Bolt() {}

  static ByteBuffer allocate(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The FNV-1a hash of a meta page's fields. */
  static long checksum(ByteBuffer meta) {
    long hash = 0xcbf29ce484222325L;
    for (int i = HEADER_BYTES; i < META_BYTES - Long.BYTES; i++) {
      hash = (hash ^ (meta.get(i) & 0xff)) * 0x100000001b3L;
    }
    return hash;
  }

  static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM must provide SHA-256", e);
    }
  }
}
