package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.io.rpc.OfferedSnapshots.Offer;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which snapshots peers may fetch, and whether a fetch is progressing. */
class OfferedSnapshotsTest {
  private final OfferedSnapshots offers = new OfferedSnapshots();
  private final List<Long> begun = new ArrayList<>();

  private Offer offer(long reader) {
    return offers.onOffered(request(reader), () -> begun.add(reader));
  }

  private static InstallSnapshotRequest request(long reader) {
    return InstallSnapshotRequest.newBuilder()
        .setGroupId("test")
        .setServerId("a.test:1")
        .setPeerId("b.test:1")
        .setTerm(1)
        .setMeta(SnapshotMeta.newBuilder().setLastIncludedIndex(1).setLastIncludedTerm(1))
        .setUri("remote://a.test:1/" + reader)
        .build();
  }

  private boolean fetch(long reader) {
    return offers.accepts(
        GetFileRequest.newBuilder()
            .setReaderId(reader)
            .setFilename("state/1.sst")
            .setOffset(0)
            .setCount(1)
            .build());
  }

  @Test
  void hasMoved_onlyWhileItsPartsAreFetched() {
    Offer first = offer(1);
    Offer second = offer(2);

    assertThat(first.hasMoved()).isFalse();
    assertThat(fetch(1)).isTrue();
    assertThat(fetch(3)).isFalse();

    assertThat(first.hasMoved()).isTrue();
    assertThat(first.hasMoved()).isFalse();
    assertThat(second.hasMoved()).isFalse();
  }

  @Test
  void onOffered_reportsOnceWhenItIsFetched_andNotBefore() {
    offer(1);
    offer(2);
    assertThat(begun).isEmpty();

    fetch(2);
    fetch(2);

    assertThat(begun).containsExactly(2L);
  }

  @Test
  void accepts_repeatedOffersToAnUnreachableMember_keepTheActiveFetch() {
    offer(1);
    fetch(1);

    for (long reader = 2; reader <= 1_000; reader++) {
      offer(reader);
      offers.onOver(request(reader));
    }

    assertThat(fetch(1)).isTrue();
  }
}
