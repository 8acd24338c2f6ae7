package io.replistore.raft.internal.common.extensions;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.protobuf.Internal;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RaftExtensionsTest {
  private static final Message APPEND =
      AppendEntriesRequest.newBuilder()
          .setGroupId("g")
          .setServerId("a")
          .setPeerId("b")
          .setTerm(1)
          .setPrevLogTerm(0)
          .setPrevLogIndex(0)
          .setCommittedIndex(0)
          .build();
  private static final Message APPENDED =
      AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build();
  private static final Message READ =
      ReadIndexRequest.newBuilder().setGroupId("g").setServerId("a").build();

  @Test
  void numbers_onOneMessage_areUnique() {
    List<Message> messages =
        Stream.of(RpcRequests.class.getClasses())
            .filter(Message.class::isAssignableFrom)
            .map(type -> Internal.getDefaultInstance(type.asSubclass(Message.class)))
            .map(Message.class::cast)
            .toList();

    assertThat(messages).contains(AppendEntriesRequest.getDefaultInstance());
    for (Message message : messages) {
      assertThat(Stream.of(RaftExtensions.values()).filter(field -> field.fits(message)))
          .extracting(RaftExtensions::number)
          .as(message.getClass().getSimpleName())
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void addTo_eachField_writesTheBytesOfReleasedVersions() {
    assertThat(added(APPEND, RaftExtensions.PREVIOUS_CHECKSUM.addTo(APPEND, 7)))
        .isEqualTo("c93e0700000000000000");
    assertThat(added(APPENDED, RaftExtensions.DELAY.addTo(APPENDED, 7))).isEqualTo("c83e07");
    assertThat(added(READ, RaftExtensions.READ_TERM.addTo(READ, 7))).isEqualTo("d03e07");
    assertThat(added(APPENDED, RaftExtensions.STRANDED.addTo(APPENDED, List.of("a", "b"))))
        .isEqualTo("da3e0161da3e0162");
    assertThat(added(APPEND, RaftExtensions.NO_LEASE.flag(APPEND))).isEqualTo("903f01");
    assertThat(added(APPEND, RaftExtensions.PROMISE.flag(APPEND))).isEqualTo("983f01");
    assertThat(added(APPENDED, RaftExtensions.DECLINED.addTo(APPENDED, 1, 2, 3)))
        .isEqualTo("a03f01a03f02a03f03");
  }

  private static String added(Message plain, Message extended) {
    return HexFormat.of()
        .formatHex(extended.toByteArray())
        .substring(2 * plain.getSerializedSize());
  }
}
