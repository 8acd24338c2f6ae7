package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.PrivateFiles;
import io.replistore.raft.internal.io.jraft.UpgradeStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code staging/UPGRADE}. Release 0.4.0 deletes {@code staging} when it opens the
 * directory, so a rollback restarts the window even if no newer member was running to see it. A
 * missing or damaged file has the same effect.
 */
final class UpgradeFile implements UpgradeStorage {
  static final String NAME = "UPGRADE";

  private static final String FORMAT_LINE = "format=" + ClusterVersion.CURRENT.format() + "\n";
  private static final String NEW = Checksums.seal(FORMAT_LINE + "new=true\n");
  private static final Pattern ELAPSED = Pattern.compile(FORMAT_LINE + "seconds=([0-9]{1,12})\n");

  private final Path directory;
  private final Path file;
  private volatile String text = "";

  UpgradeFile(Path directory) {
    this.directory = directory;
    this.file = directory.resolve(NAME);
  }

  /** Marks a directory that this release has just created. Not worth a sync at startup. */
  void create() throws IOException {
    PrivateFiles.createDirectory(directory);
    Files.writeString(file, NEW);
    text = NEW;
  }

  /** A restored directory has the current format before its cluster, and no window either. */
  void load(ClusterVersion format) {
    if (format == ClusterVersion.CURRENT) {
      text = NEW;
      return;
    }
    try {
      String found = new String(Files.readAllBytes(file), UTF_8);
      text = Checksums.isSealed(found) ? found : "";
    } catch (IOException _) {
      text = ""; // The next save reports a failure that lasts.
    }
  }

  @Override
  public boolean isNew() {
    return text.equals(NEW);
  }

  @Override
  public Duration elapsed() {
    Matcher seconds = ELAPSED.matcher(text);
    return Duration.ofSeconds(seconds.lookingAt() ? Long.parseLong(seconds.group(1)) : 0);
  }

  @Override
  public void save(Duration elapsed) throws IOException {
    String next = Checksums.seal(FORMAT_LINE + "seconds=" + elapsed.toSeconds() + "\n");
    try {
      if (!Files.isDirectory(directory)) {
        PrivateFiles.createDirectory(directory);
        DurableFiles.syncNameIfPossible(directory);
      }
      DurableFiles.replace(file, next.getBytes(UTF_8));
    } catch (IOException e) {
      throw new IOException("cannot write " + file, e);
    }
    text = next;
  }
}
