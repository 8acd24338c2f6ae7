package io.replistore.core.internal.store.backup.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** A backup that can be opened any number of times. */
public interface BackupSource {
  /** The name used in error messages; for a file, its path. */
  String name();

  /** Opens the backup at its first byte. The caller closes the stream. */
  InputStream open() throws IOException;

  /** The size in bytes; empty if the source does not support random access. */
  default OptionalLong size() throws IOException {
    return OptionalLong.empty();
  }

  /** Opens the backup at {@code offset}. Supported only if {@link #size} is present. */
  default InputStream openAt(long offset) throws IOException {
    throw new UnsupportedOperationException("this backup source does not support random access");
  }

  /** Opens a backup. */
  @FunctionalInterface
  interface Opening {
    InputStream open() throws IOException;
  }

  /** A source backed by {@code opening}, named {@code name} in error messages. */
  static BackupSource of(String name, Opening opening) {
    return new BackupSource() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public InputStream open() throws IOException {
        return opening.open();
      }
    };
  }

  static BackupSource file(Path path) {
    return new BackupSource() {
      @Override
      public String name() {
        return path.toString();
      }

      @Override
      public InputStream open() throws IOException {
        return openAt(0);
      }

      @Override
      public OptionalLong size() throws IOException {
        return OptionalLong.of(Files.size(path));
      }

      @Override
      public InputStream openAt(long offset) throws IOException {
        return Channels.newInputStream(FileChannel.open(path).position(offset));
      }
    };
  }
}
