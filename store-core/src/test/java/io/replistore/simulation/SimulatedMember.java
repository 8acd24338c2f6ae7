package io.replistore.simulation;

import io.replistore.api.Term;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.HealthListener;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.MembershipListener;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.engine.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A stub of the cluster state that a member's public API needs, but no test queries. */
record SimulatedMember(MemberId self) implements ClusterState {
  @Override
  public String name() {
    return "simulated";
  }

  @Override
  public Role role() {
    return Role.FOLLOWER;
  }

  @Override
  public Term term() {
    return new Term(0);
  }

  @Override
  public List<Member> members() {
    return List.of();
  }

  @Override
  public Optional<MemberId> leader() {
    return Optional.empty();
  }

  @Override
  public void transferLeadership(MemberId target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Membership membership() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ClusterHealth health() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Subscription addMembershipListener(MembershipListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Subscription addHealthListener(HealthListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Subscription addListener(LeadershipListener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isReady() {
    return false;
  }

  @Override
  public LocalHealth localHealth() {
    return new LocalHealth("NO_QUORUM", false, false, "this member is not ready");
  }

  @Override
  public Optional<RollbackWindow> rollbackWindow() {
    return Optional.empty();
  }

  @Override
  public void finalizeUpgrade() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void awaitReady(Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Map<String, String> attributes(MemberId member) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setAttribute(String name, String value) {
    throw new UnsupportedOperationException();
  }
}
