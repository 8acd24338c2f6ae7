package io.replistore.core.members;

/**
 * The newest release that all members are known to run. It is part of the {@link MemberTable} and
 * never decreases. The leader raises it once every member has reported that release; from then on,
 * older releases reject the data.
 */
public enum ClusterVersion {
  /** Some member may run 0.1.0. */
  V0_1(1),
  /** All members run at least 0.2.0. */
  V0_2(2),
  /** All members run at least 0.3.0. */
  V0_3(3);

  /** The version of this release. */
  public static final ClusterVersion CURRENT = V0_3;

  private final int format;

  ClusterVersion(int format) {
    this.format = format;
  }

  /** Something that may be stored or sent only if all members can read it. */
  public enum Feature {
    /** The requests with which members compare hashes of their data. */
    CORRUPTION_CHECK(V0_3),
    /** Commands that carry a {@link io.replistore.api.WriteCondition}. */
    CONDITIONAL_WRITES(V0_3);

    private final ClusterVersion since;

    Feature(ClusterVersion since) {
      this.since = since;
    }
  }

  /** Whether all members support {@code feature}. */
  public boolean supports(Feature feature) {
    return !isBefore(feature.since);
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
}
