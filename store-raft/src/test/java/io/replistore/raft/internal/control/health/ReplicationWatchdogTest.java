package io.replistore.raft.internal.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeCalls;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.ReplicationControl;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.HealthCodec;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicationWatchdogTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");

  /** Ten election timeouts. */
  private static final Duration TIMEOUT = FakeContext.ELECTION_TIMEOUT.multipliedBy(10);

  private final FakeContext context =
      new FakeContext(new Members("c", A, Map.of(A, "h:1", B, "h:2")));
  private final LeaderTracker leadership = context.leadership;
  private final ManualTicker ticker = context.ticker;
  private final FakeCalls calls = context.calls;
  private final List<String> actions = new ArrayList<>();
  private long committed = 100;
  private long missing;
  private boolean sendsSnapshot;

  private final Prober prober = FakeHealth.prober(context.get(), () -> committed);
  private final ReplicationWatchdog watchdog =
      new ReplicationWatchdog(context.get(), prober, new Control());

  private final class Control implements ReplicationControl {
    @Override
    public long lastMissingAt(MemberId id) {
      return missing;
    }

    @Override
    public boolean isSendingSnapshot(MemberId id) {
      return sendsSnapshot;
    }

    @Override
    public boolean restart(MemberId id) {
      actions.add("restart " + id);
      return true;
    }

    @Override
    public boolean transfer() {
      actions.add("hand over");
      return true;
    }
  }

  @BeforeEach
  void lead() {
    leadership.lead(1);
  }

  /** The member reports {@code index}, then {@code time} passes. */
  private void report(long index, Duration time) {
    var _ = prober.poll(B, prober.timeout());
    byte[] response =
        HealthCodec.encode(
            new ReportResponse(FakeHealth.report(index, index), false, false, Optional.empty()));
    calls.last().response().complete(new RpcCodec.Response.Done(new RpcCodec.Payload(response)));
    watchdog.check();
    ticker.advance(time);
  }

  @Test
  void check_behindAndStalled_isRestartedTwiceThenLeadershipIsTransferred() {
    report(49, TIMEOUT);
    report(50, TIMEOUT);
    assertThat(actions).isEmpty();
    report(50, TIMEOUT);
    assertThat(actions).containsExactly("restart b");
    assertThat(watchdog.isStalled(B)).isTrue();
    report(50, TIMEOUT);
    report(50, TIMEOUT);
    assertThat(actions).containsExactly("restart b", "restart b", "hand over");
  }

  /** Nothing commits without it, so it does not lag the commit index. */
  @Test
  void check_lacksUncommittedEntries_isRestarted() {
    report(100, TIMEOUT);
    missing = 101;
    report(100, TIMEOUT);
    report(100, TIMEOUT);
    assertThat(actions).containsExactly("restart b");
  }

  /** Another leader would need it too, and perhaps no other member could be elected. */
  @Test
  void check_lacksUncommittedEntriesForLong_keepsLeadership() {
    report(100, TIMEOUT);
    missing = 101;
    for (int i = 0; i < 5; i++) {
      report(100, TIMEOUT);
    }
    assertThat(actions).hasSize(4).containsOnly("restart b");
  }

  @Test
  void check_hasNeverFollowedThisLeader_isRestartedRepeatedly() {
    for (int i = 0; i < 10; i++) {
      report(50, TIMEOUT);
    }
    assertThat(actions).hasSize(9).containsOnly("restart b");
    assertThat(watchdog.isStalled(B)).isTrue();
  }

  @Test
  void check_restartedWithoutItsData_isIgnored() {
    List<MemberEntry> voters =
        List.of(new MemberEntry(A, "h:1", true), new MemberEntry(B, "h:2", true));
    context.members.follow(
        new MemberTableHolder(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(voters))));
    prober.known().onHeader(B, FakeHealth.header(false), Optional.empty());
    for (int i = 0; i < 5; i++) {
      report(0, TIMEOUT);
    }
    assertThat(actions).isEmpty();
  }

  @Test
  void check_progressResumes_isReset() {
    report(50, TIMEOUT);
    report(50, TIMEOUT);
    report(51, TIMEOUT);
    assertThat(watchdog.isStalled(B)).isFalse();
    report(52, TIMEOUT);
    report(53, TIMEOUT);
    assertThat(actions).containsExactly("restart b");
  }

  @Test
  void check_slowButProgressing_isIgnored() {
    for (int i = 0; i < 20; i++) {
      committed += 1_000;
      report(50 + i, TIMEOUT);
    }
    assertThat(actions).isEmpty();
  }

  @Test
  void check_reachedTheLeadersEarlierIndex_isIgnored() {
    report(100, TIMEOUT);
    committed = 200;
    report(100, Duration.ofSeconds(1));
    report(200, TIMEOUT);
    report(200, TIMEOUT);
    assertThat(actions).isEmpty();
  }

  @Test
  void check_unresponsiveMember_isIgnored() {
    report(50, TIMEOUT);
    var _ = prober.poll(B, prober.timeout());
    calls.last().response().completeExceptionally(new IOException("unreachable"));
    watchdog.check();
    ticker.advance(TIMEOUT.multipliedBy(3));
    watchdog.check();
    assertThat(actions).isEmpty();
  }

  @Test
  void check_memberReceivesASnapshot_isGivenTime() {
    sendsSnapshot = true;
    report(50, TIMEOUT);
    report(50, TIMEOUT);
    report(50, TIMEOUT);
    assertThat(actions).isEmpty();
  }

  @Test
  void check_noLongerLeader_clearsItsState() {
    report(50, TIMEOUT);
    report(50, TIMEOUT);
    leadership.follow(B, 2);
    watchdog.check();
    assertThat(watchdog.isStalled(B)).isFalse();
    assertThat(actions).hasSize(1);
  }
}
