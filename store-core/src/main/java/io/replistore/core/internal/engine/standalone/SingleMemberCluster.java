package io.replistore.core.internal.engine.standalone;

import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.HealthListener;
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
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.health.Fact;
import io.replistore.core.internal.common.health.HealthSnapshot;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.core.internal.engine.state.LocalState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A single-member cluster, whose member is always the leader. */
final class SingleMemberCluster implements ClusterState {
  private static final Duration HEALTH_INTERVAL = Duration.ofSeconds(1);

  private final LocalState state;
  private final MemberId self;
  private final Executor callbacks;
  private final LocalAttributes attributes = new LocalAttributes();
  private final long history = ThreadLocalRandom.current().nextLong() | 1;

  SingleMemberCluster(LocalState state, Executor callbacks) {
    this.state = state;
    this.self = state.self();
    this.callbacks = callbacks;
  }

  @Override
  public String name() {
    return "local";
  }

  @Override
  public long history(long clusterId) {
    return history;
  }

  @Override
  public Role role() {
    return Role.LEADER;
  }

  @Override
  public Term term() {
    return new Term(LocalLog.TERM);
  }

  @Override
  public MemberId self() {
    return self;
  }

  @Override
  public List<Member> members() {
    return List.of(new Member(self, "", true));
  }

  @Override
  public Map<String, String> attributes(MemberId member) {
    Objects.requireNonNull(member, "member");
    return member.equals(self) ? attributes.all() : Map.of();
  }

  @Override
  public void setAttribute(String name, String value) {
    attributes.set(name, value);
  }

  @Override
  public Optional<MemberId> leader() {
    return Optional.of(self);
  }

  @Override
  public void transferLeadership(MemberId target) {
    if (!target.equals(self)) {
      throw new InvalidConfigException("target", target.name(), "is not a voting member");
    }
  }

  @Override
  public Membership membership() {
    return new FixedMembership(members());
  }

  @Override
  public Optional<AutopilotStatus> autopilotStatus() {
    return Optional.of(membership().autopilotStatus());
  }

  @Override
  public ClusterHealth health() {
    if (state.serving().rejection() instanceof StoreClosedException closed) {
      throw closed;
    }
    return currentHealth();
  }

  private ClusterHealth currentHealth() {
    long applied = state.machine().appliedIndex();
    MemberHealth own =
        new MemberHealth(
            members().getFirst(),
            memberState().condition(),
            0,
            Optional.of(Duration.ZERO),
            Optional.empty(),
            Optional.of(state.report(role(), term(), applied, applied)));
    return new ClusterHealth(self, leader(), term(), Optional.empty(), List.of(own));
  }

  @Override
  public boolean isReady() {
    return memberState().isReady();
  }

  @Override
  public LocalHealth localHealth() {
    Optional<StoreException> failure = Optional.ofNullable(state.serving().now().failure());
    Set<Alarm> alarms = state.alarms();
    return state
        .alarmSources()
        .explained(memberState().health(alarms, failure.map(StoreException::describe)), alarms);
  }

  private MemberState memberState() {
    return MemberState.of(
        Set.of(state.serving().now().failure() == null ? Fact.HAS_LEADER : Fact.FAILED));
  }

  @Override
  public Optional<RollbackWindow> rollbackWindow() {
    return Optional.empty();
  }

  @Override
  public void finalizeUpgrade() {
    // A store in memory always has the format of this release.
  }

  @Override
  public void awaitReady(Duration timeout) {
    Objects.requireNonNull(timeout, "timeout");
    state.serving().check();
  }

  @Override
  public Subscription addListener(LeadershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return notifyOnce(() -> listener.onLeaderChanged(leader(), term()));
  }

  @Override
  public Subscription addMembershipListener(MembershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return notifyOnce(() -> listener.onMembersChanged(members()));
  }

  @Override
  public Subscription addHealthListener(HealthListener listener) {
    Objects.requireNonNull(listener, "listener");
    HealthPoll poll = new HealthPoll(listener);
    poll.soon();
    return poll;
  }

  /**
   * Notifies one listener of changes. Alarms also depend on the time, so this subscription has to
   * poll.
   */
  private final class HealthPoll implements Subscription {
    private final HealthListener listener;
    private volatile boolean isClosed;
    private @Nullable HealthSnapshot last;

    HealthPoll(HealthListener listener) {
      this.listener = listener;
    }

    void soon() {
      try {
        callbacks.execute(this::poll);
      } catch (RejectedExecutionException e) {
        // The store has been closed, so no call may begin any more.
      }
    }

    private void poll() {
      if (isClosed || state.serving().now().failure() instanceof StoreClosedException) {
        return;
      }
      HealthSnapshot now = new HealthSnapshot(currentHealth(), isReady());
      if (last == null || !last.isSameAs(now)) {
        last = now;
        report(() -> listener.onHealthChanged(now.cluster()));
      }
      if (now.isReady()) { // a member that has stopped stays so
        state.ticker().schedule(HEALTH_INTERVAL, this::soon);
      }
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  /** Calls a listener once with the current state, which never changes. */
  private Subscription notifyOnce(Runnable call) {
    AtomicBoolean ended = new AtomicBoolean();
    try {
      callbacks.execute(() -> {
        if (!ended.get() && state.serving().rejection() == null) {
          report(call);
        }
      });
    } catch (RejectedExecutionException e) {
      // The store has been closed, so no call may begin any more.
    }
    return () -> ended.set(true);
  }

  private static void report(Runnable call) {
    ListenerCall.run("a cluster listener", call);
  }

  private record FixedMembership(List<Member> list) implements Membership {
    @Override
    public AutopilotStatus autopilotStatus() {
      return new AutopilotStatus(
          list,
          OptionalInt.empty(),
          0,
          List.of(),
          Optional.empty(),
          Optional.empty(),
          "membership is managed manually",
          AutopilotStatus.Steps.NONE);
    }

    @Override
    public List<Member> pauseAutopilot() {
      return list;
    }

    @Override
    public List<Member> resumeAutopilot() {
      return list;
    }

    private static InvalidArgumentException rejection(MemberId id) {
      return new InvalidArgumentException(
          "member", id.name(), "cannot be changed in a store that is not replicated");
    }

    @Override
    public List<Member> addLearner(MemberId id, String address) {
      throw rejection(id);
    }

    @Override
    public List<Member> promote(MemberId id) {
      throw rejection(id);
    }

    @Override
    public List<Member> add(MemberId id, String address, Duration timeout) {
      throw rejection(id);
    }

    @Override
    public List<Member> remove(MemberId id) {
      throw rejection(id);
    }

    @Override
    public List<Member> forget(MemberId id) {
      throw rejection(id);
    }

    @Override
    public void leave(Duration timeout) {
      throw new QuorumAtRiskException(1, Set.of(), Set.of());
    }

    @Override
    public List<Member> replace(MemberId lost, MemberId id, String address, Duration timeout) {
      throw rejection(lost);
    }

    @Override
    public List<Member> changeAddress(MemberId id, String address) {
      throw rejection(id);
    }
  }
}
