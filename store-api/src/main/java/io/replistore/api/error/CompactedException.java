package io.replistore.api.error;

import io.replistore.api.Revision;

/**
 * The requested revision is below the compact revision, so it can no longer be read (etcd: {@code
 * required revision has been compacted}).
 */
public final class CompactedException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final transient Revision requested;
  private final transient Revision compactRevision;

  /** Reports a request for {@code requested} after a compaction at {@code compactRevision}. */
  public CompactedException(Revision requested, Revision compactRevision) {
    super(
        requested.equals(compactRevision)
            ? "the store was already compacted at revision " + requested
            : "revision " + requested + " has been compacted; the oldest is " + compactRevision);
    this.requested = requested;
    this.compactRevision = compactRevision;
  }

  /** Returns the requested revision. */
  public Revision requested() {
    return requested;
  }

  /** Returns the oldest revision that can still be read. */
  public Revision compactRevision() {
    return compactRevision;
  }
}
