package io.replistore.raft.internal.data.space;

import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;

/**
 * Carries the ratio of the {@link DiskQuota} over a restart. Only merged files show that ratio, so
 * a member that restarts between a compaction and its merge would otherwise compact again. One
 * thread at a time.
 */
final class RatioNote {
  private static final Log log = Slf4jLog.of(RatioNote.class);

  /** A compaction halves the history, so a much smaller error causes no second one. */
  private static final double ERROR_MAX = 1.0 / 16;

  /**
   * Files that have grown more may hold data that compresses less, and with a ratio that is too
   * high, the history would fill the volume.
   */
  private static final double GROWTH_MAX = 1.25;

  private final Notes notes;
  private double ratio = DiskQuota.NONE.ratio();
  private long stateBytes;

  RatioNote(Notes notes) {
    this.notes = notes;
    notes
        .read(Note.RATIO)
        .ifPresent(text -> {
          String[] fields = text.strip().split(" ", 2);
          ratio = Double.parseDouble(fields[0]);
          stateBytes = Long.parseLong(fields[1]);
        });
  }

  /** The recorded ratio, without a limit, if it still describes files of that size. */
  DiskQuota quotaFor(long fileBytes) {
    return fileBytes <= stateBytes * GROWTH_MAX
        ? new DiskQuota(ratio, Space.UNLIMITED)
        : DiskQuota.NONE;
  }

  /**
   * Writes nothing while no volume limits the history. After a failure, the next measurement tries
   * again.
   */
  void record(SpacePlan plan) {
    DiskQuota quota = plan.history();
    long fileBytes = plan.space().stateBytes();
    boolean hasChanged =
        differs(quota.ratio(), ratio) || differs((double) fileBytes, (double) stateBytes);
    if (hasChanged && plan.measured().isMerged() && quota.bytes() != Space.UNLIMITED) {
      try {
        notes.write(Note.RATIO, quota.ratio() + " " + fileBytes + "\n");
        ratio = quota.ratio();
        stateBytes = fileBytes;
      } catch (StorageException e) {
        log.debug("cannot record the ratio of the state's files", e);
      }
    }
  }

  private static boolean differs(double now, double recorded) {
    return Math.abs(now - recorded) > recorded * ERROR_MAX;
  }
}
