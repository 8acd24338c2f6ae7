package io.replistore.server;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Role;
import io.replistore.api.error.InvalidArgumentException;
import java.util.List;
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

  /** A new leader may not have applied this member's addition yet. */
  private static final int CHECKS = 5;

  private final Cluster cluster;
  private int checks;

  private RemovalWatch(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Publishes the members of {@code cluster} while it is open. */
  static RemovalWatch watch(Cluster cluster) {
    RemovalWatch removal = new RemovalWatch(cluster);
    cluster.addMembershipListener(removal::report);
    removal.report(cluster.members());
    return removal;
  }

  private void report(List<Member> members) {
    try {
      cluster.setAttribute(
          ATTRIBUTE,
          members.stream().map(member -> member.id().name()).collect(Collectors.joining(",")));
    } catch (InvalidArgumentException e) {
      cluster.setAttribute(ATTRIBUTE, ""); // too many to publish
    }
  }

  /** Whether this member was removed. Call it about once a second, always from the same thread. */
  @Override
  public boolean getAsBoolean() {
    checks = cluster.leader().isEmpty() && isLeftOut() ? checks + 1 : 0;
    return checks >= CHECKS;
  }

  private boolean isLeftOut() {
    MemberId self = cluster.self();
    return cluster.members().stream().anyMatch(member -> member.id().equals(self))
        && leader()
            .map(leader -> cluster.attributes(leader).getOrDefault(ATTRIBUTE, ""))
            .filter(members -> !members.isEmpty())
            .filter(members -> !List.of(members.split(",")).contains(self.name()))
            .isPresent();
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
