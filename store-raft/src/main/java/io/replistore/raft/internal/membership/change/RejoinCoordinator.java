package io.replistore.raft.internal.membership.change;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.core.members.ClusterVersion.Feature;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.util.Futures;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Retries;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Readmits members that restart without their data, while this member is the leader: first as
 * learners, which are then promoted if they were voters before.
 */
public final class RejoinCoordinator {
  private static final Logger log = LoggerFactory.getLogger(RejoinCoordinator.class);

  private final MemberContext context;
  private final MembershipLeader leader;
  private final Function<MemberId, OptionalInt> incarnations;
  private final Predicate<MemberId> isResponding;
  private final AtomicBoolean isChanging = new AtomicBoolean();
  private final RejoinQueue queue = new RejoinQueue();

  /**
   * Creates the service.
   *
   * @param incarnations the incarnations that members report
   * @param isResponding whether a member responds to Raft as the incarnation in the table
   */
  public RejoinCoordinator(
      MemberContext context,
      MembershipLeader leader,
      Function<MemberId, OptionalInt> incarnations,
      Predicate<MemberId> isResponding) {
    this.context = context;
    this.leader = leader;
    this.incarnations = incarnations;
    this.isResponding = isResponding;
  }

  /** Checks whether a member must be readmitted. Called after each polling round. */
  public void check() {
    MemberTable table = context.members().table();
    if (!context.leadership().view().isLeading()
        || !table.version().supports(Feature.INCARNATIONS)
        || table.pending().isPresent()) {
      return;
    }
    List<MemberChange> due =
        table.members().stream()
            .filter(member -> !member.id().equals(context.members().self()))
            .flatMap(member -> changeOf(table, member).stream())
            .toList();
    Optional<MemberChange> next = queue.next(due);
    if (next.isPresent() && isChanging.compareAndSet(false, true)) {
      MemberChange change = next.get();
      Retries.begin(() -> make(change), (done, error) -> end(change, error));
    }
  }

  private Optional<MemberChange> changeOf(MemberTable table, MemberEntry member) {
    OptionalInt reported = incarnations.apply(member.id());
    if (reported.isEmpty()) {
      return Optional.empty();
    }
    Incarnation present = new Incarnation(member.id(), reported.getAsInt());
    if (present.equals(member.present())) {
      return member.returning() && isVoteFree()
          ? Optional.of(new MemberChange.Promote(member.id()))
          : Optional.empty();
    }
    // If the old incarnation still responds, two processes have the same name.
    return table.replaced().contains(present) || isResponding.test(member.id())
        ? Optional.empty()
        : Optional.of(new MemberChange.Renew(member.id(), present.number()));
  }

  /**
   * Whether a returning member's vote is still free, if a target number of voters is configured.
   */
  private boolean isVoteFree() {
    int voters = context.members().voters().size();
    return context.config().voters().stream().allMatch(intended -> voters < intended);
  }

  private CompletableFuture<MemberTable> make(MemberChange change) {
    if (change instanceof MemberChange.Renew) {
      log.info(
          "member has no data; readmitting it with a fresh copy store={} member={} other={}",
          context.members().cluster(),
          context.members().self(),
          change.member());
    }
    return leader.change(change);
  }

  private void end(MemberChange change, @Nullable Throwable error) {
    isChanging.set(false);
    if (error == null) {
      queue.succeeded();
    } else {
      queue.failed(change.member());
    }
    if (error != null && !(Futures.cause(error) instanceof LearnerNotReadyException)) {
      log.info(
          "member is not readmitted yet store={} member={} other={} reason={}",
          context.members().cluster(),
          context.members().self(),
          change.member(),
          Futures.cause(error).toString());
    }
  }
}
