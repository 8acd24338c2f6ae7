package io.replistore.core.internal.store.members;

/**
 * The storage format of a cluster, named after the release that introduced it. A peer reports the
 * newest one that it reads in its message header.
 *
 * <p>The cluster's version is part of the {@link MemberTable} and never decreases. The leader
 * raises it to {@link #MINIMUM} at once, and beyond that once every member has reported the release
 * and the rollback window has ended. Until then, no member may store or send what the lower version
 * lacks.
 */
public enum ClusterVersion {
  /** Has no cluster ID. */
  V0_1(1),
  /** Adds the cluster ID, incarnations, several learners and autopilot. */
  V0_2(2),
  /** Adds conditional writes. */
  V0_3(3),
  /** Adds puts that grant a lease for their key. */
  V0_4(4),
  /** Adds the replicated clock. */
  V0_5(5);

  /** The version of this release. */
  public static final ClusterVersion CURRENT = V0_5;

  /**
   * The oldest version that a cluster runs in. A leader migrates older data to it at once, and a
   * member rejects the peers of older releases.
   */
  public static final ClusterVersion MINIMUM = V0_5;

  private final int format;

  ClusterVersion(int format) {
    this.format = format;
  }

  /** Whether this version is older than {@code other}. */
  public boolean isBefore(ClusterVersion other) {
    return format < other.format;
  }

  /** The newer of the two versions. */
  public ClusterVersion orLater(ClusterVersion other) {
    return isBefore(other) ? other : this;
  }

  /** The storage format that this version introduced. */
  public int format() {
    return format;
  }

  /** The release that introduced this version, such as {@code 0.4.0}. */
  public String release() {
    return name().substring(1).replace('_', '.') + ".0";
  }
}
