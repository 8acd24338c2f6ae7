package io.replistore.core.internal.store.storage.memory;

import io.replistore.core.internal.common.util.AvlTree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A key and its value in a tree. */
final class MemoryEntry extends AvlTree<byte[], MemoryEntry> {
  /** The heap overhead per entry: this object and two array headers. */
  private static final int OVERHEAD_BYTES = 72;

  final byte[] key;
  final byte[] value;

  private final long bytes;

  MemoryEntry(byte[] key, byte[] value) {
    this(key, value, null, null);
  }

  private MemoryEntry(
      byte[] key, byte[] value, @Nullable MemoryEntry left, @Nullable MemoryEntry right) {
    super(left, right);
    this.key = key;
    this.value = value;
    this.bytes = OVERHEAD_BYTES + key.length + value.length + bytes(left) + bytes(right);
  }

  /** The bytes that all entries of the tree take together. */
  static long bytes(@Nullable MemoryEntry tree) {
    return tree == null ? 0 : tree.bytes;
  }

  /** The value of {@code key}, or null. */
  static byte @Nullable [] get(@Nullable MemoryEntry tree, byte[] key) {
    MemoryEntry found = find(tree, key);
    return found == null ? null : found.value;
  }

  @Override
  protected byte[] key() {
    return key;
  }

  @Override
  protected int compare(byte[] other) {
    return Arrays.compareUnsigned(other, key);
  }

  @Override
  protected MemoryEntry with(@Nullable MemoryEntry newLeft, @Nullable MemoryEntry newRight) {
    return new MemoryEntry(key, value, newLeft, newRight);
  }
}
