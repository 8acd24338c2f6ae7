package io.replistore.raft.internal.membership.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.members.MemberChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class RejoinQueueTest {
  private static final MemberChange PROMOTE_A = new MemberChange.Promote(MemberId.of("a"));
  private static final MemberChange RENEW_B = new MemberChange.Renew(MemberId.of("b"), 2);
  private static final MemberChange RENEW_C = new MemberChange.Renew(MemberId.of("c"), 2);

  private final RejoinQueue queue = new RejoinQueue();

  @Test
  void nobodyIsNextIfNothingIsDue() {
    assertThat(queue.next(List.of())).isEmpty();
  }

  @Test
  void votersWithoutTheirDataComeFirst() {
    assertThat(queue.next(List.of(PROMOTE_A, RENEW_B))).contains(RENEW_B);
  }

  @Test
  void whoeverFailsLetsAllOthersTryBeforeItsNextTurn() {
    List<MemberChange> due = List.of(PROMOTE_A, RENEW_B, RENEW_C);

    for (int round = 0; round < 2; round++) {
      for (MemberChange expected : List.of(RENEW_B, RENEW_C, PROMOTE_A)) {
        assertThat(queue.next(due)).contains(expected);
        queue.failed(expected.member());
      }
    }
  }
}
