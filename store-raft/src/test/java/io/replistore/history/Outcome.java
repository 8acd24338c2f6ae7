package io.replistore.history;

import io.replistore.api.Result;
import io.replistore.api.Revision;
import java.util.Optional;

/** What a client knows of its request in the end. */
public sealed interface Outcome {
  /** It was carried out, and this is the answer. */
  record Ok(Result result) implements Outcome {}

  /** It was not carried out and never will be. */
  record Rejected(Reason reason, String text) implements Outcome {}

  /** It may have been carried out, or may be later; {@code appliedAt} if it certainly was. */
  record Unknown(Optional<Revision> appliedAt, String text) implements Outcome {}

  /** Why a request was refused, as far as checks care. */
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
