package io.replistore.api.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Where scheduled backups are kept: a folder, or whatever stores files by their names. {@code
 * BackupFolder} in store-core is the one for folders; docs/operations/backup.md shows one for a
 * store of objects.
 *
 * <p>One thread at a time calls it, which may be blocked. If it throws, the backup has failed, and
 * is tried again later.
 */
public interface BackupTarget {
  /** The names of all files that are complete, in any order. Others than backups do no harm. */
  List<String> list() throws IOException;

  /**
   * Writes the file {@code name}. It must only be listed when {@code content} has returned, and
   * everything is as safe as it will be. If anything throws, it must not be listed, and a file that
   * had this name before must stay.
   *
   * @param name letters, digits and the characters {@code . - _} only
   */
  void write(String name, Content content) throws IOException;

  /** Reads the file {@code name}. The stream will be closed. */
  InputStream read(String name) throws IOException;

  /**
   * Deletes the file {@code name}, if it is there. If this throws, a new backup counts all the
   * same, and the next one tries again.
   */
  void delete(String name) throws IOException;

  /** What goes into a file. */
  @FunctionalInterface
  interface Content {
    /** Writes all of it to {@code out}, and does not close that. */
    void writeTo(OutputStream out) throws IOException;
  }
}
