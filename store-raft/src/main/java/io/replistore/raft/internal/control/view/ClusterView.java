package io.replistore.raft.internal.control.view;

import io.replistore.api.Term;
import io.replistore.api.cluster.AutopilotStatus;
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
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.LocalData;
import io.replistore.core.internal.common.health.HealthSnapshot;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.engine.state.ClusterState;
import io.replistore.core.internal.engine.state.LocalAttributes;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The cluster as one member knows it. The view and its listeners outlast a repair, which replaces
 * the {@link ClusterParts}.
 */
public final class ClusterView implements ClusterState {
  private final Membership membership = new MembershipView(this::parts);
  private final MemberAttributes attributes;
  private final Executor events;
  private final List<Runnable> leadershipListeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> memberListeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> healthListeners = new CopyOnWriteArrayList<>();
  private volatile ClusterParts parts;
  private volatile boolean closed;

  /** Listeners are called on {@code events}. */
  public ClusterView(ClusterParts first, LocalAttributes own, Executor events) {
    this.attributes = new MemberAttributes(own);
    this.events = events;
    parts = first;
    switchTo(first);
  }

  public void switchTo(ClusterParts next) {
    parts = next;
    leadership().addListener(view -> signal(leadershipListeners));
    table().addListener(() -> signal(memberListeners));
    next.health().addListener(() -> signal(healthListeners));
    List.of(leadershipListeners, memberListeners, healthListeners).forEach(ClusterView::signal);
  }

  private static void signal(List<Runnable> listeners) {
    listeners.forEach(Runnable::run);
  }

  private ClusterParts parts() {
    return parts;
  }

  private RaftStoreConfig config() {
    return parts.context().config();
  }

  private Members table() {
    return parts.context().members();
  }

  private LeaderTracker leadership() {
    return parts.context().leadership();
  }

  @Override
  public String name() {
    return config().clusterName();
  }

  @Override
  public MemberId self() {
    return table().self();
  }

  @Override
  public List<Member> members() {
    return table().all();
  }

  @Override
  public Map<String, String> attributes(MemberId member) {
    Objects.requireNonNull(member, "member");
    return attributes.of(parts.context(), member);
  }

  @Override
  public void setAttribute(String attribute, String value) {
    attributes.set(attribute, value);
  }

  @Override
  public LocalData localData() {
    return parts.localData().get();
  }

  @Override
  public Optional<MemberId> leader() {
    return Optional.ofNullable(leadership().view().leader());
  }

  @Override
  public Role role() {
    return parts.role().get();
  }

  @Override
  public Term term() {
    return new Term(leadership().view().term());
  }

  @Override
  public Optional<AutopilotStatus> autopilotStatus() {
    return parts.autopilot().local();
  }

  @Override
  public void transferLeadership(MemberId target) {
    if (!table().voters().contains(target)) {
      throw new InvalidConfigException("target", target.name(), "is not a voting member");
    }
    if (closed) {
      throw new StoreClosedException();
    }
    CompletableFuture<Void> arrived = whenLeading(target);
    Deadline deadline = Deadline.inRealTime(config().requestTimeout());
    try {
      while (!arrived.isDone()) {
        transfer(target, arrived, deadline);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting", e);
    } catch (TimeoutException e) {
      throw leadership()
          .noLeaderOr(
              new UnavailableException(
                  "leadership was not transferred to "
                      + target
                      + " within requestTimeout; check that it is running, reachable and caught up"));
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
    parts.transfer().apply(target, Duration.ofNanos(left)).get(left, TimeUnit.NANOSECONDS);
    long timeout = Math.min(2 * config().electionTimeout().toNanos(), deadline.leftNanos());
    try {
      arrived.get(timeout, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      // The leader must have aborted the transfer; it is retried if there is time left.
    }
  }

  /** Completes when this member sees {@code target} as the leader. */
  private CompletableFuture<Void> whenLeading(MemberId target) {
    LeaderTracker.View now = leadership().view();
    return target.equals(now.leader())
        ? CompletableFuture.completedFuture(null)
        : leadership().changeFrom(now).thenCompose(view -> whenLeading(target));
  }

  private StoreException asUnavailable(Throwable failure) {
    if (failure instanceof InvalidConfigException e) {
      return e;
    }
    return failure instanceof UnavailableException e
        ? e
        : leadership().noLeaderOr(new UnavailableException("leadership transfer failed", failure));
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
    return parts.health().now();
  }

  @Override
  public boolean isReady() {
    return parts.health().readiness().state().isReady();
  }

  @Override
  public LocalHealth localHealth() {
    return parts.health().readiness().health();
  }

  @Override
  public Optional<RollbackWindow> rollbackWindow() {
    return parts.rollbackWindow().get();
  }

  @Override
  public void finalizeUpgrade() {
    if (closed) {
      throw new StoreClosedException();
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new UnavailableException("interrupted; the upgrade was not finalized");
    }
    ClusterParts current = parts;
    if (current.finalizer().needsRequest()) {
      Deadline deadline = current.context().timing().deadline(config().requestTimeout());
      MembershipView.await(current.finalizer().request(deadline), deadline, true);
      // It is committed, even if this member is slow to apply it.
      MembershipView.await(
          current.barrier().await(deadline.left()).exceptionally(_ -> null), deadline, true);
    }
  }

  @Override
  public void awaitReady(Duration timeout) {
    Objects.requireNonNull(timeout, "timeout");
    leadership().needLeaderWithin(timeout);
    parts.health().readiness().await(timeout, this::localHealth);
  }

  @Override
  public Subscription addListener(LeadershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return subscribe(
        () -> leadership().view(),
        ClusterView::isSame,
        view -> listener.onLeaderChanged(Optional.ofNullable(view.leader()), new Term(view.term())),
        leadershipListeners);
  }

  /** Whether both have the same leader and term, which is all that listeners receive. */
  private static boolean isSame(LeaderTracker.View one, LeaderTracker.View other) {
    return one.term() == other.term() && Objects.equals(one.leader(), other.leader());
  }

  @Override
  public Subscription addMembershipListener(MembershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return subscribe(this::members, List::equals, listener::onMembersChanged, memberListeners);
  }

  @Override
  public Subscription addHealthListener(HealthListener listener) {
    Objects.requireNonNull(listener, "listener");
    return subscribe(
        () -> parts.health().snapshot(),
        HealthSnapshot::isSameAs,
        snapshot -> listener.onHealthChanged(snapshot.cluster()),
        healthListeners);
  }

  private <T> Subscription subscribe(
      Supplier<T> state, BiPredicate<T, T> isSame, Consumer<T> listener, List<Runnable> listeners) {
    StateNotifier<T> notifier = new StateNotifier<>(events, state, isSame, () -> closed, listener);
    Runnable signal = notifier::signal;
    // In this order, so that a change between the two lines is not missed.
    listeners.add(signal);
    signal.run();
    return () -> {
      notifier.close();
      listeners.remove(signal);
    };
  }

  /** Stops calling listeners; a call in progress continues. */
  public void close() {
    closed = true;
  }
}
