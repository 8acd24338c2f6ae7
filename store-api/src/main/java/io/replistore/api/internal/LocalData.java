package io.replistore.api.internal;

/**
 * Whether a key that a member lacks counts as absent. Only for Replistore's own modules: it may
 * change in any release.
 */
public enum LocalData {
  /** The member has the cluster's data, although it may lack the latest writes. */
  PRESENT,
  /** The member knows of a cluster, and has not yet applied the log up to its own admission. */
  MISSING,
  /** An initial member without data that knows of no cluster. */
  NO_CLUSTER
}
