package io.replistore.raft.internal.common.notes;

import io.replistore.core.internal.store.members.ClusterVersion;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a member remembers about its upgrade. The previous release deletes {@link Note#UPGRADE} when
 * it opens the directory, so a rollback restarts the window even if no newer member was running to
 * see it. A missing or damaged file has the same effect.
 */
public final class UpgradeNote {
  private static final String FORMAT_LINE = "format=" + ClusterVersion.CURRENT.format() + "\n";
  private static final Pattern ELAPSED = Pattern.compile(FORMAT_LINE + "seconds=([0-9]{1,12})\n");

  /** The text in a directory that this release has created. */
  public static final String NEW = FORMAT_LINE + "new=true\n";

  private final Notes notes;
  private volatile String text;

  /** A restored directory has the current format before its cluster, and no window either. */
  public UpgradeNote(Notes notes, ClusterVersion format) {
    this.notes = notes;
    text = format == ClusterVersion.CURRENT ? NEW : notes.read(Note.UPGRADE).orElse("");
  }

  /** Whether this release created the storage. */
  public boolean isNew() {
    return text.equals(NEW);
  }

  /** How long all members have run this release. */
  public Duration elapsed() {
    Matcher seconds = ELAPSED.matcher(text);
    return Duration.ofSeconds(seconds.lookingAt() ? Long.parseLong(seconds.group(1)) : 0);
  }

  /** Blocks; any thread. */
  public void save(Duration elapsed) {
    String next = FORMAT_LINE + "seconds=" + elapsed.toSeconds() + "\n";
    notes.write(Note.UPGRADE, next);
    text = next;
  }
}
