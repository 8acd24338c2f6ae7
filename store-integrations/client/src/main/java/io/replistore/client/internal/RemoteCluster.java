package io.replistore.client.internal;

import io.replistore.api.Term;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.HealthListener;
import io.replistore.api.cluster.LeadershipListener;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.MembershipListener;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.client.internal.route.Position;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.threads.ListenerNotifier;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.frontend.scope.Restriction;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster as a client sees it, which it cannot change. Thread-safe. */
final class RemoteCluster implements Cluster {
  static final Restriction RESTRICTION = new Restriction("client", false);

  private final MemberId self;
  private final Position position;
  private final Executor events;
  private final Supplier<Set<Alarm>> alarms;
  private final BlockedRecipes blockedRecipes;
  private final Duties duties;
  private final List<ListenerNotifier> listeners = new CopyOnWriteArrayList<>();
  private volatile ClusterFollower.State state;
  private volatile CompletableFuture<Void> changed = new CompletableFuture<>();
  private final AtomicLong leaderChanges = new AtomicLong();
  private volatile boolean isClosed;

  /** The term of the last leader that was counted. Only used on the loop. */
  private Term countedTerm = new Term(0);

  RemoteCluster(
      MemberId self,
      Position position,
      Executor events,
      Supplier<Set<Alarm>> alarms,
      BlockedRecipes blockedRecipes,
      Duties duties) {
    this.duties = duties;
    this.self = self;
    this.position = position;
    this.events = events;
    this.alarms = alarms;
    this.blockedRecipes = blockedRecipes;
    this.state = ClusterFollower.State.initial(self);
  }

  /** Called on the loop. */
  void publish(ClusterFollower.State next) {
    if (next.equals(state)) {
      return;
    }
    if (next.health().leader().isPresent() && !next.health().term().equals(countedTerm)) {
      countedTerm = next.health().term();
      leaderChanges.incrementAndGet();
    }
    state = next;
    CompletableFuture<Void> old = changed;
    changed = new CompletableFuture<>();
    old.complete(null);
    listeners.forEach(ListenerNotifier::signal);
  }

  long leaderChanges() {
    return leaderChanges.get();
  }

  /** The protocol has no names for clusters, so this is the hexadecimal ID; 0 until it is known. */
  @Override
  public String name() {
    return Long.toHexString(position.clusterId());
  }

  @Override
  public MemberId self() {
    return self;
  }

  @Override
  public List<Member> members() {
    return state.members();
  }

  @Override
  public Optional<MemberId> leader() {
    return isClosed ? Optional.empty() : state.health().leader();
  }

  @Override
  public void transferLeadership(MemberId target) {
    throw RESTRICTION.rejection("transferLeadership");
  }

  @Override
  public Optional<RollbackWindow> rollbackWindow() {
    return Optional.empty();
  }

  @Override
  public void finalizeUpgrade() {
    throw RESTRICTION.rejection("finalizeUpgrade");
  }

  @Override
  public Membership membership() {
    return RESTRICTION.listing(this::members, this::autopilotStatus);
  }

  private AutopilotStatus autopilotStatus() {
    List<Member> members = members();
    int voters = (int) members.stream().filter(Member::voter).count();
    return new AutopilotStatus(
        members,
        OptionalInt.empty(),
        Math.max(0, (voters - 1) / 2),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        "a client does not know how membership is managed",
        AutopilotStatus.Steps.NONE);
  }

  @Override
  public ClusterHealth health() {
    if (isClosed) {
      throw new StoreClosedException();
    }
    return state.health();
  }

  @Override
  public boolean isReady() {
    return !isClosed && state.local().ready();
  }

  @Override
  public LocalHealth localHealth() {
    if (isClosed) {
      return new LocalHealth("CLOSED", false, false, "the client is closed");
    }
    LocalHealth local = state.local();
    Optional<Alarm> critical = alarms.get().stream().filter(Alarm::isCritical).findFirst();
    boolean isAlarmed = local.healthy() && critical.isPresent();
    String reason =
        Stream.of(
                isAlarmed ? "it has the alarm " + critical.get() : local.reason(),
                blockedRecipes.describeFor(local),
                String.join("; ", duties.alarms().values()))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    return new LocalHealth(local.state(), local.ready(), local.healthy() && !isAlarmed, reason);
  }

  @Override
  public void awaitReady(Duration timeout) {
    Deadline deadline = Deadline.inRealTime(timeout);
    for (CompletableFuture<Void> next = changed; !isReady(); next = changed) {
      if (isClosed) {
        throw new StoreClosedException();
      }
      try {
        next.get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        throw BlockingWaits.interrupted(e);
      } catch (ExecutionException | TimeoutException e) {
        throw new UnavailableException(
            "the client is not ready after " + timeout + ": " + state.local().reason());
      }
    }
  }

  @Override
  public Subscription addListener(LeadershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return follow(
        "a leadership listener",
        now -> List.of(now.health().leader(), now.health().term()),
        now -> listener.onLeaderChanged(now.health().leader(), now.health().term()));
  }

  @Override
  public Subscription addMembershipListener(MembershipListener listener) {
    Objects.requireNonNull(listener, "listener");
    return follow(
        "a membership listener",
        ClusterFollower.State::members,
        now -> listener.onMembersChanged(now.members()));
  }

  @Override
  public Subscription addHealthListener(HealthListener listener) {
    Objects.requireNonNull(listener, "listener");
    return follow(
        "a health listener",
        now ->
            List.of(
                now.local().ready(),
                now.health().leader(),
                now.health().members().stream().map(MemberHealth::condition).toList()),
        now -> listener.onHealthChanged(now.health()));
  }

  /** Calls {@code notify} at first, and whenever the result of {@code part} changes. */
  private Subscription follow(
      String name,
      Function<ClusterFollower.State, Object> part,
      Consumer<ClusterFollower.State> notify) {
    ListenerNotifier notifier =
        new ListenerNotifier(name, events) {
          private @Nullable Object reported;

          @Override
          protected void report() {
            ClusterFollower.State now = state;
            Object value = part.apply(now);
            if (!isClosed && !value.equals(reported)) {
              reported = value;
              call(() -> notify.accept(now));
            }
          }
        };
    listeners.add(notifier);
    notifier.signal();
    return () -> {
      notifier.close();
      listeners.remove(notifier);
    };
  }

  void close() {
    isClosed = true;
    changed.complete(null);
  }
}
