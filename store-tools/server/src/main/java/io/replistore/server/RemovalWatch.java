package io.replistore.server;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.ClusterExtensions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Detects that a client has removed this member. Its peers then simply stop contacting it, because
 * an embedded member may rejoin; but in etcd removal is permanent, and the process exits. So each
 * server publishes its member list, and a server without a leader checks the leader's list.
 */
final class RemovalWatch implements BooleanSupplier {
  private static final String ATTRIBUTE = "members";

  /** The published list includes all changes up to this log index. */
  private static final String INDEX = "members-index";

  /** A list that is older than this member's state may only lack its addition so far. */
  private static final int CHECKS = 5;

  private final ReplicatedStore store;
  private final Cluster cluster;
  private int checks;

  private RemovalWatch(ReplicatedStore store) {
    this.store = store;
    this.cluster = store.cluster();
  }

  /** Publishes the members of {@code store} while it is open. */
  static RemovalWatch watch(ReplicatedStore store) {
    RemovalWatch removal = new RemovalWatch(store);
    store.cluster().addMembershipListener(members -> removal.report());
    removal.report();
    return removal;
  }

  private synchronized void report() {
    try {
      // In this order, so that the list is never older than the index.
      long index = store.status().appliedIndex();
      ClusterExtensions.of(cluster)
          .setAttribute(
              ATTRIBUTE,
              cluster.members().stream()
                  .map(member -> member.id().name())
                  .collect(Collectors.joining(",")));
      ClusterExtensions.of(cluster).setAttribute(INDEX, Long.toString(index));
    } catch (InvalidArgumentException e) {
      ClusterExtensions.of(cluster).setAttribute(ATTRIBUTE, ""); // too many to publish
    } catch (StoreClosedException e) {
      // A closed member responds to no peer.
    }
  }

  /** Whether this member was removed. Call it about once a second, always from the same thread. */
  @Override
  public boolean getAsBoolean() {
    Optional<Map<String, String>> published =
        cluster.leader().isEmpty() && isListed(cluster.members())
            ? leader().map(ClusterExtensions.of(cluster)::attributes).filter(this::omitsSelf)
            : Optional.empty();
    checks = published.isPresent() ? checks + 1 : 0;
    return checks >= CHECKS || published.filter(this::isUpToDate).isPresent();
  }

  private boolean isListed(List<Member> members) {
    return members.stream().anyMatch(member -> member.id().equals(cluster.self()));
  }

  private boolean omitsSelf(Map<String, String> published) {
    String members = published.getOrDefault(ATTRIBUTE, "");
    return !members.isEmpty() && !List.of(members.split(",")).contains(cluster.self().name());
  }

  private boolean isUpToDate(Map<String, String> published) {
    String index = published.get(INDEX);
    return index != null && Long.parseLong(index) >= store.status().appliedIndex();
  }

  /** The member that reports itself as leader. */
  private Optional<MemberId> leader() {
    return cluster.health().members().stream()
        .filter(other -> other.condition() != MemberHealth.Condition.UNREACHABLE)
        .filter(other -> other.report().filter(own -> own.role() == Role.LEADER).isPresent())
        .map(other -> other.member().id())
        .findFirst();
  }
}
