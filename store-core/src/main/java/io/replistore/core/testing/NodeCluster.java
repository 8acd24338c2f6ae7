package io.replistore.core.testing;

import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.HealthListener;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.MembershipListener;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.LocalData;
import io.replistore.core.internal.common.health.HealthSnapshot;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.common.threads.ListenerNotifier;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.frontend.scope.Restriction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as one node sees it: the hidden leader and all instances, whose membership is fixed.
 */
final class NodeCluster implements ClusterState {
  private static final Restriction RESTRICTION = new Restriction("TestStore", false);

  /** Alarms also depend on the time, so health listeners have to poll. */
  private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(1);

  private final Node node;
  private final SharedLog log;
  private final Executor events;
  private final LocalAttributes attributes = new LocalAttributes();
  private final List<Notifier<?>> listeners = new CopyOnWriteArrayList<>();

  /** A node without a leader learns of no new term. */
  private volatile Term term;

  NodeCluster(Node node, SharedLog log, Executor events) {
    this.node = node;
    this.log = log;
    this.events = events;
    this.term = log.term();
  }

  void onChanged() {
    if (log.isReachedBy(node)) {
      term = log.term();
    }
    listeners.forEach(Notifier::signal);
  }

  @Override
  public String name() {
    return "test-store";
  }

  @Override
  public long history(long clusterId) {
    return log.history();
  }

  @Override
  public MemberId self() {
    return node.state().self();
  }

  @Override
  public Role role() {
    return leader().equals(Optional.of(self())) ? Role.LEADER : Role.FOLLOWER;
  }

  @Override
  public Term term() {
    return term;
  }

  @Override
  public Optional<MemberId> leader() {
    return node.isUp() && log.isReachedBy(node) ? Optional.of(SharedLog.LEADER) : Optional.empty();
  }

  @Override
  public LocalData localData() {
    return node.hasData() ? LocalData.PRESENT : LocalData.MISSING;
  }

  @Override
  public List<Member> members() {
    return log.nodes().stream().map(NodeCluster::member).toList();
  }

  private static Member member(Node node) {
    return new Member(node.state().self(), "", true);
  }

  @Override
  public Map<String, String> attributes(MemberId member) {
    Objects.requireNonNull(member, "member");
    return log.nodes().stream()
        .filter(other -> other.state().self().equals(member))
        .map(other -> other.cluster().attributes.all())
        .findFirst()
        .orElse(Map.of());
  }

  @Override
  public void setAttribute(String name, String value) {
    attributes.set(name, value);
  }

  @Override
  public void transferLeadership(MemberId target) {
    throw RESTRICTION.rejection("transferLeadership");
  }

  @Override
  public Membership membership() {
    return RESTRICTION.listing(this::members, this::fixedMembership);
  }

  private AutopilotStatus fixedMembership() {
    return new AutopilotStatus(
        members(),
        OptionalInt.empty(),
        (members().size() - 1) / 2,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        "the test manages the instances of a TestStore",
        AutopilotStatus.Steps.NONE);
  }

  @Override
  public ClusterHealth health() {
    if (!node.isUp()) {
      throw new StoreClosedException();
    }
    return healthOf(log.nodes());
  }

  /** A follower that has a leader probes no other member, so its listeners miss their faults. */
  private List<Node> probed() {
    return log.nodes().stream()
        .filter(other ->
            leader().isEmpty()
                || role() == Role.LEADER
                || other.equals(node)
                || other.state().self().equals(SharedLog.LEADER))
        .toList();
  }

  private ClusterHealth healthOf(List<Node> nodes) {
    List<MemberHealth> all = nodes.stream().map(this::healthOf).toList();
    Set<MemberId> silent =
        all.stream()
            .filter(health -> health.report().isEmpty())
            .map(health -> health.member().id())
            .collect(Collectors.toSet());
    Optional<LeaderAbsence> absence =
        leader().isPresent()
            ? Optional.empty()
            : Optional.of(new LeaderAbsence.NoQuorum(silent, all.size() / 2 + 1));
    return new ClusterHealth(self(), leader(), term, absence, all);
  }

  private MemberHealth healthOf(Node other) {
    boolean responds =
        other.equals(node) || (leader().isPresent() && other.cluster().leader().isPresent());
    if (!responds) {
      return new MemberHealth(
          member(other),
          MemberHealth.Condition.UNREACHABLE,
          0,
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }
    NodeCluster its = other.cluster();
    long applied = other.state().machine().appliedIndex();
    return new MemberHealth(
        member(other),
        its.memberState().condition(),
        0,
        Optional.of(Duration.ZERO),
        Optional.empty(),
        Optional.of(other.state().report(its.role(), its.term(), applied, applied)));
  }

  private MemberState memberState() {
    if (node.state().serving().now().failure() != null) {
      return MemberState.STOPPED;
    }
    if (leader().isPresent()) {
      return MemberState.SERVING;
    }
    return log.hasJustLostLeader() && node.disconnection().isEmpty()
        ? MemberState.FAILOVER
        : MemberState.NO_QUORUM;
  }

  @Override
  public boolean isReady() {
    return memberState().isReady();
  }

  @Override
  public LocalHealth localHealth() {
    LocalState state = node.state();
    Optional<String> detail =
        Optional.ofNullable(state.serving().now().failure())
            .map(StoreException::describe)
            .or(() -> log.absence(node));
    Set<Alarm> alarms = state.alarms();
    return state.alarmSources().explained(memberState().health(alarms, detail), alarms);
  }

  @Override
  public Optional<RollbackWindow> rollbackWindow() {
    return Optional.empty();
  }

  @Override
  public void finalizeUpgrade() {
    // A store in memory always has the format of this release.
  }

  /** Does not wait, because only the test can end an outage. */
  @Override
  public void awaitReady(Duration timeout) {
    Objects.requireNonNull(timeout, "timeout");
    node.state().serving().check();
    if (!isReady()) {
      throw new UnavailableException("the member is not ready: " + localHealth().reason());
    }
  }

  @Override
  public Subscription addListener(LeadershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return add(
        new Notifier<>(
            "a leadership listener",
            () -> Map.entry(leader(), term),
            Object::equals,
            now -> listener.onLeaderChanged(now.getKey(), now.getValue())));
  }

  @Override
  public Subscription addMembershipListener(MembershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return add(
        new Notifier<>(
            "a membership listener", this::members, Object::equals, listener::onMembersChanged));
  }

  @Override
  public Subscription addHealthListener(HealthListener listener) {
    Objects.requireNonNull(listener, "listener");
    Notifier<HealthSnapshot> notifier =
        new Notifier<>(
            "a health listener",
            () -> new HealthSnapshot(healthOf(probed()), isReady()),
            HealthSnapshot::isSameAs,
            now -> listener.onHealthChanged(now.cluster()));
    Subscription added = add(notifier);
    poll(notifier);
    return added;
  }

  private Subscription add(Notifier<?> notifier) {
    listeners.add(notifier);
    notifier.signal();
    return () -> {
      notifier.close();
      listeners.remove(notifier);
    };
  }

  private void poll(Notifier<?> notifier) {
    if (node.isUp() && listeners.contains(notifier)) {
      notifier.signal();
      node.state().ticker().schedule(HEALTH_INTERVAL, () -> poll(notifier));
    }
  }

  /**
   * Calls one listener at first, and whenever the part of the state that it follows has changed.
   */
  private final class Notifier<T> extends ListenerNotifier {
    private final Supplier<T> part;
    private final BiPredicate<T, T> isSame;
    private final Consumer<T> listener;
    private @Nullable T reported;

    Notifier(String name, Supplier<T> part, BiPredicate<T, T> isSame, Consumer<T> listener) {
      super(name, events);
      this.part = part;
      this.isSame = isSame;
      this.listener = listener;
    }

    @Override
    protected void report() {
      if (node.isUp()) {
        T now = part.get();
        if (reported == null || !isSame.test(reported, now)) {
          reported = now;
          call(() -> listener.accept(now));
        }
      }
    }
  }
}
