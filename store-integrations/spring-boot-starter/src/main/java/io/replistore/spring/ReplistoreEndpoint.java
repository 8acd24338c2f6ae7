package io.replistore.spring;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import io.replistore.spring.internal.actuator.MemberView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * The members, their health and their leader, and the application's jobs, elections, partitions,
 * locks, queues, rejected configurations and what needs attention, at {@code /actuator/replistore}.
 * Like other endpoints it is available over HTTP only if the application exposes it.
 *
 * <p>The list {@code attention} includes all kinds of warnings, recent failures of jobs, and checks
 * that are incomplete. It omits the entry for an incomplete search for namespaces, which {@code
 * problems} lists on a large store and on every client.
 */
@Endpoint(id = "replistore")
public final class ReplistoreEndpoint {
  private final Cluster cluster;
  private final Supplier<Map<String, Object>> application;

  /** An endpoint for {@code cluster}. */
  public ReplistoreEndpoint(Cluster cluster) {
    this(cluster, Map::of);
  }

  ReplistoreEndpoint(Cluster cluster, Supplier<Map<String, Object>> application) {
    this.cluster = cluster;
    this.application = application;
  }

  /** The leader's view of all members, or this member's view if there is no leader. */
  @ReadOperation
  public Map<String, Object> health() {
    ClusterHealth health = cluster.health();
    Map<String, Object> response = new LinkedHashMap<>();
    response.put("healthy", health.isHealthy());
    response.put("self", cluster.self().name());
    response.put("leader", health.leader().map(MemberId::name).orElse(""));
    response.put("term", health.term().value());
    health.leaderAbsence().ifPresent(why -> response.put("leaderAbsence", why.toString()));
    response.put("members", health.members().stream().map(ReplistoreEndpoint::describe).toList());
    cluster.rollbackWindow().ifPresent(window -> response.put("rollbackWindow", window.describe()));
    response.putAll(application.get());
    return response;
  }

  private static Map<String, Object> describe(MemberHealth member) {
    Map<String, Object> described = MemberView.of(member.member());
    described.put("condition", member.condition().name());
    described.put("lag", member.lag());
    member.report().ifPresent(report -> described.put("alarms", new TreeSet<>(report.alarms())));
    member.lastError().ifPresent(error -> described.put("lastError", error));
    return described;
  }

  /**
   * Transfers the Raft leadership to another member, for example before its machine is stopped.
   *
   * @param leader the name of the new leader
   */
  @WriteOperation
  public Map<String, Object> transfer(String leader) {
    try {
      cluster.transferLeadership(MemberId.of(leader));
    } catch (RequestException e) {
      String reason = StoreException.describe(e);
      throw new InvalidEndpointRequestException(reason, reason, e);
    }
    return health();
  }
}
