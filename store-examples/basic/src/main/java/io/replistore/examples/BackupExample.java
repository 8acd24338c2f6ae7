package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.backup.BackupResult;
import io.replistore.core.Backup;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherOutputStream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Creates backups and inspects them. */
public final class BackupExample {
  private BackupExample() {}

  /** Creates an encrypted backup and reads it back. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      store.kv().put("/config/rate", "100");
      Path file = Files.createTempFile("backup", null);
      encrypt(store, file);
      Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A manual backup. */
  static void make(ReplicatedStore store) {
    BackupResult backup = store.maintenance().backup(Path.of("/backup/orders"));
    System.out.println(backup.summary().keys() + " keys at revision " + backup.revision());
  }

  /** Scheduled backups, taken by the leader. */
  static void schedule(ReplicatedStore store) {
    BackupFolder folder = new BackupFolder(Path.of("/backup"));
    store.maintenance().scheduleBackups(folder, o -> o.every(Duration.ofMinutes(15)));
  }

  private static void encrypt(ReplicatedStore store, Path file) throws IOException {
    try (OutputStream out = new CipherOutputStream(Files.newOutputStream(file), encrypting())) {
      store.maintenance().backup(out, o -> o);
    }
    Backup backup =
        Backup.open(
            "orders", () -> new CipherInputStream(Files.newInputStream(file), decrypting()));
    System.out.println("encrypted: " + backup.verify().keys() + " keys");
  }

  private static Cipher encrypting() {
    return cipher(Cipher.ENCRYPT_MODE);
  }

  private static Cipher decrypting() {
    return cipher(Cipher.DECRYPT_MODE);
  }

  /** In production, store the key separately and use a new IV for each backup. */
  private static Cipher cipher(int mode) {
    try {
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(mode, new SecretKeySpec(new byte[32], "AES"), new IvParameterSpec(new byte[16]));
      return cipher;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
