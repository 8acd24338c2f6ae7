package io.replistore.raft.internal.control.view;

import io.replistore.api.cluster.AutopilotStatus;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.AddressForm;
import io.replistore.raft.internal.control.membership.change.MemberChangeRequests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The application's interface for membership changes. The requests go to the leader. */
final class MembershipView implements Membership {
  /** How often to try to promote a learner that is still catching up. */
  private static final long CATCH_UP_CHECK_MILLIS = 50;

  private final Supplier<ClusterParts> current;

  MembershipView(Supplier<ClusterParts> current) {
    this.current = current;
  }

  private Members members() {
    return current.get().context().members();
  }

  private MemberClock clock() {
    return current.get().context().timing();
  }

  private Duration requestTimeout() {
    return current.get().context().config().requestTimeout();
  }

  @Override
  public List<Member> list() {
    current.get().changes().checkServing();
    await(
        current.get().barrier().await(requestTimeout()),
        clock().deadline(requestTimeout().multipliedBy(2)),
        false);
    return members().all();
  }

  @Override
  public List<Member> addLearner(MemberId id, String address) {
    requireAddress(address);
    return change(new MemberChange.AddLearner(id, address), deadline());
  }

  @Override
  public List<Member> promote(MemberId id) {
    return change(new MemberChange.Promote(id), deadline());
  }

  @Override
  public List<Member> remove(MemberId id) {
    return change(new MemberChange.Remove(id), deadline());
  }

  @Override
  public List<Member> forget(MemberId id) {
    return change(new MemberChange.Forget(id), deadline());
  }

  @Override
  public List<Member> changeAddress(MemberId id, String address) {
    requireAddress(address);
    return change(new MemberChange.Move(id, address), deadline());
  }

  @Override
  public List<Member> add(MemberId id, String address, Duration timeout) {
    requireAddress(address);
    return add(id, address, clock().deadline(timeout));
  }

  private List<Member> add(MemberId id, String address, Deadline deadline) {
    list();
    Optional<Member> learner =
        members().table().get(id).map(MemberEntry::toMember).filter(member -> !member.voter());
    if (learner.isEmpty() || !learner.get().address().equals(address)) {
      change(new MemberChange.AddLearner(id, address), stepDeadline(deadline));
    }
    while (true) {
      try {
        return change(new MemberChange.Promote(id), stepDeadline(deadline));
      } catch (LearnerNotReadyException e) {
        if (deadline.isOver()) {
          throw e;
        }
        pause(e);
      }
    }
  }

  /**
   * The deadline for a step that starts now. It gets at least a full request timeout; otherwise the
   * last step would often time out with an unknown outcome.
   */
  private Deadline stepDeadline(Deadline deadline) {
    return deadline.left().compareTo(requestTimeout()) > 0 ? deadline : deadline();
  }

  private static void pause(StoreException cause) {
    try {
      TimeUnit.MILLISECONDS.sleep(CATCH_UP_CHECK_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw cause;
    }
  }

  @Override
  public List<Member> replace(MemberId lost, MemberId id, String address, Duration timeout) {
    requireAddress(address);
    Deadline deadline = clock().deadline(timeout);
    try {
      change(new MemberChange.Remove(lost), stepDeadline(deadline));
    } catch (MemberRemovedException e) {
      // An earlier call has already removed it, and may have added the new member.
      Optional<MemberEntry> there = members().table().get(id);
      if (there.isPresent() && there.get().voter() && there.get().address().equals(address)) {
        return list();
      }
    }
    return add(id, address, deadline);
  }

  @Override
  public AutopilotStatus autopilotStatus() {
    return current.get().autopilot().autopilotStatus();
  }

  @Override
  public List<Member> pauseAutopilot() {
    return change(new MemberChange.Hold(members().self(), true), deadline());
  }

  @Override
  public List<Member> resumeAutopilot() {
    return change(new MemberChange.Hold(members().self(), false), deadline());
  }

  @Override
  public void leave(Duration timeout) {
    ClusterParts parts = current.get();
    MemberChangeRequests requests = parts.changes();
    AutopilotView autopilot = parts.autopilot();
    boolean hasAutopilot = parts.context().config().voters().isPresent();
    requests.checkServing();
    if (members().isOnlyVoter()) {
      throw new QuorumAtRiskException(1, Set.of(), Set.of());
    }
    // Without an active autopilot, the vote is not reassigned to another member.
    BooleanSupplier isFutile =
        () -> !hasAutopilot || members().table().pausedBy().isPresent() || requests.isRejected();
    if (autopilot.leave(timeout, isFutile)) {
      return;
    }
    try {
      List<Member> _ = change(new MemberChange.Forget(members().self()), deadline());
    } catch (IndeterminateException e) {
      // A removed member is not notified, so it has to ask.
      if (!autopilot.leave(requestTimeout(), requests::isRejected)) {
        autopilot.stay();
        throw e;
      }
    } catch (MemberNotFoundException e) {
      // The leader was already removing this member.
    } catch (StoreException e) {
      autopilot.stay();
      throw e;
    }
  }

  private static void requireAddress(String address) {
    Optional<String> problem = AddressForm.problem(address);
    if (problem.isPresent()) {
      throw new InvalidArgumentException("address", address, problem.get());
    }
  }

  private Deadline deadline() {
    return clock().deadline(requestTimeout());
  }

  private List<Member> change(MemberChange change, Deadline deadline) {
    return await(current.get().changes().request(change, deadline), deadline, true);
  }

  static <T> T await(CompletableFuture<T> future, Deadline deadline, boolean changes) {
    // The future itself ends at the deadline, or a moment later.
    long millis = deadline.left().toMillis() + 1_000;
    try {
      return future.get(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unknown("interrupted while waiting", e, changes);
    } catch (TimeoutException e) {
      throw unknown("the request timed out", null, changes);
    } catch (ExecutionException e) {
      Throwable cause = Futures.cause(e);
      throw cause instanceof StoreException failure
          ? Rethrown.here(failure)
          : unknown("the leader failed", cause, changes);
    }
  }

  private static StoreException unknown(String reason, @Nullable Throwable cause, boolean changes) {
    return changes
        ? new IndeterminateException(reason, cause)
        : new UnavailableException(reason, cause);
  }
}
