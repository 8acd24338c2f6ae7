package io.replistore.api.internal;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.MemberId;
import java.util.Map;

/**
 * The attributes of members, with which gateways and servers inform each other, and the state of
 * this member's data. Only for Replistore's own modules: it may change in any release.
 */
public interface ClusterExtensions {
  /** Returns the extensions of {@code cluster}. A client or a wrapper has no attributes. */
  static ClusterExtensions of(Cluster cluster) {
    return cluster instanceof ClusterExtensions own
        ? own
        : new ClusterExtensions() {
          @Override
          public Map<String, String> attributes(MemberId member) {
            return Map.of();
          }

          @Override
          public void setAttribute(String name, String value) {}
        };
  }

  /**
   * Returns the attributes that {@code member} publishes, for example its client address. This
   * queries the member, and blocks for at most an election timeout. If it does not respond, this
   * returns its last known attributes, or none if it was not queried before.
   */
  Map<String, String> attributes(MemberId member);

  /**
   * Publishes {@code value} under {@code name} in the {@link #attributes} of this member, until the
   * member is closed.
   *
   * @throws io.replistore.api.error.InvalidArgumentException if the name and the value have more
   *     than 4096 characters, or if there are 16 attributes already
   */
  void setAttribute(String name, String value);

  /** Returns what this member's data proves. Does not block. */
  default LocalData localData() {
    return LocalData.PRESENT;
  }
}
