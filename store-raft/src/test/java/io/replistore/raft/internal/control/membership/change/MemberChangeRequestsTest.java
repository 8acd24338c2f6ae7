package io.replistore.raft.internal.control.membership.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.FakeProcedures;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.control.health.FakeHealth;
import io.replistore.raft.internal.data.propose.NoClock;
import io.replistore.raft.internal.data.propose.RaftProposer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How pending membership requests complete when a member stops; b is the leader. */
class MemberChangeRequestsTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final MemberId C = MemberId.of("c");

  private final Members members = new Members("test", A, Map.of(A, "h:1", B, "h:2", C, "h:3"));
  private final FakeContext context = new FakeContext(members);
  private final MemberChangeRequests requests =
      new MemberChangeRequests(
          context.get(),
          new MembershipLeader(
              context.get(),
              new FakeProcedures(context.ticker).get(),
              new RaftProposer(
                  context.get(), new FakePort(), new NoClock(), () -> 0, context.readYourWrites()),
              timeout -> CompletableFuture.completedFuture(null),
              FakeHealth.prober(context.get(), () -> 0),
              new NoReplication()),
          () -> null);

  @BeforeEach
  void bootstrap() {
    List<MemberEntry> founders =
        List.of(
            new MemberEntry(A, "h:1", true),
            new MemberEntry(B, "h:2", true),
            new MemberEntry(C, "h:3", true));
    members.follow(
        new MemberTableHolder(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(founders, 0))));
  }

  private CompletableFuture<List<Member>> remove(MemberId id) {
    Deadline deadline = context.get().timing().deadline(Duration.ofSeconds(5));
    return requests.request(new MemberChange.Remove(id), deadline);
  }

  private void applyOwnRemoval() {
    members.onRemoved();
    requests.close(new MemberRemovedException(A));
  }

  @Test
  void close_wasRemovedAsRequested_succeeds() {
    context.leadership.follow(B, 1);
    CompletableFuture<List<Member>> removed = remove(A);
    assertThat(removed).isNotDone();

    applyOwnRemoval();

    assertThat(removed.join()).extracting(Member::id).containsExactly(B, C);
  }

  @Test
  void close_anotherChangeWasRequested_isIndeterminate() {
    context.leadership.follow(B, 1);
    CompletableFuture<List<Member>> removed = remove(C);

    applyOwnRemoval();

    assertThat(removed)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(IndeterminateException.class);
  }

  @Test
  void close_requestWasNotSentYet_isNotApplied() {
    CompletableFuture<List<Member>> removed = remove(C);

    applyOwnRemoval();

    assertThat(removed)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(MemberRemovedException.class);
  }

  /** A closing store ends its requests before its availability changes. */
  @Test
  void request_afterClose_isRejected() {
    context.leadership.follow(B, 1);

    requests.close(new StoreClosedException());

    assertThatThrownBy(() -> remove(C)).isInstanceOf(StoreClosedException.class);
    assertThat(requests.isRejected()).isTrue();
  }

  /** This member does not lead, so it sends nothing. */
  private static final class NoReplication implements ReplicationControl {
    @Override
    public long lastMissingAt(MemberId id) {
      return 0;
    }

    @Override
    public boolean isSendingSnapshot(MemberId id) {
      return false;
    }

    @Override
    public boolean restart(MemberId id) {
      return false;
    }

    @Override
    public boolean transfer() {
      return false;
    }
  }
}
