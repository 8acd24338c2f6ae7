package io.replistore.core.internal.common.value;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;

/**
 * The outcome of a command, identical on every member that applies it. A rejection is an ordinary
 * outcome and changes nothing.
 */
public sealed interface Outcome {
  /**
   * The command was applied.
   *
   * @param result the response
   */
  record Done(Result result) implements Outcome {}

  /**
   * The command was rejected and changed nothing.
   *
   * @param reason the exception to throw to the caller
   */
  record Rejected(StoreException reason) implements Outcome {}

  /**
   * The command was applied, but its response is unavailable: either this is a duplicate and the
   * data for the original response has been compacted, or the combined responses of a batch were
   * too large.
   *
   * @param header the header of the lost response
   */
  record ResponseLost(Header header) implements Outcome {
    public IndeterminateException failure() {
      return new IndeterminateException(
          "the write was applied, but its response is lost: it was compacted since, or too large for its batch",
          header.revision());
    }
  }

  /**
   * This copy was skipped and changed nothing, because an earlier copy may have been applied so
   * long ago that its outcome is no longer remembered.
   *
   * @param index the log index of this copy
   */
  record Forgotten(long index) implements Outcome {}

  /**
   * The result of a command that returns no data.
   *
   * @param header the response header
   */
  record Acknowledged(Header header) implements Result {}
}
