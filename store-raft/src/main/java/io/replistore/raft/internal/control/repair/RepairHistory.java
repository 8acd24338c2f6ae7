package io.replistore.raft.internal.control.repair;

import io.replistore.api.error.StorageException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.internal.io.disk.NoteFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The repairs of the last hour, kept across restarts in {@link Note#REPAIRS} as lines of Unix
 * milliseconds. The wall clock only bridges the restart; a running member uses the monotonic one. A
 * damaged file counts as empty, because it must not prevent a repair.
 */
final class RepairHistory {
  private static final Log log = Slf4jLog.of(RepairHistory.class);

  /** More repairs within {@link #WINDOW} point to faulty hardware, which a copy does not fix. */
  private static final int REPAIRS_MAX = 3;

  private static final Duration WINDOW = Duration.ofHours(1);
  private static final int TEXT_CHARS_MAX = 1_024;

  private final Path file;

  /** Not those of the member's disk, which is a stand-in while the directory is damaged. */
  private final Notes notes;

  private final Ticker ticker;

  /** The monotonic times of the repairs. One thread at a time writes it. */
  private volatile List<Long> times = List.of();

  RepairHistory(Path dataDirectory, Ticker ticker) {
    this.file = dataDirectory.resolve(Note.REPAIRS.path());
    this.notes = new NoteFiles(dataDirectory);
    this.ticker = ticker;
  }

  /** Reads the repairs of earlier runs. Blocks. */
  void load() {
    long now = ticker.epochMillis();
    List<Long> ages = read().stream().map(millis -> now - millis).toList();
    times =
        ages.stream()
            .filter(age -> age <= WINDOW.toMillis())
            .map(age -> ticker.nanos() - TimeUnit.MILLISECONDS.toNanos(Math.max(0, age)))
            .toList();
    if (ages.stream().anyMatch(age -> age < 0)) {
      // The clock was set back. Unless they are redated, these repairs count anew at each start.
      save();
    }
  }

  private List<Long> read() {
    try {
      return notes.read(Note.REPAIRS).filter(text -> text.length() <= TEXT_CHARS_MAX).stream()
          .flatMap(String::lines)
          .filter(line -> line.matches("[0-9]{1,18}"))
          .map(Long::valueOf)
          .toList();
    } catch (StorageException e) {
      log.warn("cannot read the times of earlier repairs path={}", file, e);
      return List.of();
    }
  }

  /** Counts a repair. Blocks. */
  void add() {
    times = Stream.concat(recent(), Stream.of(ticker.nanos())).toList();
    save();
  }

  private void save() {
    try {
      notes.write(Note.REPAIRS, text());
    } catch (StorageException e) {
      log.warn("cannot record the repair; a restart will not count it path={}", file, e);
    }
  }

  private String text() {
    long nanos = ticker.nanos();
    long millis = ticker.epochMillis();
    return recent()
        .map(at -> (millis - TimeUnit.NANOSECONDS.toMillis(nanos - at)) + "\n")
        .collect(Collectors.joining());
  }

  boolean isAtLimit() {
    return recent().count() >= REPAIRS_MAX;
  }

  private Stream<Long> recent() {
    long now = ticker.nanos();
    return times.stream().filter(at -> now - at <= WINDOW.toNanos());
  }

  /** What to do about a member that {@link #isAtLimit}. */
  String remedy() {
    return "this member has reached the limit of "
        + REPAIRS_MAX
        + " repairs per hour; check its disk and memory. It repairs itself again if you restart it"
        + " after an hour, or after deleting "
        + file;
  }
}
