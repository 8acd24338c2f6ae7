package io.replistore.raft.internal.membership;

import io.replistore.api.Term;
import io.replistore.api.cluster.Arrangement;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.HealthListener;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.MembershipListener;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.Subscription;
import io.replistore.core.engine.state.ClusterState;
import io.replistore.core.members.ClusterVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Forwards to the cluster view of the {@code MemberAssembly} in use, and carries the application's
 * listeners and attributes over to the next one.
 */
public final class ForwardingCluster implements ClusterState {
  private final Membership membership = new ForwardingMembership(() -> view().membership());

  /** The subscriptions to the current view, by what creates them. Guarded by this. */
  private final Map<Function<ClusterView, Subscription>, Subscription> listeners = new HashMap<>();

  /** Written under this object's lock. */
  private volatile ClusterView view;

  public ForwardingCluster(ClusterView first) {
    view = first;
  }

  private ClusterView view() {
    return view;
  }

  public synchronized void switchTo(ClusterView next) {
    view.attributes(view.self()).forEach(next::setAttribute);
    view = next;
    listeners.replaceAll(
        (subscribe, old) -> {
          old.close();
          return subscribe.apply(next);
        });
  }

  private synchronized Subscription add(Function<ClusterView, Subscription> subscribe) {
    listeners.put(subscribe, subscribe.apply(view));
    return () -> remove(subscribe);
  }

  private void remove(Function<ClusterView, Subscription> subscribe) {
    Subscription subscription;
    synchronized (this) {
      subscription = listeners.remove(subscribe);
    }
    if (subscription != null) {
      subscription.close();
    }
  }

  @Override
  public Subscription addListener(LeadershipListener listener) {
    return add(cluster -> cluster.addListener(listener));
  }

  @Override
  public Subscription addMembershipListener(MembershipListener listener) {
    return add(cluster -> cluster.addMembershipListener(listener));
  }

  @Override
  public Subscription addHealthListener(HealthListener listener) {
    return add(cluster -> cluster.addHealthListener(listener));
  }

  @Override
  public synchronized void setAttribute(String name, String value) {
    view.setAttribute(name, value);
  }

  @Override
  public Membership membership() {
    return membership;
  }

  /** Looks the view up for each attempt, because it may be replaced during the wait. */
  @Override
  public void awaitReady(Duration timeout) {
    view.awaitReady(timeout, this::view);
  }

  @Override
  public String name() {
    return view.name();
  }

  @Override
  public MemberId self() {
    return view.self();
  }

  @Override
  public List<Member> members() {
    return view.members();
  }

  @Override
  public Map<String, String> attributes(MemberId member) {
    return view.attributes(member);
  }

  @Override
  public Optional<MemberId> leader() {
    return view.leader();
  }

  @Override
  public ClusterVersion version() {
    return view.version();
  }

  @Override
  public Role role() {
    return view.role();
  }

  @Override
  public Term term() {
    return view.term();
  }

  @Override
  public Optional<Arrangement> arrangement() {
    return view.arrangement();
  }

  @Override
  public void transferLeadership(MemberId target) {
    view.transferLeadership(target);
  }

  @Override
  public ClusterHealth health() {
    return view.health();
  }

  @Override
  public boolean isReady() {
    return view.isReady();
  }

  @Override
  public LocalHealth localHealth() {
    return view.localHealth();
  }

  /** Stops calling listeners; a call in progress continues. */
  public void close() {
    view.close();
  }
}
