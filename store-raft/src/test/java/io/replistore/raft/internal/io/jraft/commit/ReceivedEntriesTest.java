package io.replistore.raft.internal.io.jraft.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import org.junit.jupiter.api.Test;

class ReceivedEntriesTest {
  /** The term of each entry, by index. */
  private final long[] log = {0, 1, 1, 2, 2, 2};

  private long committed = 1;
  private final ReceivedEntries entries =
      new ReceivedEntries(index -> log[(int) index], () -> committed, index -> committed = index);

  private void accept(long term, long index) {
    entries.onAccepted(
        AppendEntriesRequest.newBuilder()
            .setGroupId("test")
            .setServerId("a:1")
            .setPeerId("b:1")
            .setTerm(term)
            .setPrevLogIndex(index - 1)
            .setPrevLogTerm(log[(int) index - 1])
            .setCommittedIndex(1)
            .addEntries(EntryMeta.newBuilder().setTerm(term).setType(EntryType.ENTRY_TYPE_DATA))
            .build());
  }

  /** Entry 5 may be left from another history. */
  @Test
  void commit_beyondWhatTheLeaderHasSent_commitsOnlyThat() {
    accept(2, 4);

    entries.commit(new CommitPoint(5, 2));

    assertThat(committed).isEqualTo(4);
  }

  @Test
  void commit_arrivesBeforeItsEntry_takesEffectWithTheEntry() {
    entries.commit(new CommitPoint(4, 2));

    accept(2, 4);

    assertThat(committed).isEqualTo(4);
  }

  @Test
  void commit_olderResponseFollowsBeforeTheEntry_stillTakesEffect() {
    entries.commit(new CommitPoint(4, 2));
    entries.commit(new CommitPoint(3, 2));
    accept(2, 4);

    assertThat(committed).isEqualTo(4);
  }

  /** The next leader may have committed other entries at these indexes. */
  @Test
  void commit_ofALaterTerm_isIgnored() {
    accept(2, 4);

    entries.commit(new CommitPoint(4, 3));

    assertThat(committed).isEqualTo(1);
  }

  @Test
  void commit_logHasNotTakenTheEntry_isIgnored() {
    accept(3, 4);

    entries.commit(new CommitPoint(4, 3));

    assertThat(committed).isEqualTo(1);
  }

  @Test
  void commit_lateResponse_neverMovesBack() {
    accept(2, 5);
    entries.commit(new CommitPoint(4, 2));

    entries.commit(new CommitPoint(3, 2));

    assertThat(committed).isEqualTo(4);
  }
}
