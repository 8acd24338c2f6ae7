package io.replistore.client.internal.route;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which cluster a client belongs to, so that one wrong address cannot take it to another.
 */
final class ClusterVote {
  private final Collection<Endpoint> endpoints;

  /** The clusters that have existed beside this client's, and so are not its successors. */
  private final Set<ClusterIdentity> strays = new HashSet<>();

  /** {@code endpoints} is a live view. */
  ClusterVote(Collection<Endpoint> endpoints) {
    this.endpoints = endpoints;
  }

  /** Records a response of {@code other}. Returns whether a client of {@code own} may use it. */
  boolean admits(ClusterIdentity own, ClusterIdentity other) {
    if (own.equals(other)) {
      strays.clear();
      rivalsOf(own).forEach(strays::add);
    }
    return own.covers(other) || isMajority(other) || isSuccessor(own, other);
  }

  /**
   * By how many endpoints it leads all others. Older gateways support every history, and so decide
   * nothing.
   */
  long leadOf(ClusterIdentity cluster) {
    long undecided =
        known()
            .filter(one ->
                cluster.mayBe(one)
                    && !cluster.equals(one)
                    && rivalsOf(cluster).anyMatch(one::mayBe))
            .count();
    return known().filter(cluster::mayBe).count() - undecided - rivalsOf(cluster).count();
  }

  private boolean isMajority(ClusterIdentity cluster) {
    return leadOf(cluster) > 0;
  }

  /** After a recovery from one survivor, the lost members must not outvote it forever. */
  private boolean isSuccessor(ClusterIdentity own, ClusterIdentity other) {
    return own.id() == other.id()
        && !strays.contains(other)
        && endpoints.stream()
            .noneMatch(one -> one.state() == Endpoint.State.SERVING && one.cluster().equals(own));
  }

  private Stream<ClusterIdentity> rivalsOf(ClusterIdentity cluster) {
    return known().filter(one -> !cluster.mayBe(one));
  }

  private Stream<ClusterIdentity> known() {
    return endpoints.stream().map(Endpoint::cluster).filter(ClusterIdentity::isKnown);
  }
}
