package io.replistore.core.internal.store.backup.format;

import io.replistore.api.backup.BackupSummary;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.function.Consumer;

/**
 * Writes one backup. Usually a separate thread reads the store, so the two threads share the work,
 * and a slow or blocked target cannot keep the store's snapshot pinned.
 */
public final class BackupWriter implements AutoCloseable {
  private final FileHeader fileHeader;
  private final BlockOutput out;
  private final BlockIndex blockIndex = new BlockIndex();

  private BackupWriter(FileHeader fileHeader, OutputStream out, boolean compresses) {
    this.fileHeader = fileHeader;
    this.out = new BlockOutput(out, compresses);
  }

  /**
   * Writes {@code content} to {@code out}.
   *
   * @param check called periodically; throws to abort reading
   * @param hasThreads whether a thread may be started to read the content
   * @throws IOException if {@code out} fails
   */
  public static BackupSummary write(
      FileHeader fileHeader,
      BackupContent content,
      Runnable check,
      OutputStream out,
      boolean hasThreads)
      throws IOException {
    try (BackupWriter writer = new BackupWriter(fileHeader, out, true)) {
      BackupCounts counts =
          hasThreads
              ? writer.writeFromThread(content, check)
              : writer.writeFromHere(content, check);
      return writer.finish(counts);
    }
  }

  /**
   * Writes {@code content} uncompressed, so that the digest is the same on every machine: the
   * output of zlib differs between implementations.
   */
  public static BackupSummary writeReproducibly(
      FileHeader fileHeader, BackupContent content, OutputStream out) throws IOException {
    try (BackupWriter writer = new BackupWriter(fileHeader, out, false)) {
      return writer.finish(writer.writeFromHere(content, () -> {}));
    }
  }

  private void writeHeader() throws IOException {
    byte[] lines = HeaderCodec.encode(fileHeader);
    out.write(lines, lines.length);
  }

  private BackupCounts writeFromHere(BackupContent content, Runnable check) throws IOException {
    writeHeader();
    try {
      return read(content, check, this::writeUnchecked);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void writeUnchecked(Block block) {
    try {
      write(block);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private BackupCounts writeFromThread(BackupContent content, Runnable check) throws IOException {
    // While the writer is busy, the reader also compresses blocks. From here on, nothing that the
    // store needs waits for the target.
    try (BlockCompressor compressor = new BlockCompressor();
        BlockPipe<Block, BackupCounts> handover =
            new BlockPipe<>(
                "the store", sink -> read(content, check, sink), check, b -> b.pack(compressor))) {
      writeHeader();
      for (Block block = handover.take(); block != null; block = handover.take()) {
        write(block);
      }
      return handover.result();
    }
  }

  private BackupCounts read(BackupContent content, Runnable check, Consumer<Block> sink) {
    BlockBuilder blocks = new BlockBuilder(fileHeader, check, sink);
    content.addTo(blocks);
    return blocks.end();
  }

  private void write(Block block) throws IOException {
    if (block.firstKey() != null) {
      blockIndex.add(block.firstKey(), out.position());
    }
    out.writeBlock(block);
  }

  private BackupSummary finish(BackupCounts counts) throws IOException {
    ByteWriter content = new ByteWriter(BackupFormat.BLOCK_BYTES);
    long marksAt = out.position();
    blockIndex.writeTo(content);
    out.writeBlock(new Block(BackupFormat.MARKS, null, content));
    ByteWriter end = new ByteWriter(BackupFormat.BLOCK_BYTES);
    counts.writeTo(end);
    out.writeBlock(new Block(BackupFormat.END, null, end));
    String digest = HexFormat.of().formatHex(out.finish(marksAt));
    return new BackupSummary(
        fileHeader.header(),
        counts.keys(),
        counts.versions(),
        counts.leases(),
        out.position(),
        digest);
  }

  @Override
  public void close() {
    out.close();
  }
}
