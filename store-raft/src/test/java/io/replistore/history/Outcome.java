package io.replistore.history;

import io.replistore.api.Result;
import io.replistore.api.Revision;
import java.util.Optional;

/** The outcome of a request, as its client knows it. */
public sealed interface Outcome {
  /** It was executed, with this response. */
  record Ok(Result result) implements Outcome {}

  /** It was not executed, and never will be. */
  record Rejected(Reason reason, String text) implements Outcome {}

  /**
   * It may have been executed, or may be later; {@code appliedAt} is present if it certainly was.
   */
  record Unknown(Optional<Revision> appliedAt, String text) implements Outcome {}

  /** Why a request was rejected, as far as the checks distinguish. */
  enum Reason {
    /** The revision is below the compact revision. */
    COMPACTED,
    /** The revision does not exist yet. */
    FUTURE,
    /** There is no such lease. */
    LEASE_NOT_FOUND,
    /** Anything else. */
    OTHER
  }
}
