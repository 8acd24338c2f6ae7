package io.replistore.raft.internal.control.membership.autopilot;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.common.wire.PeerCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reports this instance's cluster settings to the leader. An instance that knows no leader, because
 * it is not a member yet or was forgotten while it was down, asks any member to forward them.
 */
public final class SettingsReporter {
  /** As a precaution, the settings are resent to the same leader after this many rounds. */
  private static final int ROUNDS_BETWEEN = 10;

  /** How many peers are contacted at a time while there is no leader. */
  private static final int CONCURRENT_REQUESTS_MAX = 3;

  /** Followers learn of a new leader before it accepts announcements, so these are retried. */
  private static final int NEW_LEADER_ATTEMPTS = 10;

  private static final Duration NEW_LEADER_BACKOFF = Duration.ofMillis(100);

  private final MemberContext context;
  private final RaftStoreConfig config;
  private final Retries retries;
  private final Members members;
  private final LeaderTracker leadership;
  private final Duration timeout;
  private final AtomicInteger turn = new AtomicInteger();
  private final Executor loop;

  // Only used by the control loop.
  private LeaderTracker.View reported;
  private int roundsSince;

  private volatile boolean isLeaving;
  private volatile boolean isYielding;
  private volatile boolean isWaiting;

  public SettingsReporter(MemberContext context, Executor loop) {
    this.loop = loop;
    this.context = context;
    config = context.config();
    retries = context.timing().retries();
    members = context.members();
    leadership = context.leadership();
    timeout = context.config().electionTimeout();
    reported = leadership.view();
  }

  public MemberSettings own() {
    return new MemberSettings(
        members.self(),
        config.selfAddress(),
        config.zone(),
        config.voters().orElse(0),
        config.autopilotGracePeriod(),
        config.neverVotes() || isYielding,
        isLeaving);
  }

  /** Sets whether this instance wants to leave the cluster. */
  public void setLeaving(boolean leaves) {
    isLeaving = leaves;
  }

  /** From now on, this instance asks to be a learner. */
  public void yieldVote() {
    isYielding = true;
  }

  private boolean announces() {
    boolean hasSettings = config.voters().isPresent() || config.neverVotes();
    return hasSettings
        && !isLeaving
        && context.lifecycle().isActive()
        && !leadership.view().isLeading();
  }

  /**
   * Announces to a new leader at once. Its autopilot waits for all members, and a closing voter
   * cannot wait for their next round.
   */
  public void onLeadership(LeaderTracker.View view) {
    if (view.leader() != null && members.isAdded()) {
      retries.soon(() -> notifyNewLeader(view, NEW_LEADER_ATTEMPTS));
    }
  }

  private void notifyNewLeader(LeaderTracker.View view, int attempts) {
    if (attempts == 0 || !announces() || !view.equals(leadership.view())) {
      return;
    }
    Retries.begin(
        this::send,
        (isMember, error) -> {
          if (error != null) {
            retries.after(
                NEW_LEADER_BACKOFF,
                new CompletableFuture<>(),
                () -> notifyNewLeader(view, attempts - 1));
          }
        });
  }

  /** A step of the control loop. */
  public void check() {
    if (!announces()) {
      return;
    }
    LeaderTracker.View view = leadership.view();
    if (view.leader() != null && reported.equals(view) && ++roundsSince < ROUNDS_BETWEEN) {
      return;
    }
    roundsSince = 0;
    var _ =
        send()
            .whenComplete((isMember, error) -> {
              isWaiting = error == null && !isMember;
              if (error == null && isMember) {
                loop.execute(() -> reported = view);
              }
            });
  }

  /** Whether there is a leader that has not admitted this instance yet. */
  public boolean isWaiting() {
    return isWaiting;
  }

  /** Sends the settings to the leader; completes with whether this instance is a member. */
  public CompletableFuture<Boolean> send() {
    MemberSettings settings = own();
    MemberId leader = leadership.view().leader();
    if (leader != null && leadership.isFollowing() && members.mayContain(leader)) {
      return forward(settings);
    }
    CompletableFuture<Boolean> first = new CompletableFuture<>();
    List<CompletableFuture<?>> requested = new ArrayList<>();
    for (String address : someAddresses()) {
      PeerCalls.Target anyMember = PeerCalls.Target.at(members.self(), address);
      CompletableFuture<Boolean> response =
          context.calls().call(anyMember, PeerCall.ANNOUNCE, settings, timeout);
      requested.add(response.thenAccept(first::complete).exceptionally(error -> null));
    }
    var _ =
        CompletableFuture.allOf(requested.toArray(CompletableFuture<?>[]::new))
            .thenRun(() -> first.completeExceptionally(new NotLeaderSignal()));
    return first;
  }

  private List<String> someAddresses() {
    List<String> all = new ArrayList<>(members.addresses().discovered());
    all.addAll(members.addresses().reported());
    members.contacts().forEach(id -> members.addresses().next(id).ifPresent(all::add));
    List<String> others =
        all.stream().distinct().filter(one -> !one.equals(members.selfAddress())).toList();
    List<String> some = new ArrayList<>();
    for (int i = 0; i < Math.min(CONCURRENT_REQUESTS_MAX, others.size()); i++) {
      some.add(others.get(Math.floorMod(turn.getAndIncrement(), others.size())));
    }
    return some;
  }

  /**
   * Forwards another instance's settings to the leader.
   *
   * @return whether it is a member; fails with {@link NotLeaderSignal} if no leader is known
   */
  public CompletableFuture<Boolean> forward(MemberSettings settings) {
    return context.callLeader(PeerCall.ANNOUNCE, settings, timeout);
  }
}
