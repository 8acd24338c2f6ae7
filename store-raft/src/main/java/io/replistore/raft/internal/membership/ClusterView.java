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
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.command.Outcome;
import io.replistore.core.engine.state.ClusterState;
import io.replistore.core.health.HealthSnapshot;
import io.replistore.core.members.ClusterVersion;
import io.replistore.core.threads.Rethrown;
import io.replistore.core.time.Deadline;
import io.replistore.core.util.Futures;
import io.replistore.raft.internal.context.LeaderTracker;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.membership.health.HealthView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The cluster as one member knows it. */
public final class ClusterView implements ClusterState {
  private final String name;
  private final Members members;
  private final LeaderTracker leadership;
  private final Node node;
  private final Membership membership;
  private final HealthView health;
  private final MemberAttributes attributes;
  private final Executor events;
  private final Duration requestTimeout;
  private final Duration electionTimeout;
  private volatile boolean closed;

  public interface Node {
    Role role();

    /**
     * Asks the leader, which may be this member, to transfer leadership to {@code target};
     * completes when the transfer has started.
     */
    CompletableFuture<Outcome> requestTransfer(MemberId target, Duration timeout);

    /** The autopilot status, if this member is the leader. */
    Optional<Arrangement> leadersArrangement();
  }

  /**
   * Creates the view.
   *
   * @param membership changes the members
   * @param health the members' health
   * @param attributes the members' attributes
   * @param events calls listeners
   */
  public ClusterView(
      MemberContext context,
      Node node,
      Membership membership,
      HealthView health,
      MemberAttributes attributes,
      Executor events) {
    this.name = context.config().clusterName();
    this.members = context.members();
    this.leadership = context.leadership();
    this.requestTimeout = context.config().requestTimeout();
    this.electionTimeout = context.config().electionTimeout();
    this.node = node;
    this.membership = membership;
    this.health = health;
    this.attributes = attributes;
    this.events = events;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public MemberId self() {
    return members.self();
  }

  @Override
  public List<Member> members() {
    return members.all();
  }

  @Override
  public Map<String, String> attributes(MemberId member) {
    Objects.requireNonNull(member, "member");
    return attributes.of(member);
  }

  @Override
  public void setAttribute(String attribute, String value) {
    attributes.set(attribute, value);
  }

  @Override
  public Optional<MemberId> leader() {
    return Optional.ofNullable(leadership.view().leader());
  }

  @Override
  public ClusterVersion version() {
    return members.table().version();
  }

  @Override
  public Role role() {
    return node.role();
  }

  @Override
  public Term term() {
    return new Term(leadership.view().term());
  }

  @Override
  public Optional<Arrangement> arrangement() {
    return node.leadersArrangement();
  }

  @Override
  public void transferLeadership(MemberId target) {
    if (!members.voters().contains(target)) {
      throw new InvalidConfigException("target", target.name(), "is not a voting member");
    }
    if (closed) {
      throw new StoreClosedException();
    }
    CompletableFuture<Void> arrived = whenLeading(target);
    Deadline deadline = Deadline.inRealTime(requestTimeout);
    try {
      while (!arrived.isDone()) {
        transfer(target, arrived, deadline);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting", e);
    } catch (TimeoutException e) {
      throw notHandedOver("leadership was not transferred in time", null);
    } catch (ExecutionException e) {
      throw Rethrown.here(asUnavailable(Futures.cause(e)));
    }
  }

  /**
   * Starts a transfer, and returns when {@code target} is the leader or the old leader must have
   * aborted it. The second election timeout lets the news of a success reach this member.
   */
  private void transfer(MemberId target, CompletableFuture<Void> arrived, Deadline deadline)
      throws InterruptedException, ExecutionException, TimeoutException {
    long left = deadline.leftNanos();
    if (left <= 0) {
      throw new TimeoutException();
    }
    node.requestTransfer(target, Duration.ofNanos(left)).get(left, TimeUnit.NANOSECONDS);
    long timeout = Math.min(2 * electionTimeout.toNanos(), deadline.leftNanos());
    try {
      arrived.get(timeout, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      // The leader must have aborted the transfer; it is retried if there is time left.
    }
  }

  /** Completes when this member sees {@code target} as the leader. */
  private CompletableFuture<Void> whenLeading(MemberId target) {
    LeaderTracker.View now = leadership.view();
    return target.equals(now.leader())
        ? CompletableFuture.completedFuture(null)
        : leadership.changeFrom(now).thenCompose(view -> whenLeading(target));
  }

  private StoreException asUnavailable(Throwable failure) {
    if (failure instanceof InvalidConfigException e) {
      return e;
    }
    return failure instanceof UnavailableException e
        ? e
        : notHandedOver("leadership transfer failed", failure);
  }

  private StoreException notHandedOver(String reason, @Nullable Throwable cause) {
    return leadership.view().leader() == null
        ? leadership.noLeader()
        : new UnavailableException(reason, cause);
  }

  @Override
  public Membership membership() {
    return membership;
  }

  @Override
  public ClusterHealth health() {
    if (closed) {
      throw new StoreClosedException();
    }
    return health.now();
  }

  @Override
  public boolean isReady() {
    return health.readiness().state().isReady();
  }

  @Override
  public LocalHealth localHealth() {
    return health.readiness().health();
  }

  @Override
  public void awaitReady(Duration timeout) {
    awaitReady(timeout, () -> this);
  }

  /** Waits until the view that {@code current} returns is ready. */
  public void awaitReady(Duration timeout, Supplier<ClusterView> current) {
    Objects.requireNonNull(timeout, "timeout");
    leadership.needLeaderWithin(timeout);
    health.readiness().await(timeout, () -> current.get().localHealth());
  }

  @Override
  public Subscription addListener(LeadershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return subscribe(
        new StateNotifier.Source<>(events, leadership::view, ClusterView::isSame, () -> closed),
        view -> listener.onLeaderChanged(Optional.ofNullable(view.leader()), new Term(view.term())),
        announce -> leadership.addListener(view -> announce.run()));
  }

  /** Whether both have the same leader and term, which is all that listeners receive. */
  private static boolean isSame(LeaderTracker.View one, LeaderTracker.View other) {
    return one.term() == other.term() && Objects.equals(one.leader(), other.leader());
  }

  @Override
  public Subscription addMembershipListener(MembershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return subscribe(
        new StateNotifier.Source<>(events, members::all, List::equals, () -> closed),
        listener::onMembersChanged,
        members::addListener);
  }

  @Override
  public Subscription addHealthListener(HealthListener listener) {
    Objects.requireNonNull(listener, "listener");
    return subscribe(
        new StateNotifier.Source<>(
            events, health::snapshot, HealthSnapshot::isSameAs, () -> closed),
        snapshot -> listener.onHealthChanged(snapshot.cluster()),
        health::addListener);
  }

  private static <T> Subscription subscribe(
      StateNotifier.Source<T> source, Consumer<T> listener, Function<Runnable, Runnable> changes) {
    StateNotifier<T> notifier = new StateNotifier<>(source, listener);
    // First register, then announce: so a change between the two lines is not missed.
    Runnable remove = changes.apply(notifier::signal);
    notifier.signal();
    return () -> {
      notifier.close();
      remove.run();
    };
  }

  /** Stops calling listeners; a call in progress continues. */
  public void close() {
    closed = true;
  }
}
