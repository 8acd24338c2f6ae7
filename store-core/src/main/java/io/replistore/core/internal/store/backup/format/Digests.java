package io.replistore.core.internal.store.backup.format;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The digest of a backup. */
final class Digests {
  private Digests() {}

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }
}
