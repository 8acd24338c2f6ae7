package io.replistore.core.internal.store.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;

/**
 * Writes a file and fsyncs it in small steps. Many file systems flush the dirty pages of all files
 * when one is synced, so an fsync of the Raft log would otherwise wait for a large backup.
 */
final class SyncedOutput extends FilterOutputStream {
  private static final long STEP_BYTES = 4 << 20;

  private final FileChannel file;
  private long unsynced;

  /** Writes to {@code file}, which the caller syncs at the end, and closes. */
  SyncedOutput(FileChannel file) {
    super(Channels.newOutputStream(file));
    this.file = file;
  }

  @Override
  public void write(int one) throws IOException {
    out.write(one);
    unsynced++;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
    unsynced += length;
    if (unsynced >= STEP_BYTES) {
      file.force(false);
      unsynced = 0;
    }
  }
}
