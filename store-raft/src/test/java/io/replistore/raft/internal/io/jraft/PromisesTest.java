package io.replistore.raft.internal.io.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromisesTest {
  private static final Message PLAIN =
      AppendEntriesResponse.newBuilder().setTerm(3).setSuccess(true).build();
  private static final List<PeerId> FOLLOWERS = List.of(new PeerId("b", 1), new PeerId("c", 1));

  private final Promises promises = new Promises();

  /** Each promise, with the index that reads had to cover when it was sent. */
  private final List<String> sent = new ArrayList<>();

  PromisesTest() {
    promises.sendBy(
        (to, entry) -> sent.add(to.getIp() + entry.getIndex() + "/" + promises.newestIndex(3)));
    promises.onHeartbeatResponse(MemberId.of("b"), PromiseTag.addTo(PLAIN));
    promises.onHeartbeatResponse(MemberId.of("c"), PromiseTag.addTo(PLAIN));
  }

  @Test
  void onSynced_sendsOnlyWhatIsSynced_afterReadsCoverIt() {
    promises.onAppend(new LogId(7, 3), FOLLOWERS);
    promises.onAppend(new LogId(8, 3), FOLLOWERS);
    promises.onSynced(6);
    assertThat(promises.newestIndex(3)).isZero();

    promises.onSynced(7);

    assertThat(sent).containsExactly("b7/7", "c7/7");
    assertThat(promises.newestIndex(4)).isZero();
  }

  @Test
  void followerRolledBack_getsNoMorePromises() {
    promises.onHeartbeatResponse(MemberId.of("b"), PLAIN);

    promises.onAppend(new LogId(7, 3), FOLLOWERS);
    promises.onSynced(7);

    assertThat(sent).containsExactly("c7/7");
  }

  @Test
  void onStepDown_dropsUnsyncedPromises() {
    promises.onAppend(new LogId(7, 3), FOLLOWERS);

    promises.onStepDown();
    promises.onSynced(7);

    assertThat(sent).isEmpty();
  }
}
