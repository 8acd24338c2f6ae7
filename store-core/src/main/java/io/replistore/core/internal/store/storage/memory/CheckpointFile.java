package io.replistore.core.internal.store.storage.memory;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.PrivateFiles;
import io.replistore.core.internal.store.storage.Table;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint of the in-memory storage: a directory with one file.
 *
 * <pre>
 * magic (4)  format version (4)
 * for each table:  its name (length, UTF)
 *                  for each entry:  key length (4)  key  value length (4)  value
 *                  -1 (4)
 * CRC32C of everything before (4)
 * </pre>
 */
final class CheckpointFile {
  private static final String FILE_NAME = "tables";
  private static final int MAGIC = 0x52535431; // "RST1"
  private static final int FORMAT_VERSION = 1;
  private static final int END_OF_TABLE = -1;
  private static final int BUFFER_BYTES = 1 << 16;

  private CheckpointFile() {}

  static void write(MemoryState state, Path directory) throws IOException {
    if (Files.exists(directory)) {
      throw new FileAlreadyExistsException(directory.toString());
    }
    PrivateFiles.createDirectory(directory);
    CRC32C checksum = new CRC32C();
    Path file = directory.resolve(FILE_NAME);
    try (CheckedOutputStream checked =
            new CheckedOutputStream(
                new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES), checksum);
        DataOutputStream out = new DataOutputStream(checked)) {
      out.writeInt(MAGIC);
      out.writeInt(FORMAT_VERSION);
      for (Table table : Table.values()) {
        out.writeUTF(table.familyName());
        writeEntries(out, state.root(table));
        out.writeInt(END_OF_TABLE);
      }
      out.writeInt((int) checksum.getValue());
    }
    DurableFiles.syncTree(directory);
  }

  private static void writeEntries(DataOutputStream out, @Nullable MemoryEntry tree)
      throws IOException {
    if (tree == null) {
      return;
    }
    writeEntries(out, tree.left);
    writeBytes(out, tree.key);
    writeBytes(out, tree.value);
    writeEntries(out, tree.right);
  }

  private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static MemoryState read(Path directory) throws IOException {
    Path file = directory.resolve(FILE_NAME);
    long fileBytes = Files.size(file);
    CRC32C checksum = new CRC32C();
    try (CheckedInputStream checked =
            new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES), checksum);
        DataInputStream in = new DataInputStream(checked)) {
      require(
          in.readInt() == MAGIC, "the checkpoint was not written by an in-memory storage", file);
      require(in.readInt() == FORMAT_VERSION, "the checkpoint has an unknown format", file);
      MemoryState state = readTables(new EntryReader(in, file, fileBytes));
      int expected = (int) checksum.getValue();
      require(in.readInt() == expected, "the checkpoint's checksum does not match", file);
      require(in.read() < 0, "the checkpoint has trailing bytes", file);
      return state;
    } catch (EOFException | UTFDataFormatException e) {
      throw new CorruptionException("the checkpoint is truncated or corrupt: " + file, e);
    }
  }

  private static MemoryState readTables(EntryReader reader) throws IOException {
    MemoryState.Builder state = MemoryState.EMPTY.toBuilder();
    for (Table table : Table.values()) {
      require(
          reader.in.readUTF().equals(table.familyName()),
          "the checkpoint has an unknown table",
          reader.file);
      for (byte[] key = reader.bytesOrEnd(); key != null; key = reader.bytesOrEnd()) {
        state.put(table, key, reader.bytes());
      }
    }
    return state.build();
  }

  private static void require(boolean condition, String what, Path file) {
    if (!condition) {
      throw new CorruptionException(what + ": " + file);
    }
  }

  /** Reads length-prefixed arrays. Lengths are untrusted until the checksum is verified. */
  private record EntryReader(DataInputStream in, Path file, long fileBytes) {
    /** The next array, or null at the end of the table. */
    byte @Nullable [] bytesOrEnd() throws IOException {
      int length = in.readInt();
      return length == END_OF_TABLE ? null : bytes(length);
    }

    byte[] bytes() throws IOException {
      return bytes(in.readInt());
    }

    private byte[] bytes(int length) throws IOException {
      require(
          length >= 0 && length <= fileBytes, "the checkpoint has an invalid entry length", file);
      byte[] bytes = new byte[length];
      in.readFully(bytes);
      return bytes;
    }
  }
}
