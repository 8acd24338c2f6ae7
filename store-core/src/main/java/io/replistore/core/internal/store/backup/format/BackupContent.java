package io.replistore.core.internal.store.backup.format;

/** What goes into a backup: all leases, and then all versions in their order. */
@FunctionalInterface
public interface BackupContent {
  void addTo(BlockBuilder blocks);
}
