package io.replistore.raft.internal.data.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTableHolder;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakePort;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.CommitPoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitAnnouncerTest {
  private static final MemberId A = MemberId.of("a");
  private static final MemberId FOLLOWER = MemberId.of("b");
  private static final MemberId LEARNER = MemberId.of("c");

  private final ManualTicker ticker = new ManualTicker();
  private final LeaderTracker leadership = new LeaderTracker(A);
  private final FakePort port = new FakePort();
  private final Members members = new Members("test", A, Map.of(A, "a:1"));

  private final CommitAnnouncer announcer = new CommitAnnouncer(leadership, port, members, ticker);

  CommitAnnouncerTest() {
    List<MemberEntry> all =
        List.of(
            new MemberEntry(A, "a:1", true),
            new MemberEntry(FOLLOWER, "b:1", true),
            new MemberEntry(LEARNER, "c:1", false));
    members.follow(
        new MemberTableHolder(MemberTable.EMPTY.begin(1, new MemberChange.Bootstrap(all))));
  }

  @BeforeEach
  void lead() {
    leadership.lead(1);
  }

  private void proposeAndApply() {
    port.proposeSomething();
    announcer.onApplied(new CommitPoint(++port.committed, 1));
  }

  @Test
  void singleWrite_isAnnouncedAtOnceAndOnlyOnce() {
    proposeAndApply();
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER);

    announcer.onApplied(new CommitPoint(1, 1));
    ticker.advance(Duration.ofSeconds(1));
    assertThat(port.reported).hasSize(2);
  }

  @Test
  void forwardedWrite_isNotAnnouncedToItsSender_butTheNextWriteIs() {
    announcer.onResponse(FOLLOWER.name(), new CommitPoint(1, 1));
    proposeAndApply();
    assertThat(port.reported).containsExactly(LEARNER);

    ticker.advance(CommitAnnouncer.PAUSE);
    proposeAndApply();
    assertThat(port.reported).containsExactly(LEARNER, FOLLOWER, LEARNER);
  }

  @Test
  void steadyWritesWithPauses_areEachAnnouncedAtOnce() {
    for (int i = 1; i <= 5; i++) {
      proposeAndApply();
      assertThat(port.reported).hasSize(2 * i);
      ticker.advance(Duration.ofMillis(4));
    }
  }

  @Test
  void streamOfWrites_announcesOnlyTheFirstAndTheLast() {
    for (int i = 0; i < 20; i++) {
      proposeAndApply();
      ticker.advance(CommitAnnouncer.PAUSE.dividedBy(3));
    }
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER);

    ticker.advance(CommitAnnouncer.PAUSE.multipliedBy(2));
    assertThat(port.reported).containsExactly(FOLLOWER, LEARNER, FOLLOWER, LEARNER);
  }

  @Test
  void anotherEntryFollows_isLeftToThatEntry() {
    proposeAndApply();
    port.reported.clear();

    proposeAndApply();
    port.proposeSomething();
    ticker.advance(Duration.ofSeconds(1));

    assertThat(port.reported).isEmpty();
  }

  /** A notice of another term would make followers take this member for that term's leader. */
  @Test
  void notTheLeaderOfTheEntrysTerm_sendsNothing() {
    announcer.onApplied(new CommitPoint(1, 2));
    leadership.stopLeading();
    proposeAndApply();
    ticker.advance(Duration.ofSeconds(1));

    assertThat(port.reported).isEmpty();
  }
}
