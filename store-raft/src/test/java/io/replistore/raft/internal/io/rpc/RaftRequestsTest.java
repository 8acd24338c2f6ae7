package io.replistore.raft.internal.io.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.common.wire.Mutations;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A request from the network reaches this member's node or is rejected, with one reply. */
class RaftRequestsTest extends RaftRequestsFixture {
  @Test
  void handle_addressedToThisMember_reachesTheNodeAndRespondsOnce() {
    requests.connect(new FakeNode());

    assertThat(all(PEER).stream().map(this::handle))
        .containsExactly(
            List.of("response 1"),
            List.of("response 2"),
            List.of("response 0"),
            List.of("response 4"),
            List.of("response 0"));
    assertThat(handled).isEqualTo(all(PEER));
  }

  @Test
  void handle_addressedToAnotherMemberOrCluster_isRejected() {
    requests.connect(new FakeNode());

    assertThat(all(OTHER).stream().map(this::handle))
        .containsOnly(List.of("rejected: another member listens on this address"));
    assertThat(handle(vote("other", PEER)))
        .containsExactly("rejected: another member listens on this address");
    assertThat(handled).isEmpty();
  }

  @Test
  void handle_noNodeOrNoSuchType_isRejected() {
    assertThat(handle(vote("test", PEER)))
        .containsExactly("rejected: the member is starting or closing");
    requests.connect(new FakeNode());
    assertThat(handle(99, new byte[0])).containsExactly("rejected: unknown type 99");
    assertThat(handle(0, new byte[0])).containsExactly("rejected: unknown type 0");
    assertThat(handle(1, "nonsense".getBytes(UTF_8)))
        .containsExactly("rejected: cannot decode the request");
  }

  @Test
  void handle_memberClosesMeanwhile_isRejected() {
    requests.connect(new ClosingNode());
    assertThat(handle(append(PEER))).containsExactly("rejected: the member is closing");

    clusterId.onCommitted(7);
    requests.setInlineHandler((term, handling) -> {
      handling.run();
      return true;
    });
    requests.connect(new ClosingNode());
    assertThat(handleInline(append(PEER))).containsExactly("rejected: the member is closing");
  }

  @Test
  void handle_mutated_respondsOnce() {
    requests.connect(new FakeNode());
    Random random = new Random(1);
    List<Message> real = new ArrayList<>(all(PEER));
    real.add(getFile(1, "file", 10));
    for (int i = 0; i < 100_000; i++) {
      Message message = real.get(random.nextInt(real.size()));
      byte[] body = message.toByteArray();
      Mutations.mutate(body, random);
      int replies = handle(MessageType.ofRequest(message).orElseThrow().code(), body).size();
      if (replies != 1) {
        throw new AssertionError(replies + " replies to " + HexFormat.of().formatHex(body));
      }
    }
    assertThat(handled).isNotEmpty();
  }
}
