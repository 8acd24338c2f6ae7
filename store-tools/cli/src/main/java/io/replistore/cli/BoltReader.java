package io.replistore.cli;

import static io.replistore.cli.MalformedException.check;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Reads a {@link Bolt} database. Pages have no checksums, so every offset and length is checked
 * before it is used, and damage is reported as a {@link MalformedException}.
 */
final class BoltReader {
  private static final int SECTOR_BYTES = 512;
  private static final int PAGE_BYTES_MAX = 64 << 10;
  private static final int DEPTH_MAX = 64;
  private static final int BUCKETS_MAX = 1000;

  /** Anything longer, except a value, is taken for damage: etcd recommends at most 10 MiB. */
  private static final int LENGTH_MAX = 16 << 20;

  private final String name;
  private final RandomFile file;
  private final int pageBytes;
  private final long pages;
  private final boolean hasDigest;
  private final Map<String, Extent> buckets = new LinkedHashMap<>();

  /** A range of bytes in the file. */
  record Extent(long offset, long length) {
    Extent part(long from, long bytes) {
      check(from + bytes <= length, "an entry extends beyond its page");
      return new Extent(offset + from, bytes);
    }
  }

  /** Opens {@code file}, and verifies its digest if it has one. */
  BoltReader(String name, RandomFile file) {
    this.name = name;
    this.file = file;
    ByteBuffer first = meta(0);
    pageBytes = first.getInt(24);
    check(
        Integer.bitCount(pageBytes) == 1
            && pageBytes >= SECTOR_BYTES
            && pageBytes <= PAGE_BYTES_MAX,
        "its page size is invalid");
    // bbolt ignores a damaged meta page, but the other one may describe an older state.
    ByteBuffer second = meta(pageBytes);
    ByteBuffer newest = first.getLong(64) >= second.getLong(64) ? first : second;
    pages = newest.getLong(56);
    check(pages > 0 && pages < Integer.MAX_VALUE, "its page count is invalid");
    requireSize(pages * pageBytes);
    hasDigest = file.size() % SECTOR_BYTES != 0;
    if (hasDigest) {
      verifyDigest(file.size() - file.size() % SECTOR_BYTES);
    }
    new Walk(Bolt.BUCKET, this::addBucket).page(newest.getLong(32), 0);
  }

  /** Whether {@code file} begins like a database. */
  static boolean isDatabase(RandomFile file) {
    return file.size() >= Bolt.HEADER_BYTES + Integer.BYTES
        && file.read(Bolt.HEADER_BYTES, Integer.BYTES).getInt() == Bolt.MAGIC;
  }

  private void requireSize(long bytes) {
    if (file.size() < bytes) {
      throw new InvalidBackupException(
          name, Problem.CUT_OFF, "it has " + file.size() + " bytes, but needs at least " + bytes);
    }
  }

  private ByteBuffer meta(long offset) {
    requireSize(offset + Bolt.META_BYTES);
    ByteBuffer meta = file.read(offset, Bolt.META_BYTES);
    check(meta.getLong(72) == Bolt.checksum(meta), "the checksum of a meta page does not match");
    if (meta.getInt(20) != Bolt.VERSION) {
      throw new InvalidBackupException(
          name, Problem.NEWER, "it has bbolt format " + meta.getInt(20) + ", not " + Bolt.VERSION);
    }
    return meta;
  }

  private void verifyDigest(long end) {
    requireSize(end + Bolt.DIGEST_BYTES);
    check(file.size() == end + Bolt.DIGEST_BYTES, "it has extra bytes at its end");
    MessageDigest digest = Bolt.newDigest();
    file.forEachChunk(end, digest::update);
    check(
        ByteBuffer.wrap(digest.digest()).equals(file.read(end, Bolt.DIGEST_BYTES)),
        "its SHA-256 digest does not match");
  }

  private void addBucket(Bytes key, Extent value) {
    check(buckets.size() < BUCKETS_MAX, "it has too many buckets");
    buckets.put(key.utf8(), value);
  }

  /** Whether it is a snapshot, rather than a copy of a member's database. */
  boolean hasDigest() {
    return hasDigest;
  }

  Iterable<String> buckets() {
    return buckets.keySet();
  }

  boolean has(String bucket) {
    return buckets.containsKey(bucket);
  }

  /** Passes the entries of {@code bucket}, if it exists, to {@code action} in key order. */
  void forEach(String bucket, BiConsumer<Bytes, Extent> action) {
    Extent value = buckets.get(bucket);
    if (value == null) {
      return;
    }
    long root = buffer(value.part(0, Bolt.BUCKET_BYTES)).getLong();
    Walk walk = new Walk(0, action);
    if (root == 0) {
      walk.node(value.part(Bolt.BUCKET_BYTES, value.length() - Bolt.BUCKET_BYTES), 0);
    } else {
      walk.page(root, 0);
    }
  }

  Bytes read(Extent extent) {
    return Bytes.copyOf(buffer(extent));
  }

  /** Reads the value of a key, whose size only etcd's configuration limits. */
  Bytes readValue(Extent extent) {
    return UnsafeBytes.wrap(
        file.readUnbuffered(extent.offset(), length(extent, Integer.MAX_VALUE)).array());
  }

  ByteBuffer buffer(Extent extent) {
    return file.read(extent.offset(), length(extent, LENGTH_MAX));
  }

  private static int length(Extent extent, int lengthMax) {
    if (extent.length() > lengthMax) {
      throw new MalformedException(
          "an entry has " + extent.length() + " bytes, but the limit is " + lengthMax);
    }
    return (int) extent.length();
  }

  private static long unsigned(ByteBuffer buffer, int at) {
    return Integer.toUnsignedLong(buffer.getInt(at));
  }

  /** One traversal of a tree. */
  private final class Walk {
    private final BitSet visited = new BitSet();
    private final int flags;
    private final BiConsumer<Bytes, Extent> action;
    private Bytes previous = Bytes.empty();

    Walk(int flags, BiConsumer<Bytes, Extent> action) {
      this.flags = flags;
      this.action = action;
    }

    void page(long id, int depth) {
      check(id >= 2 && id < pages, "a page number is out of range");
      check(depth < DEPTH_MAX && !visited.get((int) id), "its pages do not form a tree");
      visited.set((int) id);
      ByteBuffer header = file.read(id * pageBytes, Bolt.HEADER_BYTES);
      long span = 1 + unsigned(header, 12);
      check(header.getLong(0) == id && id + span <= pages, "page " + id + " has an invalid header");
      node(new Extent(id * pageBytes, span * pageBytes), depth);
    }

    void node(Extent node, int depth) {
      ByteBuffer header = buffer(node.part(0, Bolt.HEADER_BYTES));
      short type = header.getShort(8);
      int count = Short.toUnsignedInt(header.getShort(10));
      check(type == Bolt.LEAF || type == Bolt.BRANCH, "a page has an invalid type");
      check(count > 0 || (type == Bolt.LEAF && depth == 0), "a page is empty");
      ByteBuffer elements = buffer(node.part(Bolt.HEADER_BYTES, (long) count * Bolt.ELEMENT_BYTES));
      for (int at = 0; at < elements.limit(); at += Bolt.ELEMENT_BYTES) {
        if (type == Bolt.BRANCH) {
          page(elements.getLong(at + 8), depth + 1);
        } else {
          check(elements.getInt(at) == flags, "an entry has invalid flags");
          long keyAt = Bolt.HEADER_BYTES + at + unsigned(elements, at + 4);
          Bytes key = read(node.part(keyAt, unsigned(elements, at + 8)));
          check(key.compareTo(previous) > 0, "its entries are out of order");
          previous = key;
          action.accept(key, node.part(keyAt + key.length(), unsigned(elements, at + 12)));
        }
      }
    }
  }
}
