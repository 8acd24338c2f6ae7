package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.internal.Log;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes the leases of a crashed process's sessions, with their safety margins, to its successor in
 * {@link Note#SESSIONS}.
 *
 * <p>A process empties the file before it releases the directory's lock. So if the next holder of
 * the {@linkplain LockIdentity same lock} finds sessions, the kernel has released the lock, and
 * their process has ended. The file is never synced: it proves nothing after a reboot, and the
 * sessions of a torn or missing file expire.
 */
public final class SessionFile {
  private static final Log log = Slf4jLog.of(SessionFile.class);

  /** Bounds the cost of a write. Further sessions expire. */
  static final int SESSIONS_MAX = 10_000;

  private static final int BYTES_MAX = 1 << 20;

  private final DataDirectory directory;
  private final Path path;
  private final Identifier identifier;

  @GuardedBy("this")
  private @Nullable Opened opened;

  /** The file stays open, because its path may come to belong to another directory. */
  private record Opened(RandomAccessFile file, LockIdentity identity) {}

  @FunctionalInterface
  interface Identifier {
    LockIdentity of(Path root) throws IOException;
  }

  SessionFile(DataDirectory directory, Identifier identifier) {
    this.directory = directory;
    this.path = directory.root().resolve(Note.SESSIONS.path());
    this.identifier = identifier;
  }

  /**
   * Returns the sessions of the previous process, if that has certainly ended. Called once.
   *
   * @throws IOException if this disk cannot prove the end of a process
   */
  public synchronized Map<LeaseId, Duration> open() throws IOException {
    LockIdentity identity = identifier.of(directory.root());
    Staging.create(directory.root());
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    opened = new Opened(file, identity);
    byte[] content = new byte[(int) Math.min(file.length(), BYTES_MAX)];
    file.readFully(content);
    return parse(new String(content, UTF_8), identity);
  }

  private Map<LeaseId, Duration> parse(String content, LockIdentity identity) {
    // A kill between a write and its truncation leaves the end of an older text.
    String text = content.substring(0, content.indexOf('\n', content.indexOf("checksum=")) + 1);
    List<String> lines = text.lines().toList();
    // The second line matters only if a store of this JVM has failed to empty the file.
    if (!Checksums.isSealed(text)
        || lines.size() < 3
        || !lines.get(0).equals(scope(identity))
        || lines.get(1).equals(identity.process())) {
      return Map.of();
    }
    Map<LeaseId, Duration> sessions = new LinkedHashMap<>();
    try {
      for (String line : lines.subList(2, lines.size() - 1)) {
        int space = line.indexOf(' ');
        sessions.put(
            LeaseId.of(Long.parseLong(line, 0, space, 16)),
            Duration.parse(line.substring(space + 1)));
      }
      return Collections.unmodifiableMap(sessions);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeParseException e) {
      return Map.of(); // Another release has written it.
    }
  }

  /** A lease ID belongs to one cluster, and a restore creates another one. */
  private String scope(LockIdentity identity) {
    return identity.lock() + " " + ClusterId.text(directory.identity().clusterId().id());
  }

  /** Replaces all sessions, if the file is open. Blocks, but does not sync. */
  public synchronized void save(Map<LeaseId, Duration> sessions) throws IOException {
    if (opened == null) {
      return;
    }
    StringBuilder text = new StringBuilder();
    text.append(scope(opened.identity)).append('\n').append(opened.identity.process()).append('\n');
    sessions.entrySet().stream()
        .limit(SESSIONS_MAX)
        .forEach(one -> text.append("%016x %s\n".formatted(one.getKey().value(), one.getValue())));
    byte[] content = Checksums.seal(text.toString()).getBytes(UTF_8);
    opened.file.seek(0);
    opened.file.write(content);
    opened.file.setLength(content.length);
  }

  /** Must precede the release of the lock, because the holders in this process may still run. */
  synchronized void close() {
    if (opened == null) {
      return;
    }
    try (RandomAccessFile file = opened.file) {
      file.setLength(0);
    } catch (IOException e) {
      log.warn("cannot empty the list of sessions path={}", path, e);
    } finally {
      opened = null;
    }
  }
}
