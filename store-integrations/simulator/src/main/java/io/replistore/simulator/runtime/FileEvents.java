package io.replistore.simulator.runtime;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What simulated threads do to files. A <i>handle</i> is a channel, a stream or a descriptor. A
 * method that returns a {@link Completion} is called before an operation that may still fail.
 */
public interface FileEvents {
  /** The position of a write that appends. */
  long END = Long.MAX_VALUE;

  /** Runs if the operation has succeeded. */
  @FunctionalInterface
  interface Completion {
    Completion NONE = () -> {};

    void run() throws IOException;
  }

  /** A file, a directory or a symbolic link is created, unless it exists. */
  Completion creating(Path path) throws IOException;

  Completion linking(Path link, Path existing) throws IOException;

  Completion copying(Path target) throws IOException;

  Completion moving(Path source, Path target) throws IOException;

  Completion deleting(Path path) throws IOException;

  /** A file is opened for writing; {@code syncs} if each write is synchronous. */
  Completion opening(Path path, boolean truncates, boolean syncs) throws IOException;

  void opened(Object handle, FileDescriptor descriptor, Path path) throws IOException;

  void writing(Object handle, long position) throws IOException;

  void truncating(Object handle, long size) throws IOException;

  /** From now on, the file can be written and synced without an event. */
  void mapping(Object handle);

  void synced(Object handle) throws IOException;
}
