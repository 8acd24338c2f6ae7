package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * A file whose content the store has acknowledged.
 *
 * @param key the key that it has
 * @param path where the file is
 * @param sha256 the hash of what was imported, in case that the file changes on disk meanwhile
 */
record ImportedFile(Bytes key, Path path, Bytes sha256) {
  static ImportedFile of(SourceFile file, Bytes content) {
    return new ImportedFile(file.key(), file.path(), hash(content));
  }

  /** Whether {@code content} is what was imported. */
  boolean hasContent(Bytes content) {
    return hash(content).equals(sha256);
  }

  private static Bytes hash(Bytes content) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      return Bytes.of(digest.digest(UnsafeBytes.array(content)));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }
}
