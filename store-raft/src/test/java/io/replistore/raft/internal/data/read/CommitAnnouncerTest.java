package io.replistore.raft.internal.data.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberChange;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.members.MemberTableHolder;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CommitAnnouncerTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId FOLLOWER = MemberId.of("b");
  private static final MemberId LEARNER = MemberId.of("c");

  private final ManualTicker ticker = new ManualTicker();
  private final LeaderTracker leadership = new LeaderTracker(A);
  private final FakePort port = new FakePort();
  private final Members members = new Members("test", A, Map.of(A, "a:1"));
  private final Queue<Runnable> completer = new ArrayDeque<>();
  private final CommitAnnouncer announcer =
      new CommitAnnouncer(leadership, port, members, ticker, completer::add);

  CommitAnnouncerTest() {
    List<MemberEntry> all =
        List.of(
            new MemberEntry(A, "a:1", true),
            new MemberEntry(FOLLOWER, "b:1", true),
            new MemberEntry(LEARNER, "c:1", false));
    members.follow(
        new MemberTableHolder(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(all))));
  }

  /** Runs the thread that notifies callers. */
  private void complete() {
    for (Runnable next = completer.poll(); next != null; next = completer.poll()) {
      next.run();
    }
  }

  private void proposeAndApply() {
    port.proposeSomething();
    port.committed++;
    announcer.onApplied();
  }

  @Test
  void onApplied_nothingFollows_isAnnouncedAfterADelay() {
    leadership.lead(1);
    proposeAndApply();
    assertThat(port.reported).isEmpty();

    ticker.advance(CommitAnnouncer.FIRST);
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER);
  }

  @Test
  void onApplied_followerHasNotAcknowledged_isRepeatedUntilItHas() {
    leadership.lead(1);
    port.behind.add(LEARNER);
    proposeAndApply();

    ticker.advance(CommitAnnouncer.FIRST.plus(CommitAnnouncer.REPEAT_PAUSE));
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER, LEARNER);

    port.behind.clear();
    ticker.advance(Duration.ofSeconds(1));
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER, LEARNER, LEARNER);
  }

  @Test
  void onApplied_followerNeverAcknowledges_isLeftToTheHeartbeats() {
    leadership.lead(1);
    port.behind.add(LEARNER);
    proposeAndApply();

    ticker.advance(Duration.ofSeconds(1));
    assertThat(port.reported).filteredOn(LEARNER::equals).hasSize(5);
  }

  @Test
  void announceSoon_severalWaitForOneEntry_isAnnouncedOnce() {
    leadership.lead(1);
    proposeAndApply();
    announcer.announceSoon();
    announcer.announceSoon();
    complete();
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER);

    proposeAndApply();
    announcer.announceSoon();
    complete();
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER, FOLLOWER, LEARNER);
  }

  @Test
  void announceIfIdle_streamOfWrites_announcesOnlyTheFirstAndTheLast() {
    leadership.lead(1);
    for (int i = 0; i < 20; i++) {
      proposeAndApply();
      announcer.announceIfIdle();
      complete();
      ticker.advance(CommitAnnouncer.FIRST.dividedBy(3));
    }
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER);

    ticker.advance(CommitAnnouncer.FIRST.multipliedBy(2));

    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER, FOLLOWER, LEARNER);
  }

  @Test
  void announceIfIdle_singleWrite_isRepeatedOnlyForMembersThatWereBehind() {
    leadership.lead(1);
    port.behind.add(LEARNER);
    proposeAndApply();
    announcer.announceIfIdle();
    complete();

    port.behind.clear();
    ticker.advance(Duration.ofSeconds(1));

    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER, LEARNER);
  }

  @Test
  void announceSoon_anotherEntryFollows_isLeftToThatEntry() {
    leadership.lead(1);
    proposeAndApply();
    announcer.announceSoon();
    port.proposeSomething();
    complete();

    assertThat(port.reported).isEmpty();
  }

  @Test
  void announceSoon_noLongerLeader_sendsNothing() {
    leadership.lead(1);
    proposeAndApply();
    leadership.stopLeading();
    announcer.announceSoon();
    complete();

    assertThat(port.reported).isEmpty();
  }
}
