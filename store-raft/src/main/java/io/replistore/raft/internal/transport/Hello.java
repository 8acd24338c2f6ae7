package io.replistore.raft.internal.transport;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The handshake message of the connecting side. The rejection texts are part of the protocol.
 *
 * @param cluster its cluster name; empty to query the peer's
 * @param from its name
 * @param to the name of the member that it wants to reach; empty if any member of the cluster will
 *     do
 */
public record Hello(String cluster, String from, String to) {
  private static final String ANOTHER_MEMBER = "another member: ";
  private static final String ANOTHER_CLUSTER = "another cluster: ";
  private static final String CLUSTER = "this is cluster: ";

  /** Releases that do not know the name query reject it as coming from another cluster. */
  private static final Pattern RESPONSE =
      Pattern.compile("(?:" + CLUSTER + "|another cluster: , not )([A-Za-z0-9._-]+)");

  public static Hello of(LocalMember local, RemoteMember remote) {
    return new Hello(local.cluster(), local.name(), remote.name());
  }

  /**
   * Whether the rejected peer was only probing an address for a member, or querying the cluster
   * name. That is routine while members are being discovered or have moved.
   */
  public static boolean isSearch(String rejection) {
    return rejection.startsWith(ANOTHER_MEMBER) || rejection.startsWith(CLUSTER);
  }

  /** What the {@code rejection} that a caller has received reveals about the other member. */
  public static ConnectFailure failureOf(String rejection) {
    if (rejection.contains(ANOTHER_MEMBER)) {
      return ConnectFailure.OTHER_MEMBER;
    }
    return rejection.contains(ANOTHER_CLUSTER)
        ? ConnectFailure.REJECTED
        : ConnectFailure.INCONCLUSIVE;
  }

  /** The cluster name, if the {@code reason} for which a connection closed contains it. */
  public static Optional<String> clusterIn(String reason) {
    return RESPONSE.matcher(reason).results().map(response -> response.group(1)).findFirst();
  }

  /** Why {@code local} rejects the sender; empty if it accepts it. */
  public Optional<String> rejectedBy(LocalMember local) {
    // Peers may already contact a member that is still querying the name; that is not an error.
    if (cluster.isEmpty() || local.cluster().isEmpty()) {
      return Optional.of(CLUSTER + local.cluster());
    }
    if (!cluster.equals(local.cluster())) {
      return Optional.of(
          ANOTHER_CLUSTER + cluster + ", not " + local.cluster() + ", from member " + from);
    }
    if (!to.isEmpty() && !to.equals(local.name())) {
      return Optional.of(ANOTHER_MEMBER + local.name() + " is here, not " + to);
    }
    return Optional.empty();
  }
}
