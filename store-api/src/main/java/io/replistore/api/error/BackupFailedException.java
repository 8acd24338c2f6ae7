package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * A backup could not be written, for example because the target disk is full. The store itself is
 * healthy, and an existing backup at the target is left intact.
 */
public final class BackupFailedException extends UnavailableException {
  private static final long serialVersionUID = 1L;

  private final String target;

  /** Reports that writing to {@code target} failed because of {@code cause}. */
  public BackupFailedException(String target, @Nullable Throwable cause) {
    super(FailureText.of("the backup cannot be written to " + target, cause), cause);
    this.target = target;
  }

  /** Returns the target of the backup; its path if it is a file. */
  public String target() {
    return target;
  }
}
