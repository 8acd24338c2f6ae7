package io.replistore.core.internal.common.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.api.internal.KeyText;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Provides the context from the files, and reads them again when one of them has changed. If the
 * new files cannot be used, the last context stays in use, and the reason is logged once.
 */
public final class WatchedFiles implements Supplier<SSLContext> {
  private static final Log log = Slf4jLog.of(WatchedFiles.class);

  private final ContextFiles files;
  private final Predicate<X509Certificate> accepted;

  @GuardedBy("this")
  private List<Stamp> seen = List.of();

  /** Why the last reload failed, if it did. */
  @GuardedBy("this")
  private String reported = "";

  @GuardedBy("this")
  private @Nullable SSLContext current;

  /**
   * Identifies a version of a file. The key also changes if a symbolic link points to another file.
   */
  private record Stamp(FileTime modified, long size, String key) {}

  public WatchedFiles(ContextFiles files) {
    this(files, certificate -> true);
  }

  private WatchedFiles(ContextFiles files, Predicate<X509Certificate> accepted) {
    this.files = files;
    this.accepted = accepted;
  }

  /** The same files, trusting only peers whose certificate also passes {@code more}. */
  public WatchedFiles accepting(Predicate<X509Certificate> more) {
    return new WatchedFiles(files, accepted.and(more));
  }

  @Override
  public synchronized SSLContext get() {
    SSLContext last = current;
    try {
      // Take the stamps before reading, so that a change during the reading is noticed next time.
      List<Stamp> stamps = stamps();
      if (last == null || !stamps.equals(seen)) {
        SSLContext read = files.read(accepted);
        // Only after success: an unreadable file may get new permissions without a new stamp.
        seen = stamps;
        reported = "";
        current = read;
        log.info("certificates loaded files={}", files.paths());
        return read;
      }
      return last;
    } catch (Throwable e) { // The password comes from the application.
      return onUnusable(last, ApplicationFailures.caught(e));
    }
  }

  @GuardedBy("this")
  private SSLContext onUnusable(@Nullable SSLContext last, Throwable cause) {
    if (last == null
        && cause instanceof FileSystemException e
        && KeyText.isIn(String.valueOf(e.getFile()))) {
      throw new InvalidConfigException(
          "tls",
          KeyText.HIDDEN,
          "needs the path of the key; write the key to a file, or mount the secret as one");
    }
    String reason = KeyText.hide(StoreException.describe(cause));
    if (last == null) {
      String value = cause instanceof FileSystemException e ? e.getFile() : null;
      throw new InvalidConfigException(
          "tls", value == null ? files.paths().toString() : value, "cannot be used, " + reason);
    }
    if (!reason.equals(reported)) {
      reported = reason;
      log.warn(
          "cannot reload certificates; keeping the previous ones files={} reason={}",
          files.paths(),
          reason);
    }
    return last;
  }

  private List<Stamp> stamps() throws IOException {
    List<Stamp> stamps = new ArrayList<>();
    for (Path path : files.paths()) {
      BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
      stamps.add(
          new Stamp(
              attributes.lastModifiedTime(),
              attributes.size(),
              String.valueOf(attributes.fileKey())));
    }
    return stamps;
  }

  @Override
  public String toString() {
    return KeyText.hide("files=" + files.paths());
  }
}
