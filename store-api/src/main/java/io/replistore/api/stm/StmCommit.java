package io.replistore.api.stm;

import io.replistore.api.Header;
import io.replistore.api.Result;
import java.util.Objects;

/**
 * The commit of a transaction: its revision and the number of attempts.
 *
 * @param header the response header, with the revision of the writes; if nothing was written, with
 *     the revision at which all reads were valid
 * @param attempts the number of times the function was run
 */
public record StmCommit(Header header, int attempts) implements Result {
  /** Checks that {@code header} is not null. */
  public StmCommit {
    Objects.requireNonNull(header, "header");
  }
}
