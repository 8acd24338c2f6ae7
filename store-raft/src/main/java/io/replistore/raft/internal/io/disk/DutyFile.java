package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.duty.DutyStorage;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code staging/DUTIES}, which older releases delete when they open the directory. It has
 * a fixed size and is overwritten in place, because duties often fail on a full volume. A torn
 * write only delays an alarm.
 */
final class DutyFile implements DutyStorage {
  static final String NAME = "DUTIES";

  /** A second file of this kind, with the time that an empty instance has waited for its name. */
  static final String OVERLAP = "OVERLAP";

  /** A third one, with the time from which a restart causes a corruption check again. */
  static final String CHECK = "CHECK";

  private static final int BYTES = 2_048;

  private final Path directory;
  private final Path file;

  private volatile boolean isClosed;

  @GuardedBy("this")
  private boolean isNameDurable;

  DutyFile(Path directory) {
    this(directory, NAME);
  }

  DutyFile(Path directory, String name) {
    this.directory = directory;
    this.file = directory.resolve(name);
  }

  /** Also allocates a missing file, while the volume is likely to have space. */
  @Override
  public synchronized String load() {
    try {
      if (!Files.exists(file)) {
        write("");
      }
      try (InputStream in = Files.newInputStream(file)) {
        String text = new String(in.readNBytes(BYTES), UTF_8).stripTrailing() + "\n";
        return Checksums.isSealed(text) ? text.substring(0, text.lastIndexOf("checksum=")) : "";
      }
    } catch (IOException e) {
      return ""; // The next save reports a failure that lasts.
    }
  }

  @Override
  public synchronized void save(String text) throws IOException {
    if (isClosed) {
      return;
    }
    try {
      write(text);
      DurableFiles.syncFile(file);
      if (!isNameDurable) {
        DurableFiles.syncDirectory(directory);
        DurableFiles.syncNameIfPossible(directory);
        isNameDurable = true;
      }
    } catch (IOException e) {
      throw new IOException("cannot write " + file, e);
    }
  }

  private void write(String text) throws IOException {
    PrivateFiles.createDirectory(directory);
    String sealed = Checksums.seal(text);
    Files.writeString(file, sealed + " ".repeat(BYTES - sealed.length()), CREATE, WRITE);
  }

  /** Ends all saving, because the path may now belong to another process. */
  void close() {
    isClosed = true;
  }
}
