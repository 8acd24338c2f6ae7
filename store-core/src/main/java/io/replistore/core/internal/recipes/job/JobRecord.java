package io.replistore.core.internal.recipes.job;

import static io.replistore.core.internal.recipes.job.Times.text;
import static io.replistore.core.internal.recipes.job.Times.time;
import static io.replistore.core.internal.recipes.job.Times.timeOrNull;

import io.replistore.api.Bytes;
import io.replistore.api.admin.JobSummary.Outcome;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * What the store remembers of a job for one partition. It is one line of text, with times in epoch
 * milliseconds and a hyphen for none:
 *
 * <pre>
 * 1 SEQUENCE TOKEN held|released UPDATED NEXT CREATED LAST_SUCCESS PARTITIONS FAILURES
 *   [DUE START END OUTCOME INSTANCE]
 * </pre>
 *
 * @param sequence increases with each change, and is padded, so a later value sorts after an
 *     earlier
 * @param token the fencing token of the owner
 * @param isReleased whether that owner has handed over, and so has started nothing after this
 * @param next the due time of the first run that has not started, or that is to be repeated
 * @param partitions how many the job has on that owner
 */
public record JobRecord(
    long sequence,
    long token,
    boolean isReleased,
    Instant updated,
    Instant next,
    Instant created,
    @Nullable Instant lastSuccess,
    int partitions,
    Failures failures,
    @Nullable LastRun last) {
  /** A run that has not ended this often may be what kills its instances. */
  public static final int ATTEMPTS_MAX = 3;

  private static final String LAYOUT = "1";

  public static JobRecord first(Instant now) {
    return new JobRecord(0, 0, false, now, now, now, null, 1, Failures.NONE, null);
  }

  /** Whether the last run was cut short, and no owner has yet given up on it. */
  public boolean isUnfinished() {
    return last != null
        && (last.outcome() == Outcome.RUNNING
            || (last.outcome() == Outcome.INTERRUPTED && !next.isAfter(last.due())));
  }

  /** How often the run that was {@code due} has crashed. A run in progress counts as one. */
  public int crashesAt(Instant due) {
    boolean isOpen = last != null && last.outcome() == Outcome.RUNNING;
    return isLastDueAt(due) ? failures.crashes() + (isOpen ? 1 : 0) : 0;
  }

  public boolean isLastDueAt(Instant due) {
    return last != null && last.due().equals(due);
  }

  public JobRecord adopted(long newToken, int count, Instant now) {
    LastRun run = last;
    Failures open = failures.withRerun(failures.rerun(), false);
    if (run != null && run.outcome() == Outcome.RUNNING) {
      run = run.ended(null, Outcome.INTERRUPTED);
      open = open.after(run).withCrashes(open.crashes() + 1);
    }
    return new JobRecord(
        sequence + 1, newToken, false, now, next, created, lastSuccess, count, open, run);
  }

  public JobRecord withFailures(Failures open) {
    return new JobRecord(
        sequence + 1,
        token,
        isReleased,
        updated,
        next,
        created,
        lastSuccess,
        partitions,
        open,
        last);
  }

  public JobRecord released(Instant now) {
    return new JobRecord(
        sequence + 1, token, true, now, next, created, lastSuccess, partitions, failures, last);
  }

  public JobRecord withNext(Instant due, Instant now) {
    return new JobRecord(
        sequence + 1,
        token,
        isReleased,
        now,
        due,
        created,
        lastSuccess,
        partitions,
        failures,
        last);
  }

  public JobRecord withLast(LastRun run) {
    return new JobRecord(
        sequence + 1,
        token,
        isReleased,
        updated,
        next,
        created,
        lastSuccess,
        partitions,
        isLastDueAt(run.due()) ? failures : failures.withCrashes(0),
        run);
  }

  public JobRecord withSuccess(Instant end) {
    return new JobRecord(
        sequence + 1, token, isReleased, updated, next, created, end, partitions, failures, last);
  }

  /** An interrupted run that is not repeated keeps its details. */
  public JobRecord withMissed(Instant due, String instance) {
    return isLastDueAt(due)
        ? this
        : withLast(new LastRun(due, null, null, Outcome.MISSED, instance));
  }

  public Bytes encode() {
    StringJoiner line = new StringJoiner(" ");
    line.add(LAYOUT).add(HexFormat.of().toHexDigits(sequence)).add(Long.toString(token));
    line.add(isReleased ? "released" : "held");
    line.add(text(updated)).add(text(next)).add(text(created)).add(text(lastSuccess));
    line.add(Integer.toString(partitions)).add(failures.encode());
    if (last != null) {
      line.add(text(last.due())).add(text(last.start())).add(text(last.end()));
      line.add(last.outcome().name()).add(last.instance());
    }
    return Bytes.utf8(line.toString());
  }

  /** Empty for any other value, which must not stop the job. */
  public static Optional<JobRecord> decode(Bytes value) {
    String[] field = value.utf8().split(" ", 15);
    if (!field[0].equals(LAYOUT) || (field.length != 10 && field.length != 15)) {
      return Optional.empty();
    }
    try {
      LastRun last =
          field.length == 10
              ? null
              : new LastRun(
                  time(field[10]),
                  timeOrNull(field[11]),
                  timeOrNull(field[12]),
                  Outcome.valueOf(field[13]),
                  field[14]);
      return Optional.of(
          new JobRecord(
              HexFormat.fromHexDigitsToLong(field[1]),
              Long.parseLong(field[2]),
              field[3].equals("released"),
              time(field[4]),
              time(field[5]),
              time(field[6]),
              timeOrNull(field[7]),
              Integer.parseInt(field[8]),
              Failures.decode(field[9]),
              last));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
