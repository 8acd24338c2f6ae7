package io.replistore.cli;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes a {@link Bolt} database bottom-up, with one unfinished page per level in memory. */
final class BoltWriter implements AutoCloseable {
  private static final int PAGE_BYTES = 4096;
  private static final int FREE_LIST_PAGE = 2;
  private static final int FIRST_TREE_PAGE = 3;

  /** bbolt panics when it rebalances a branch that has a single child. */
  private static final int ELEMENTS_MIN = 2;

  /** The pages of the trees. The meta pages precede them, but are known last. */
  private final RandomFile trees = RandomFile.temporary();

  private final SortedMap<String, Long> roots = new TreeMap<>();

  /** In a leaf, a key and its value. In a branch, a child and its first key. */
  private record Element(Bytes key, Bytes value, long child) {
    int bytes() {
      return Bolt.ELEMENT_BYTES + key.length() + value.length();
    }
  }

  /** Adds a bucket. {@code entries} must supply its keys in order. */
  void bucket(String name, Consumer<BiConsumer<Bytes, Bytes>> entries) {
    Level leaves = new Level(Bolt.LEAF, 0);
    entries.accept((key, value) -> leaves.add(new Element(key, value, 0)));
    roots.put(name, leaves.finish());
  }

  void bucket(String name, Map<Bytes, Bytes> entries) {
    bucket(name, new TreeMap<>(entries)::forEach);
  }

  /** Writes the database and its digest to {@code target}. */
  void writeSnapshot(OutputStream target) throws IOException {
    Level buckets = new Level(Bolt.LEAF, Bolt.BUCKET);
    roots.forEach((name, root) -> {
      Bytes bucket = Bytes.copyOf(Bolt.allocate(Bolt.BUCKET_BYTES).putLong(0, root));
      buckets.add(new Element(Bytes.utf8(name), bucket, 0));
    });
    long root = buckets.finish();
    MessageDigest digest = Bolt.newDigest();
    OutputStream out = new DigestOutputStream(target, digest);
    try {
      write(meta(0, root), out);
      write(meta(1, root), out);
      write(page(FREE_LIST_PAGE, Bolt.FREE_LIST, 0, 1).clear(), out);
      trees.forEachChunk(trees.size(), chunk -> write(chunk, out));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    target.write(digest.digest());
  }

  private static void write(ByteBuffer chunk, OutputStream out) {
    try {
      out.write(chunk.array(), chunk.arrayOffset(), chunk.remaining());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ByteBuffer meta(int id, long root) {
    ByteBuffer meta = page(id, Bolt.META, 0, 1);
    meta.putInt(Bolt.MAGIC).putInt(Bolt.VERSION).putInt(PAGE_BYTES).putInt(0);
    meta.putLong(root).putLong(0).putLong(FREE_LIST_PAGE).putLong(nextPage()).putLong(id);
    return meta.putLong(Bolt.checksum(meta)).clear();
  }

  private static ByteBuffer page(long id, short type, int count, int span) {
    ByteBuffer page = Bolt.allocate(span * PAGE_BYTES);
    return page.putLong(id).putShort(type).putShort((short) count).putInt(span - 1);
  }

  private long nextPage() {
    return FIRST_TREE_PAGE + trees.size() / PAGE_BYTES;
  }

  @Override
  public void close() {
    trees.close();
  }

  /** The unfinished page of one level of a tree. */
  private final class Level {
    private final short type;
    private final int flags;
    private final List<Element> pending = new ArrayList<>();
    private int pendingBytes = Bolt.HEADER_BYTES;
    private @Nullable Level parent;

    Level(short type, int flags) {
      this.type = type;
      this.flags = flags;
    }

    void add(Element element) {
      pending.add(element);
      pendingBytes += element.bytes();
      if (pendingBytes > PAGE_BYTES && pending.size() >= 2 * ELEMENTS_MIN) {
        if (parent == null) {
          parent = new Level(Bolt.BRANCH, 0);
        }
        // The rest ensures that the last page has enough elements too.
        parent.add(writePage(pending.size() - ELEMENTS_MIN));
      }
    }

    /** Writes the rest of the tree, and returns its root page. */
    long finish() {
      Element last = writePage(pending.size());
      if (parent == null) {
        return last.child();
      }
      parent.add(last);
      return parent.finish();
    }

    private Element writePage(int count) {
      List<Element> elements = pending.subList(0, count);
      int bytes = elements.stream().mapToInt(Element::bytes).sum();
      long id = nextPage();
      ByteBuffer page = page(id, type, count, (Bolt.HEADER_BYTES + bytes - 1) / PAGE_BYTES + 1);
      int dataAt = Bolt.HEADER_BYTES + count * Bolt.ELEMENT_BYTES;
      for (Element element : elements) {
        byte[] key = UnsafeBytes.array(element.key());
        byte[] value = UnsafeBytes.array(element.value());
        int offset = dataAt - page.position();
        if (type == Bolt.LEAF) {
          page.putInt(flags).putInt(offset).putInt(key.length).putInt(value.length);
        } else {
          page.putInt(offset).putInt(key.length).putLong(element.child());
        }
        page.put(dataAt, key).put(dataAt + key.length, value);
        dataAt += key.length + value.length;
      }
      trees.append(page.clear());
      Bytes first = count == 0 ? Bytes.empty() : elements.getFirst().key();
      elements.clear();
      pendingBytes -= bytes;
      return new Element(first, Bytes.empty(), id);
    }
  }
}
