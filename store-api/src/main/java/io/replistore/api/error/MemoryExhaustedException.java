package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * The store ran out of memory. No data is damaged. If it happened on one of the store's threads,
 * the store has stopped itself, as {@link io.replistore.api.ReplicatedStore#status()} reports, and
 * the other members continue. Give the JVM more memory, and reopen the store: {@code -Xmx} sets its
 * heap, and {@code -XX:MaxDirectMemorySize} its direct memory. docs/reference/sizing.md lists how
 * much the store needs.
 */
public final class MemoryExhaustedException extends StorageException {
  private static final long serialVersionUID = 1L;

  /** Reports that the operation described by {@code what} ran out of memory. */
  public MemoryExhaustedException(String what, @Nullable Throwable cause) {
    super(what + ": not enough memory; increase the JVM's memory and reopen the store", cause);
  }
}
