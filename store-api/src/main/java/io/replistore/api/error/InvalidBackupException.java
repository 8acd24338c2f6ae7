package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/** A backup cannot be used. Nothing was changed. */
public final class InvalidBackupException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String backup;
  private final Problem problem;

  /** What is wrong with a backup. */
  public enum Problem {
    /** The file is not a backup. */
    NO_BACKUP("is not a backup"),
    /** The backup is truncated, for example by an interrupted copy. Copy it again. */
    CUT_OFF("is truncated"),
    /** The backup is corrupt or was modified. Use another copy, or another backup. */
    CHANGED("was changed after it was written"),
    /** The backup was written by a newer release, in a format that this release cannot read. */
    NEWER("was written by a newer release"),
    /** A file that is needed to assemble the backup is missing from the backup target. */
    INCOMPLETE("is incomplete");

    private final String text;

    Problem(String text) {
      this.text = text;
    }
  }

  /**
   * Reports a {@code problem} with {@code backup}, which is named by its path.
   *
   * @param detail a human-readable description of what was found
   */
  public InvalidBackupException(String backup, Problem problem, String detail) {
    this(backup, problem, detail, null);
  }

  /** Works like {@link #InvalidBackupException(String, Problem, String)}, with a cause. */
  public InvalidBackupException(
      String backup, Problem problem, String detail, @Nullable Throwable cause) {
    super("the backup " + backup + " " + problem.text + ": " + detail, cause);
    this.backup = backup;
    this.problem = problem;
  }

  /** Returns the name of the backup; its path if it is a file. */
  public String backup() {
    return backup;
  }

  /** Returns what is wrong with the backup. */
  public Problem problem() {
    return problem;
  }
}
