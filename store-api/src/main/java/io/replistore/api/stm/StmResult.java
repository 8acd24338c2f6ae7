package io.replistore.api.stm;

import io.replistore.api.Header;
import io.replistore.api.Result;
import java.util.Objects;

/**
 * The result of a committed transaction.
 *
 * @param value what the function returned in its last run
 * @param commit the revision of the commit and the number of attempts
 * @param <T> the type of the function's result
 */
public record StmResult<T>(T value, StmCommit commit) implements Result {
  /** Checks that no component is null. */
  public StmResult {
    Objects.requireNonNull(value, "value");
    Objects.requireNonNull(commit, "commit");
  }

  @Override
  public Header header() {
    return commit.header();
  }

  /** The number of times the function was run. */
  public int attempts() {
    return commit.attempts();
  }
}
