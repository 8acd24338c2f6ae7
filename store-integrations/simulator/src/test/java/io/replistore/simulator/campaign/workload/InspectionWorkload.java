package io.replistore.simulator.campaign.workload;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.TimingListener;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a dashboard does. Queries return during any fault, listeners outlast a repair, and a count
 * agrees with the keys at its revision.
 */
final class InspectionWorkload extends RecipeWorkload {

  private final Map<ReplicatedStore, List<Member>> notified = new IdentityHashMap<>();

  InspectionWorkload(Simulation simulation) {
    super(simulation);
  }

  @Override
  boolean runsOnClients() {
    return false;
  }

  @Override
  void start(ReplicatedStore store) {
    Cluster cluster = store.cluster();
    var _ = cluster.addMembershipListener(members -> notified.put(store, members));
    var _ =
        cluster.addHealthListener(health ->
            check(health.reportedBy().equals(cluster.self()), "foreign health: " + health));
    var _ = store.monitoring().addTimingListener(new TimingListener() {});
    repeat(3_000, () -> queryLocally(store));
    repeat(4_000, () -> queryLeader(cluster));
    repeat(3_000, () -> count(store));
  }

  private void queryLocally(ReplicatedStore store) {
    check(store.metrics().log().entries() >= 0, "the log has a negative length");
    var health = store.cluster().localHealth();
    check(health.ready() || !health.reason().isEmpty(), "not ready without a reason: " + health);
  }

  private void queryLeader(Cluster cluster) {
    var health = cluster.health();
    check(!health.members().isEmpty() || health.leader().isEmpty(), "no members: " + health);
    List<Member> members = cluster.membership().autopilotStatus().members();
    check(members.stream().anyMatch(Member::voter), "a leader reports no voter: " + members);
  }

  private void count(ReplicatedStore store) {
    var all = store.kv().range(KeyRange.prefix("/"), o -> o.keysOnly().limit(1_000));
    var counted = store.kv().range(KeyRange.prefix("/"), o -> o.countOnly());
    check(
        !counted.revision().equals(all.revision()) || counted.count() == all.count(),
        "two counts differ at revision " + all.revision());
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    stop();
    for (SimulatedMember member : cluster.members()) {
      ReplicatedStore store = storeOf(member);
      eventually(
          member + " has notified its listener",
          () -> store.cluster().members().equals(notified.get(store)));
    }
  }
}
