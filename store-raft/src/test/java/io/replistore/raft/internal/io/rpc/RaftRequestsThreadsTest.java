package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.io.jraft.node.InlineAppend;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** Which thread handles a request: the network thread, or one of the executors. */
class RaftRequestsThreadsTest extends RaftRequestsFixture {
  private Executor executorOf(PeerCall<?, ?> kind) {
    RpcCodec.Request peerRequest =
        new RpcCodec.Request("c", members.self(), kind, 1, new RpcCodec.Payload(new byte[9]));
    byte[] body = RpcCodec.encode(peerRequest);

    byte[] withHeader = new MessageHeader(new ClusterId(1, true), false, 1, 0).before(body);
    return requests.executorOf(MessageType.CALL_WITH_HEADER, withHeader);
  }

  @Test
  void executorOf_renewalsAndHealth_waitForNoProposals() {
    Executor others = executorOf(PeerCall.PROPOSE_ALL);

    assertThat(executorOf(PeerCall.PROPOSE)).isSameAs(others);
    assertThat(executorOf(PeerCall.KEEP_ALIVE)).isNotSameAs(others);
    assertThat(executorOf(PeerCall.REPORT))
        .isSameAs(executorOf(PeerCall.KEEP_ALIVE))
        .isSameAs(executorOf(PeerCall.HEALTH));

    assertThat(requests.executorOf(MessageType.CALL_WITH_HEADER, new byte[3])).isSameAs(others);
  }

  @Test
  void handleInline_nodeIsFree_takesOnlyRequestsThatNeedNoDiskWrite() {
    requests.connect(new FakeNode());
    clusterId.onCommitted(7);
    assertThat(all(PEER).stream().map(this::handleInline)).containsOnly(List.of());

    long term = append(PEER).getTerm();
    requests.setInlineHandler((requested, handling) -> {
      if (requested > term) {
        return false;
      }
      handling.run();
      return true;
    });
    assertThat(all(PEER).stream().map(this::handleInline))
        .containsExactly(
            List.of(), List.of("response 2"), List.of(), List.of(), List.of("response 0"));
    assertThat(handleInline(append(PEER).toBuilder().setTerm(term + 1).build())).isEmpty();
  }

  @Test
  void handleInline_peerCalls_takesOnlySmallWritesAndRenewals() {
    requests.connect(new FakeNode());
    clusterId.onCommitted(7);
    assertThat(isHandledInline(PeerCall.PROPOSE, 1)).as("a shared thread").isFalse();

    requests.setInlineHandler((term, handling) -> false);

    assertThat(PeerCall.all().stream().filter(kind -> isHandledInline(kind, 1)))
        .containsExactlyInAnyOrder(PeerCall.PROPOSE, PeerCall.PROPOSE_ALL, PeerCall.KEEP_ALIVE);
    assertThat(isHandledInline(PeerCall.PROPOSE, InlineAppend.BYTES_MAX)).isFalse();
  }

  private boolean isHandledInline(PeerCall<?, ?> kind, int payloadBytes) {
    RpcCodec.Request peerRequest =
        new RpcCodec.Request("test", SELF, kind, 1, new RpcCodec.Payload(new byte[payloadBytes]));
    byte[] body =
        new MessageHeader(clusterId.own(), true, 1, 0).before(RpcCodec.encode(peerRequest));
    Replies replies = new Replies();
    boolean isHandled = requests.handleInline(MessageType.CALL_WITH_HEADER, body, replies);
    assertThat(replies.replies).hasSize(isHandled ? 1 : 0);
    return isHandled;
  }

  @Test
  void handleInline_clusterIdIsUncertain_takesNothing() {
    requests.connect(new FakeNode());
    requests.setInlineHandler((term, handling) -> {
      handling.run();
      return true;
    });

    assertThat(all(PEER).stream().map(this::handleInline)).containsOnly(List.of());
  }
}
