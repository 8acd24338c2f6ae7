package io.replistore.api.stm;

import io.replistore.api.error.ConflictException;
import io.replistore.api.error.InvalidArgumentException;
import java.util.Objects;

/**
 * Options for running a transaction function.
 *
 * <pre>{@code
 * stm.run(o -> o.isolation(Isolation.REPEATABLE_READS).attemptsMax(5), tx -> ...);
 * }</pre>
 *
 * @param isolation the isolation level
 * @param attemptsMax the maximum number of attempts before the call throws {@link
 *     ConflictException}; at least 1
 */
public record StmOptions(Isolation isolation, int attemptsMax) {
  /** {@link Isolation#SERIALIZABLE_SNAPSHOT}, and at most 100 attempts. */
  public static final StmOptions DEFAULT = new StmOptions(Isolation.SERIALIZABLE_SNAPSHOT, 100);

  /**
   * Validates the options.
   *
   * @throws InvalidArgumentException if {@code attemptsMax} is not positive
   */
  public StmOptions {
    Objects.requireNonNull(isolation, "isolation");
    if (attemptsMax < 1) {
      throw new InvalidArgumentException(
          "attemptsMax", Integer.toString(attemptsMax), "must be at least 1");
    }
  }

  /** Sets the isolation level. */
  public StmOptions isolation(Isolation changed) {
    return new StmOptions(changed, attemptsMax);
  }

  /**
   * Runs the function at most {@code attempts} times.
   *
   * @throws InvalidArgumentException if {@code attempts} is not positive
   */
  public StmOptions attemptsMax(int attempts) {
    return new StmOptions(isolation, attempts);
  }
}
