package io.replistore.core.internal.store.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes and reads tables as text, one byte for each character. */
public final class StorageEntries {
  /** Below every key. */
  public static final byte[] START = {};

  private StorageEntries() {}

  public static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  /** A key that sorts in the order of the non-negative {@code number}. */
  public static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
  }

  public static String text(byte[] bytes) {
    return bytes == null ? null : new String(bytes, ISO_8859_1);
  }

  /** Commits one entry. */
  public static void put(OrderedStorage storage, Table table, String key, String value) {
    try (StorageBatch batch = storage.newBatch()) {
      batch.put(table, bytes(key), bytes(value));
      storage.commit(batch);
    }
  }

  /** Commits the removal of one entry. */
  public static void delete(OrderedStorage storage, Table table, String key) {
    try (StorageBatch batch = storage.newBatch()) {
      batch.delete(table, bytes(key));
      storage.commit(batch);
    }
  }

  public static String get(OrderedStorage storage, Table table, String key) {
    return text(storage.get(table, bytes(key)));
  }

  /** All entries of the newest state, as "key=value". */
  public static List<String> entries(OrderedStorage storage, Table table) {
    try (StorageSnapshot snapshot = storage.snapshot()) {
      return entries(snapshot, table);
    }
  }

  public static List<String> entries(StorageSnapshot snapshot, Table table) {
    try (StorageIterator iterator = snapshot.iterator(table, START, null)) {
      return rest(iterator);
    }
  }

  /** The entries from the position of {@code iterator}, as "key=value". */
  public static List<String> rest(StorageIterator iterator) {
    List<String> entries = new ArrayList<>();
    for (; iterator.isValid(); iterator.next()) {
      entries.add(text(iterator.key()) + "=" + text(iterator.value()));
    }
    return entries;
  }
}
