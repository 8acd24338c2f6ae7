package io.replistore.core.internal.store.backup.format;

import io.replistore.api.Bytes;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Builds the blocks of a backup. Not thread-safe. */
public final class BlockBuilder {
  /** Spare capacity, so that the entry that fills a block rarely forces a larger array. */
  private static final int SPACE_BYTES = 8 << 10;

  private final Runnable check;
  private final Consumer<Block> sink;
  private final VersionCodec codec;
  private final FileHeader file;
  private ByteWriter content = newContent();
  private @Nullable Bytes firstKey;
  private Bytes lastKey = Bytes.empty();
  private boolean hasVersions;
  private long keys;
  private long versions;
  private long leases;

  /**
   * Passes the blocks of {@code file} to {@code sink}.
   *
   * @param check throws to abort reading
   */
  BlockBuilder(FileHeader file, Runnable check, Consumer<Block> sink) {
    this.check = check;
    this.sink = sink;
    this.codec = new VersionCodec(file.header().revision().value());
    this.file = file;
  }

  /** The header of the file that is being built. */
  public FileHeader file() {
    return file;
  }

  private static ByteWriter newContent() {
    return new ByteWriter(BackupFormat.BLOCK_BYTES + SPACE_BYTES);
  }

  /**
   * Throws if reading must be aborted. Adding entries also checks, once per block; this method is
   * for callers that may read a lot without adding anything.
   */
  public void check() {
    check.run();
  }

  /** Adds a lease. Leases must be added in ID order, before all versions. */
  public void add(BackedUpLease lease) {
    lease.writeTo(content);
    leases++;
    endBlockIfFull(BackupFormat.LEASES);
  }

  /** Adds a version. Versions must be added in key order, newest first within a key. */
  public void add(KeyVersion version) {
    if (!hasVersions) {
      endBlock(BackupFormat.LEASES);
      hasVersions = true;
    }
    if (content.length() == 0) {
      codec.beginBlock();
      firstKey = version.key();
    }
    codec.write(content, file.hasTtls() ? version : version.withTtl(0));
    versions++;
    if (!version.key().equals(lastKey)) {
      lastKey = version.key();
      keys += version.deleted() ? 0 : 1;
    }
    endBlockIfFull(BackupFormat.VERSIONS);
  }

  /** Emits the last block and returns the totals. */
  BackupCounts end() {
    endBlock(hasVersions ? BackupFormat.VERSIONS : BackupFormat.LEASES);
    return new BackupCounts(keys, versions, leases);
  }

  private void endBlockIfFull(byte kind) {
    if (content.length() >= BackupFormat.BLOCK_BYTES) {
      endBlock(kind);
    }
  }

  private void endBlock(byte kind) {
    if (content.length() > 0) {
      check();
      sink.accept(new Block(kind, firstKey, content));
      content = newContent();
      firstKey = null;
    }
  }
}
