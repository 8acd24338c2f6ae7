package io.replistore.api.internal;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.config.ConfigEdit;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What an operation of {@link Admin} has done. The tools only decide how to present it.
 *
 * @param result what the operation has returned
 * @param unchanged why nothing has changed; empty if something has
 */
public record AdminOutcome<T>(T result, Optional<String> unchanged) {
  /** Implemented by an {@link Admin} that knows whether it has written a configuration. */
  public interface ConfigWriter {
    /** Works like {@link Admin#change(Bytes, Revision, Consumer)}. */
    AdminOutcome<Revision> changeValues(Bytes prefix, Revision seen, Consumer<ConfigEdit> edit);

    /** Works like {@link Admin#revert(Bytes, Revision, Revision)}; {@code seen} is optional. */
    AdminOutcome<Revision> revertValues(Bytes prefix, Revision version, Optional<Revision> seen);

    /**
     * {@code admin} itself, unless an application has wrapped it. Then only a revision after {@code
     * current} shows a write.
     */
    static ConfigWriter of(Admin admin, Supplier<Revision> current) {
      return admin instanceof ConfigWriter own ? own : new Wrapped(admin, current);
    }
  }

  private record Wrapped(Admin admin, Supplier<Revision> current) implements ConfigWriter {
    @Override
    public AdminOutcome<Revision> changeValues(
        Bytes prefix, Revision seen, Consumer<ConfigEdit> edit) {
      return write(prefix, () -> admin.change(prefix, seen, edit));
    }

    @Override
    public AdminOutcome<Revision> revertValues(
        Bytes prefix, Revision version, Optional<Revision> seen) {
      return write(
          prefix,
          () ->
              seen.isPresent()
                  ? admin.revert(prefix, version, seen.get())
                  : admin.revert(prefix, version));
    }

    private AdminOutcome<Revision> write(Bytes prefix, Supplier<Revision> write) {
      Revision before = current.get();
      Revision after = write.get();
      return ofConfig(prefix, after, after.isAfter(before));
    }
  }

  /** The outcome of a change or a revert. */
  public static AdminOutcome<Revision> ofConfig(
      Bytes prefix, Revision revision, boolean isWritten) {
    return of(revision, isWritten, "'" + prefix.utf8() + "' already has these values");
  }

  /** The outcome of a release. */
  public static AdminOutcome<Boolean> ofRelease(boolean isReleased, String name, long token) {
    return of(isReleased, isReleased, "no holder of '" + name + "' has the token " + token);
  }

  /** The outcome of a rerun of one run. */
  public static AdminOutcome<Boolean> ofRerun(boolean isRequested, String job, Instant due) {
    return of(
        isRequested,
        isRequested,
        "the job '"
            + job
            + "' has no missed or failed run due at "
            + due
            + ", or is already repeating it");
  }

  /** The outcome of a rerun of a series. */
  public static AdminOutcome<Integer> ofRerun(int runs, String job, Instant first, Instant last) {
    return of(runs, runs > 0, noFailures(job, first, last) + ", or is already repeating them");
  }

  /** The outcome of a dismissal of a series. */
  public static AdminOutcome<Boolean> ofDismiss(
      boolean isDismissed, String job, Instant first, Instant last) {
    return of(isDismissed, isDismissed, noFailures(job, first, last));
  }

  /** The outcome of a dismissal of a job. */
  public static AdminOutcome<Boolean> ofDismissJob(boolean isDismissed, String job) {
    return of(
        isDismissed,
        isDismissed,
        "the job '" + job + "' does not exist, or a running instance has it");
  }

  /** The outcome of a redrive or a discard. */
  public static AdminOutcome<Integer> ofDeadLetters(int removed, String queue) {
    return of(
        removed,
        removed > 0,
        "the queue '" + queue + "' has no such dead letters, or a consumer has claimed them");
  }

  private static String noFailures(String job, Instant first, Instant last) {
    return "the job '" + job + "' has no missed or failed runs due from " + first + " to " + last;
  }

  private static <T> AdminOutcome<T> of(T result, boolean isChanged, String otherwise) {
    return new AdminOutcome<>(result, isChanged ? Optional.empty() : Optional.of(otherwise));
  }
}
