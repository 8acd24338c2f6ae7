package io.replistore.api.kv;

import io.replistore.api.Revision;
import java.util.Optional;

/**
 * Bounds, all inclusive, on the revisions of the entries that a range returns.
 *
 * @param minMod the lowest modRevision
 * @param maxMod the highest modRevision
 * @param minCreate the lowest createRevision
 * @param maxCreate the highest createRevision
 */
public record RevisionFilter(
    Optional<Revision> minMod,
    Optional<Revision> maxMod,
    Optional<Revision> minCreate,
    Optional<Revision> maxCreate) {

  /** Accepts every entry. */
  public static final RevisionFilter NONE =
      new RevisionFilter(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
}
