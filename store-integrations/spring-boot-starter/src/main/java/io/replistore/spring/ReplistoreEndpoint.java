package io.replistore.spring;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * The members, their health and their leader, at {@code /actuator/replistore}. Like other endpoints
 * it is reached by HTTP only if the application exposes it.
 */
@Endpoint(id = "replistore")
public final class ReplistoreEndpoint {
  private final Cluster cluster;

  /** An endpoint for {@code cluster}. */
  public ReplistoreEndpoint(Cluster cluster) {
    this.cluster = cluster;
  }

  /** What the leader knows of all members; or what this one knows, if there is none. */
  @ReadOperation
  public Map<String, Object> health() {
    ClusterHealth health = cluster.health();
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("healthy", health.isHealthy());
    answer.put("self", cluster.self().name());
    answer.put("leader", health.leader().map(MemberId::name).orElse(""));
    answer.put("term", health.term().value());
    health.leaderAbsence().ifPresent(why -> answer.put("leaderAbsence", why.toString()));
    answer.put("members", health.members().stream().map(ReplistoreEndpoint::describe).toList());
    return answer;
  }

  private static Map<String, Object> describe(MemberHealth member) {
    Map<String, Object> described = new LinkedHashMap<>();
    described.put("name", member.member().id().name());
    described.put("address", member.member().address());
    described.put("voter", member.member().voter());
    described.put("condition", member.condition().name());
    described.put("lag", member.lag());
    member.report().ifPresent(report -> described.put("alarms", new TreeSet<>(report.alarms())));
    member.lastError().ifPresent(error -> described.put("lastError", error));
    return described;
  }

  /**
   * Has the leader hand over to another member, for example before its machine is stopped.
   *
   * @param leader the name of the member that is to lead
   */
  @WriteOperation
  public Map<String, Object> transfer(String leader) {
    cluster.transferLeadership(MemberId.of(leader));
    return health();
  }
}
