package io.replistore.raft.internal.control.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.RollbackWindow;
import io.replistore.core.internal.common.duty.Duties;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.lifecycle.Lifecycle;
import io.replistore.raft.internal.common.notes.FakeNotes;
import io.replistore.raft.internal.common.notes.UpgradeNote;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.HealthCodec;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.ReportResponse;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.control.health.FakeHealth;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member a leads b in a cluster of format 4, as if that were the minimum version. */
class UpgradeClockTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId B = MemberId.of("b");
  private static final Duration ROUND = Duration.ofSeconds(15);
  private static final Duration WEEK = Duration.ofDays(7);
  private static final byte[] REPORT =
      HealthCodec.encode(
          new ReportResponse(FakeHealth.report(1, 1), false, false, Optional.empty()));

  private final FakeContext fake = new FakeContext(new Members("c", A, Map.of(A, "h:1", B, "h:2")));
  private final MemberContext context =
      new MemberContext(
          fake.get().config(),
          fake.members,
          fake.leadership,
          fake.get().timing(),
          (target, call, payload, timeout) ->
              CompletableFuture.completedFuture(
                  new RpcCodec.Response.Done(new RpcCodec.Payload(REPORT))),
          new Lifecycle(MemberId.of("a"), new ThreadFailures()));
  private final Prober prober = FakeHealth.prober(context, () -> 1);
  private final Duty duty = new Duties("a", context.ticker()).get(DutyKind.UPGRADE_PROGRESS);
  private final FakeNotes notes = new FakeNotes();
  private final UpgradeNote storage = new UpgradeNote(notes, ClusterVersion.CURRENT);
  private final UpgradeClock clock =
      new UpgradeClock(context, prober.known(), storage, ClusterVersion.V0_4, duty, Runnable::run);

  @BeforeEach
  void lead() {
    fake.members.follow(new MemberTableHolder(table(ClusterVersion.V0_4)));
    fake.leadership.lead(1);
    prober.round().join();
    peerRuns(ClusterVersion.CURRENT);
  }

  private static MemberTable table(ClusterVersion version) {
    List<MemberEntry> members =
        List.of(new MemberEntry(A, "h:1", true), new MemberEntry(B, "h:2", true));
    return MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(members, 7, version));
  }

  private void peerRuns(ClusterVersion version) {
    prober
        .known()
        .onPolledBy(
            B,
            new MessageHeader(
                ClusterId.NONE, true, Incarnation.FIRST, 0, version, true, false, false));
    clock.onRound();
  }

  private void pass(Duration time) {
    for (long rounds = time.dividedBy(ROUND); rounds > 0; rounds--) {
      fake.ticker.advance(ROUND);
      clock.onRound();
    }
  }

  private ClusterVersion allowed() {
    return clock.allowedVersion(fake.members.table());
  }

  private RollbackWindow window() {
    return clock.window().orElseThrow();
  }

  @Test
  void allowedVersion_risesAfterSevenDays() {
    pass(WEEK.minus(ROUND));
    assertThat(allowed()).isEqualTo(ClusterVersion.V0_4);

    pass(ROUND);
    assertThat(allowed()).isEqualTo(ClusterVersion.CURRENT);
  }

  @Test
  void onRound_savesKeepFailing_isOverdueUntilOneSucceeds() {
    notes.isUnwritable = true;
    pass(Duration.ofMinutes(11));
    assertThat(duty.isOverdue()).isTrue();
    notes.isUnwritable = false;
    pass(Duration.ofMinutes(1));
    assertThat(duty.isOverdue()).isFalse();
  }

  @Test
  void allowedVersion_olderFormat_risesToTheMinimumImmediately() {
    assertThat(clock.allowedVersion(table(ClusterVersion.V0_3))).isEqualTo(ClusterVersion.V0_4);
  }

  @Test
  void onRound_memberIsRolledBack_restartsTheWindow() {
    pass(Duration.ofHours(1));
    peerRuns(ClusterVersion.V0_4);
    pass(Duration.ofHours(1));
    assertThat(window().awaitedMembers()).containsExactly(B);

    peerRuns(ClusterVersion.CURRENT);
    assertThat(window().remaining()).contains(WEEK);
  }

  @Test
  void onRound_leaderIsRolledBack_restartsTheWindow() {
    pass(Duration.ofHours(1));
    fake.leadership.stopLeading();
    fake.leadership.follow(B, 2);
    peerRuns(ClusterVersion.V0_4);

    assertThat(window().remaining()).contains(WEEK);
  }

  @Test
  void onRound_memberIsSilent_countsNoTime() {
    pass(Duration.ofHours(1));
    prober.known().onSilence(B);
    pass(Duration.ofHours(5));
    peerRuns(ClusterVersion.CURRENT);

    assertThat(window().remaining()).contains(WEEK.minusHours(1));
  }

  @Test
  void onRound_processWasSuspended_countsOneRound() {
    fake.ticker.advance(WEEK);
    clock.onRound();

    assertThat(window().remaining()).contains(WEEK.minus(ROUND));
  }
}
