package io.replistore.raft.internal.data.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.leaderlease.LeaderLease;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.data.read.RaftReadBarrier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Lease renewals on a leader whose apply backlog blocks all reads. */
class LeaseLeaderTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Lease LEASE =
      new Lease(new Header(SELF, Revision.of(1), new Term(1)), LeaseId.of(7), TIMEOUT);
  private static final LeaseId EXPIRING = LeaseId.of(8);
  private static final LeaseStatus STATUS =
      new LeaseStatus(LEASE.header(), LEASE.id(), TIMEOUT, TIMEOUT, List.of());

  private final FakeContext context = new FakeContext(new Members("c", SELF, Map.of(SELF, "h:1")));
  private final ManualTicker ticker = context.ticker;
  private final MemberClock timing = context.get().timing();
  private final LeaderTracker leadership = context.leadership;
  private final FakePort port = new FakePort();
  private final LeaderLease noLease =
      new LeaderLease(leadership, port, ticker, Duration.ofSeconds(1), false);
  private final RaftReadBarrier reads = new RaftReadBarrier(leadership, noLease, port, timing, 1);
  private final RaftReadBarrier confirmations =
      new RaftReadBarrier(
          leadership,
          noLease,
          (view, listener) -> port.confirmLeader(view.term(), listener),
          timing,
          100);
  private final Clock clock = new Clock();
  private final List<Runnable> reading = new ArrayList<>();
  private final LeaseLeader leases =
      new LeaseLeader(
          leadership, clock, reads, confirmations, new LeaderRequests(context.get()), reading::add);

  private void passTimeout() {
    ticker.advance(LeaseLeader.TIMEOUT.plus(MemberClock.GRACE));
  }

  @Test
  void keepAlive_applyBacklog_succeedsOnceLeadershipIsConfirmed() {
    leadership.lead(1);
    CompletableFuture<Lease> renewal = leases.keepAlive(LEASE.id(), TIMEOUT);
    passTimeout();
    assertThat(renewal).as("another member may lead").isNotDone();

    port.confirmations.get(0).onRead(true);

    assertThat(renewal).isCompletedWithValue(LEASE);
  }

  @Test
  void keepAlive_tooManyPendingReads_isNotRejected() {
    leadership.lead(1);
    CompletableFuture<Void> _ = reads.await(TIMEOUT);
    CompletableFuture<Lease> renewal = leases.keepAlive(LEASE.id(), TIMEOUT);

    port.confirmations.get(0).onRead(true);

    assertThat(renewal).isCompletedWithValue(LEASE);
  }

  @Test
  void keepAlive_grantIsNotAppliedYet_doesNotReportNotFound() {
    leadership.lead(1);
    clock.hasLease = false;
    CompletableFuture<Lease> renewal = leases.keepAlive(LEASE.id(), TIMEOUT);
    passTimeout();
    port.confirmations.get(0).onRead(true);
    assertThat(renewal).isNotDone();

    clock.hasLease = true;
    passTimeout();
    passTimeout();
    List.copyOf(port.confirmations).forEach(round -> round.onRead(true));

    assertThat(renewal).isCompletedWithValue(LEASE);
  }

  @Test
  void keepAlive_leaderChangesMeanwhile_isNotServedByTheOldClock() {
    leadership.lead(1);
    CompletableFuture<Lease> renewal = leases.keepAlive(LEASE.id(), TIMEOUT);
    passTimeout();
    leadership.lead(3);

    port.confirmations.get(0).onRead(true);

    assertThat(clock.renewals).isZero();
    assertThat(renewal).isNotDone();
  }

  @Test
  void renewAll_oneLeaseWaitsForACommit_doesNotBlockTheOthers() {
    leadership.lead(1);
    CompletableFuture<List<Outcome>> batch =
        leases.renewAll(List.of(EXPIRING, LEASE.id()), TIMEOUT);
    assertThat(clock.renewals).as("before a quorum has confirmed the leader").isZero();
    port.rounds.get(0).onRead(true);
    passTimeout();

    assertThat(batch).isCompleted();
    assertThat(batch.join().get(0)).matches(LeaseLeaderTest::isRetried);
    assertThat(batch.join().get(1)).isEqualTo(new Outcome.Done(LEASE));
  }

  @Test
  void renewAll_theGrantIsNotAppliedYet_isRetried() {
    leadership.lead(1);
    clock.hasLease = false;
    CompletableFuture<List<Outcome>> batch = leases.renewAll(List.of(LEASE.id()), TIMEOUT);
    passTimeout();
    port.confirmations.get(0).onRead(true);

    assertThat(batch).isCompletedWithValueMatching(outcomes -> isRetried(outcomes.get(0)));
  }

  @Test
  void renewAll_leaderChangesMeanwhile_renewsNothing() {
    leadership.lead(1);
    CompletableFuture<List<Outcome>> batch = leases.renewAll(List.of(LEASE.id()), TIMEOUT);
    passTimeout();
    leadership.lead(3);
    List.copyOf(port.confirmations).forEach(round -> round.onRead(true));

    assertThat(clock.renewals).isZero();
    assertThat(batch.isDone() && !batch.isCompletedExceptionally()).isFalse();
  }

  private static boolean isRetried(Outcome outcome) {
    return outcome instanceof Outcome.Rejected rejected
        && LeaderRequests.isRetryable(rejected.reason());
  }

  @Test
  void timeToLive_quorumHasResponded_readsTheLeaseOnAnotherThread() {
    leadership.lead(1);
    CompletableFuture<LeaseStatus> status = leases.timeToLive(LEASE.id(), true, TIMEOUT);

    port.rounds.get(0).onRead(true);
    assertThat(status).isNotDone();

    reading.forEach(Runnable::run);
    assertThat(status).isCompletedWithValue(STATUS);
  }

  @Test
  void timeToLiveWithoutKeys_leaderCannotReadTheCall_asksWithKeysAndDropsThem() {
    leadership.follow(MemberId.of("b"), 1);
    CompletableFuture<LeaseStatus> status = leases.timeToLive(LEASE.id(), false, TIMEOUT);
    assertThat(context.calls.last().kind()).isEqualTo(PeerCall.TIME_TO_LIVE_WITHOUT_KEYS);

    var unreadable = new UnavailableException("the leader could not read the request");
    byte[] received = RpcCodec.encode(new RpcCodec.Response.Failed(unreadable));
    context.calls.last().response().complete(RpcCodec.decodeResponse(received));
    assertThat(context.calls.last().kind()).isEqualTo(PeerCall.TIME_TO_LIVE);
    List<Bytes> keys = List.of(Bytes.utf8("k"));
    context
        .calls
        .last()
        .done(
            new Outcome.Done(new LeaseStatus(LEASE.header(), LEASE.id(), TIMEOUT, TIMEOUT, keys)));

    assertThat(status).isCompletedWithValue(STATUS);
  }

  private static final class Clock implements LeaseAuthority {
    boolean hasLease = true;
    int renewals;

    @Override
    public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
      renewals++;
      if (id.equals(EXPIRING)) {
        return new CompletableFuture<>();
      }
      return hasLease
          ? CompletableFuture.completedFuture(LEASE)
          : CompletableFuture.failedFuture(new LeaseNotFoundException(id));
    }

    @Override
    public CompletableFuture<LeaseStatus> timeToLive(
        LeaseId id, boolean withKeys, Duration timeout) {
      return CompletableFuture.completedFuture(STATUS);
    }
  }
}
