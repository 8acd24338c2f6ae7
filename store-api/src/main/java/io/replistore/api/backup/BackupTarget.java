package io.replistore.api.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The destination of scheduled backups: a directory, an object store, or anything else that stores
 * files by name. {@code BackupFolder} in store-core is the implementation for directories.
 *
 * <p>A target is called by one thread at a time, and may block. If it throws, the backup has
 * failed, and is retried later. A call that makes no progress until a timeout also fails the
 * backup: its thread is interrupted, and later calls do not wait for it to return.
 *
 * <p>This sketch stores backups in S3. It uses the AWS SDK, which is not a dependency of
 * Replistore:
 *
 * <pre>{@code
 * record Bucket(S3Client s3, String bucket) implements BackupTarget {
 *   public List<String> list() {
 *     return s3.listObjectsV2Paginator(r -> r.bucket(bucket)).contents().stream()
 *         .map(S3Object::key)
 *         .toList();
 *   }
 *
 *   public void write(String name, Content content) throws IOException {
 *     Path file = Files.createTempFile("backup", null); // S3 needs the length in advance
 *     try {
 *       try (OutputStream out = Files.newOutputStream(file)) {
 *         content.writeTo(out);
 *       }
 *       s3.putObject(r -> r.bucket(bucket).key(name), RequestBody.fromFile(file));
 *     } finally {
 *       Files.delete(file);
 *     }
 *   }
 *
 *   public InputStream read(String name) {
 *     return s3.getObject(r -> r.bucket(bucket).key(name));
 *   }
 *
 *   public void delete(String name) {
 *     s3.deleteObject(r -> r.bucket(bucket).key(name));
 *   }
 * }
 * }</pre>
 */
public interface BackupTarget {
  /**
   * Returns the names of all complete files, in any order. Files that are not backups may be
   * included.
   */
  List<String> list() throws IOException;

  /**
   * Writes the file {@code name} atomically. It must only be listed after {@code content} has
   * returned and the data is durable. If anything throws, it must not be listed, and an existing
   * file with this name must be left intact.
   *
   * @param name letters, digits and the characters {@code . - _} only
   */
  void write(String name, Content content) throws IOException;

  /** Opens the file {@code name} for reading. The caller closes the stream. */
  InputStream read(String name) throws IOException;

  /**
   * Deletes the file {@code name}, if it exists. If this throws, the new backup still counts as
   * successful, and the next one retries the deletion.
   */
  void delete(String name) throws IOException;

  /** The content of a file. */
  @FunctionalInterface
  interface Content {
    /** Writes the whole content to {@code out}, without closing it. */
    void writeTo(OutputStream out) throws IOException;
  }
}
