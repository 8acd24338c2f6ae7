package io.replistore.core.internal.store.backup.format;

/**
 * How much is in a backup.
 *
 * <pre>
 * keys versions leases
 * </pre>
 *
 * @param keys how many keys exist at its revision
 * @param versions how many versions it holds
 * @param leases how many leases it holds
 */
record BackupCounts(long keys, long versions, long leases) {
  void writeTo(ByteWriter out) {
    out.putNumber(keys);
    out.putNumber(versions);
    out.putNumber(leases);
  }

  static BackupCounts read(ByteReader in) {
    return new BackupCounts(in.getNumber(), in.getNumber(), in.getNumber());
  }
}
