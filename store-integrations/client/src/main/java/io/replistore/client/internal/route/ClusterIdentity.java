package io.replistore.client.internal.route;

import io.replistore.api.internal.ExtensionNames;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster that an endpoint belongs to.
 *
 * @param id the ID in its response headers, which a gateway derives from the cluster's name
 * @param history the ID that the members drew at bootstrap; 0 from etcd and from gateways before
 *     0.5.0
 */
record ClusterIdentity(long id, long history) {
  static final ClusterIdentity NONE = new ClusterIdentity(0, 0);

  /** What a gateway attaches to its rejection of a probe. */
  static Optional<ClusterIdentity> in(Map<String, String> replies) {
    return Optional.ofNullable(replies.get(ExtensionNames.CLUSTER))
        .filter(text -> text.matches("[0-9a-f]{32}"))
        .map(text ->
            new ClusterIdentity(
                HexFormat.fromHexDigitsToLong(text, 0, 16),
                HexFormat.fromHexDigitsToLong(text, 16, 32)));
  }

  boolean isKnown() {
    return id != 0;
  }

  /** Whether {@code other} neither contradicts this nor adds to it. */
  boolean covers(ClusterIdentity other) {
    return id == other.id && (other.history == 0 || other.history == history);
  }

  boolean mayBe(ClusterIdentity other) {
    return covers(other) || other.covers(this);
  }

  long mostSpecific() {
    return history == 0 ? id : history;
  }

  @Override
  public String toString() {
    return Long.toHexString(mostSpecific());
  }
}
