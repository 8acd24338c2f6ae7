package io.replistore.core.internal.store.members;

import java.util.List;
import java.util.stream.Stream;

/**
 * The release that a peer, or every member, is known to run. {@link #supports} is the only way to
 * find out what may be stored or sent. A peer reports its version in its message header.
 *
 * <p>The cluster's version is part of the {@link MemberTable} and never decreases. The leader
 * raises it once every member has reported that release and the rollback window has ended; from
 * then on, older releases reject the data.
 */
public enum ClusterVersion {
  /** Some member may run 0.1.0. */
  V0_1(1),
  /** All members run at least 0.2.0. */
  V0_2(2),
  /** All members run at least 0.3.0. */
  V0_3(3),
  /** All members run at least 0.4.0. */
  V0_4(4),
  /** All members run at least 0.5.0. */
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

  /** Something that may be stored or sent only if all its readers support it. */
  public enum Feature {
    /** The header that describes the sender of each request and response. */
    MESSAGE_HEADERS(V0_2),
    /** Rolling back a batch that was written to storage in parts and did not complete. */
    BATCHES_IN_PARTS(V0_2),
    /** The alarm {@code NO_BACKUP} in health reports. */
    BACKUP_ALARM(V0_2),
    /** More than one learner. */
    MULTIPLE_LEARNERS(V0_2),
    /** Incarnation numbers, with which a member rejoins after losing its data. */
    INCARNATIONS(V0_2),
    /** The member change that records a new address. */
    ADDRESS_CHANGES(V0_2),
    /** Autopilot, and its member changes: demoting, forgetting and pausing. */
    AUTOPILOT(V0_2),
    /** Health reports with alarms and states by name. */
    EXTENDED_HEALTH(V0_3),
    /** The requests with which members compare hashes of their data. */
    CORRUPTION_CHECK(V0_3),
    /** Commands that carry a {@link io.replistore.api.internal.WriteCondition}. */
    CONDITIONAL_WRITES(V0_3),
    /** Longer intervals between the heartbeats to an idle learner. */
    RARE_LEARNER_HEARTBEATS(V0_3),
    /** Puts that grant a lease for their key. */
    KEY_TTL(V0_4),
    /** The response to a forwarded write includes the commit index. */
    COMMIT_IN_RESPONSES(V0_4),
    /** Only the entries within its limit count when a write contains a sorted read. */
    LIMITED_SORTS(V0_5),
    /** Log entries with a time, and leases with a deadline on the replicated clock. */
    LEASE_CLOCK(V0_5, "keys with a TTL that need no heap, and whose age survives a leader change");

    private final ClusterVersion since;

    /** What users lack until then; empty if they do not notice. */
    private final String benefit;

    Feature(ClusterVersion since) {
      this(since, "");
    }

    Feature(ClusterVersion since, String benefit) {
      this.since = since;
      this.benefit = benefit;
    }
  }

  /** Whether this version supports {@code feature}. */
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

  /** The release that introduced this version, such as {@code 0.4.0}. */
  public String release() {
    return name().substring(1).replace('_', '.') + ".0";
  }

  /** Describes the features of this release that a cluster at this version cannot use. */
  public List<String> missingFeatures() {
    return Stream.of(Feature.values())
        .filter(feature -> !supports(feature) && !feature.benefit.isEmpty())
        .map(feature -> feature.benefit)
        .toList();
  }
}
