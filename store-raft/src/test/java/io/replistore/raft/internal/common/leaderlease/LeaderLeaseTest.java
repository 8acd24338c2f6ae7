package io.replistore.raft.internal.common.leaderlease;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Header;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.core.internal.engine.request.LeaseAuthority;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberClock;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.data.leader.LeaderRequests;
import io.replistore.raft.internal.data.leader.LeaseLeader;
import io.replistore.raft.internal.data.read.RaftReadBarrier;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeaderLeaseTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration ELECTION = Duration.ofMillis(400);
  private static final Duration LEASE = Duration.ofMillis(300);
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final ManualTicker ticker = new ManualTicker();
  private final LeaderTracker leadership = new LeaderTracker(MemberId.of("a"));
  private final FakePort port = new FakePort();
  private final LeaderLease lease = new LeaderLease(leadership, port, ticker, ELECTION, true);
  private final RaftReadBarrier barrier =
      new RaftReadBarrier(leadership, lease, port, MemberClock.of(ticker, Runnable::run), 100);

  private void lead(long term) {
    leadership.lead(term);
    port.leading = true;
  }

  private CompletableFuture<Void> read() {
    return barrier.await(TIMEOUT);
  }

  private void respondLastRound(boolean success) {
    port.rounds.get(port.rounds.size() - 1).onRead(success);
  }

  /** Becomes leader with a lease that starts now. */
  private void leadWithALease(long term) {
    lead(term);
    CompletableFuture<Void> first = read();
    respondLastRound(true);
    assertThat(first).isCompleted();
  }

  @Test
  void read_leaseHeld_isServedWithoutARound() {
    leadWithALease(1);

    assertThat(read()).isCompleted();
    assertThat(port.rounds).hasSize(1);
  }

  @Test
  void keepAlive_leaseHeld_isServedWithoutARound() {
    Lease renewed =
        new Lease(
            new Header(MemberId.of("a"), Revision.of(1), new Term(1)), LeaseId.of(7), TIMEOUT);
    LeaseAuthority clock =
        new LeaseAuthority() {
          @Override
          public CompletableFuture<Lease> keepAlive(LeaseId id, Duration timeout) {
            return CompletableFuture.completedFuture(renewed);
          }

          @Override
          public CompletableFuture<LeaseStatus> timeToLive(
              LeaseId id, boolean withKeys, Duration timeout) {
            throw new AssertionError(id);
          }
        };
    Members members = new Members("c", MemberId.of("a"), Map.of(MemberId.of("a"), "h:1"));
    LeaderRequests requests =
        new LeaderRequests(new FakeContext(members, leadership, ticker).get());
    LeaseLeader leases =
        new LeaseLeader(leadership, clock, barrier, barrier, requests, Runnable::run);

    lead(1);
    assertThat(leases.keepAlive(renewed.id(), TIMEOUT)).isNotDone();
    respondLastRound(true);
    assertThat(leases.keepAlive(renewed.id(), TIMEOUT)).isCompletedWithValue(renewed);
    assertThat(port.rounds).hasSize(1);
  }

  @Test
  void read_leaseExpired_waitsForARound() {
    leadWithALease(1);
    ticker.advance(LEASE.minus(MOMENT));
    assertThat(read()).isCompleted();

    ticker.advance(MOMENT);
    assertThat(read()).as("a partitioned leader does not respond").isNotDone();
  }

  @Test
  void lease_countsFromTheStartOfTheRound() {
    lead(1);
    CompletableFuture<Void> first = read();
    ticker.advance(LEASE.minus(MOMENT));
    port.rounds.get(0).onRead(true);
    assertThat(first).isCompleted();
    assertThat(read()).isCompleted();

    ticker.advance(MOMENT);
    assertThat(read()).isNotDone();
  }

  @Test
  void read_leaseHalfExpired_startsARoundAndIsServed() {
    leadWithALease(1);
    ticker.advance(LEASE.dividedBy(2).plus(MOMENT));

    assertThat(read()).isCompleted();
    assertThat(read()).isCompleted();
    assertThat(port.rounds).as("one round for both").hasSize(2);
    respondLastRound(true);

    ticker.advance(LEASE.minus(MOMENT));
    assertThat(read()).isCompleted();
  }

  @Test
  void read_roundFails_grantsNoLease() {
    lead(1);
    CompletableFuture<Void> first = read();
    respondLastRound(false);

    assertThat(first).isNotDone();
    assertThat(read()).isNotDone();
  }

  @Test
  void read_applyLagsBehindCommit_waitsForARound() {
    leadWithALease(1);
    port.committed = 7;
    port.applied = 6;
    assertThat(read()).isNotDone();

    port.applied = 7;
    assertThat(read()).isCompleted();
  }

  @Test
  void read_nodeHasSteppedDown_waitsForARound() {
    leadWithALease(1);
    // The node has stepped down and may have voted for another; the apply thread has not reported
    // it yet.
    port.leading = false;

    assertThat(read()).isNotDone();
  }

  @Test
  void read_leadsAgainInALaterTerm_doesNotHaveTheOldLease() {
    leadWithALease(1);
    leadership.stopLeading();
    leadership.lead(3);

    assertThat(read()).isNotDone();
  }

  @Test
  void round_ofAnotherLeader_grantsNoLease() {
    leadership.follow(MemberId.of("b"), 1);
    CompletableFuture<Void> first = read();
    lead(2);
    port.rounds.get(0).onRead(true);

    assertThat(first).isCompleted();
    assertThat(read()).isNotDone();
  }

  @Test
  void round_spansALossOfLeadership_grantsNoLease() {
    lead(1);
    LeaderLease.Renewal renewal = lease.beginRenewal();
    leadership.follow(MemberId.of("b"), 2);
    leadership.lead(3);
    lease.renew(renewal);

    assertThat(lease.covers()).isFalse();
  }

  @Test
  void transfer_releasesTheLeaseForTheRestOfTheTerm() {
    leadWithALease(4);
    lease.beginTransfer();
    assertThat(lease.covers()).isFalse();
    lease.abandonThrough(4);

    assertThat(lease.covers()).isFalse();
    CompletableFuture<Void> next = read();
    respondLastRound(true);
    assertThat(next).isCompleted();
    assertThat(lease.covers()).as("the target may campaign at any time").isFalse();

    leadership.stopLeading();
    leadWithALease(5);
    assertThat(lease.covers()).isTrue();
  }

  @Test
  void read_leaseReadsDisabled_neverHasALease() {
    LeaderLease off = new LeaderLease(leadership, port, ticker, ELECTION, false);
    lead(1);
    off.renew(off.beginRenewal());

    assertThat(off.covers()).isFalse();
  }
}
