package io.replistore.api.internal;

import io.replistore.api.coordination.FencedLock;

/** A lock that an integration may use to elect a leader. */
public interface LeadershipLock {
  /** The same lock, whose holders are expected to keep it and so are never listed as stuck. */
  FencedLock asLeadership();
}
