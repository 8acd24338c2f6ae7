package io.replistore.core.internal.store.backup.format;

import io.replistore.api.error.InvalidBackupException;
import io.replistore.api.error.InvalidBackupException.Problem;
import io.replistore.api.error.StorageException;
import io.replistore.api.internal.ApplicationFailures;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Arrays;

/** Reads the bytes of a backup and computes their digest. */
public final class BackupInput extends FilterInputStream {
  private static final int BUFFER_BYTES = 64 << 10;

  /**
   * Above this length a buffer grows as bytes arrive, because the input may be shorter than
   * claimed.
   */
  private static final int BELIEVED_BYTES_MAX = 1 << 20;

  private static final int ETCDCTL_BLOCK_BYTES = 512;

  /** Wraps the application's stream and converts its other exceptions to IOException. */
  private static final class Source extends FilterInputStream {
    Source(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      try {
        return super.read(bytes, offset, length);
      } catch (IOException e) {
        throw e;
      } catch (Throwable e) {
        // Object store clients throw their own exceptions.
        throw new IOException(ApplicationFailures.caught(e));
      }
    }
  }

  private final String backup;
  private final MessageDigest digest = Digests.sha256();
  private long position;

  BackupInput(String backup, InputStream in) {
    super(new BufferedInputStream(new Source(in), BUFFER_BYTES));
    this.backup = backup;
  }

  static BackupInput open(BackupSource source) {
    try {
      return new BackupInput(source.name(), source.open());
    } catch (IOException e) {
      throw failure(source.name(), e);
    } catch (Throwable e) {
      throw failure(source.name(), ApplicationFailures.unchecked(e));
    }
  }

  public static StorageException failure(String backup, Exception cause) {
    return new StorageException("the backup " + backup + " cannot be read", cause);
  }

  String backup() {
    return backup;
  }

  long position() {
    return position;
  }

  /** Returns the digest of the bytes read so far, and resets it. */
  byte[] digest() {
    return digest.digest();
  }

  @Override
  public int read() throws IOException {
    int read = super.read();
    if (read >= 0) {
      digest.update((byte) read);
      position++;
    }
    return read;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = super.read(bytes, offset, length);
    if (count > 0) {
      digest.update(bytes, offset, count);
      position += count;
    }
    return count;
  }

  /** The next {@code count} bytes. */
  byte[] readExactly(int count) {
    try {
      byte[] bytes = count <= BELIEVED_BYTES_MAX ? new byte[count] : readNBytes(count);
      int length = count <= BELIEVED_BYTES_MAX ? readNBytes(bytes, 0, count) : bytes.length;
      if (length < count) {
        throw new InvalidBackupException(
            backup, Problem.CUT_OFF, "it ends after " + position + " bytes");
      }
      return bytes;
    } catch (IOException e) {
      throw failure(backup, e);
    }
  }

  /**
   * Checks that nothing follows except the suffix that {@code etcdctl} expects on a snapshot: zero
   * padding to the next full block, and a digest.
   */
  void checkEnd() {
    int padding = (int) (-position & (ETCDCTL_BLOCK_BYTES - 1));
    int added = padding + BackupFormat.DIGEST_BYTES;
    try {
      byte[] rest = readNBytes(added + 1);
      boolean isOfEtcdctl =
          rest.length == added && Arrays.equals(rest, 0, padding, new byte[padding], 0, padding);
      if (rest.length > 0 && !isOfEtcdctl) {
        throw changed("it has unexpected trailing bytes");
      }
    } catch (IOException e) {
      throw failure(backup, e);
    }
  }

  InvalidBackupException changed(String detail) {
    return new InvalidBackupException(backup, Problem.CHANGED, detail);
  }

  @Override
  public void close() {
    try {
      super.close();
    } catch (IOException e) {
      throw failure(backup, e);
    }
  }
}
