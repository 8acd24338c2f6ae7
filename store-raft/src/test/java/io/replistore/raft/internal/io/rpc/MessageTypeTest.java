package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import io.replistore.raft.shaded.protobuf.Message;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MessageTypeTest {
  private static Message parseError(Message request, RaftError error) throws IOException {
    byte[] body = ErrorResponse.newBuilder().setErrorCode(error.getNumber()).build().toByteArray();
    return MessageType.ofRequest(request).orElseThrow().parseResponse(MessageType.ERROR, body);
  }

  @Test
  void parseResponse_followerIsPastTheSnapshot_countsAsInstalled() throws IOException {
    assertThat(parseError(InstallSnapshotRequest.getDefaultInstance(), RaftError.ESTALE))
        .isInstanceOfSatisfying(
            InstallSnapshotResponse.class, response -> assertThat(response.getSuccess()).isTrue());
  }

  @Test
  void parseResponse_otherErrorOrRequest_staysAnError() throws IOException {
    assertThat(parseError(InstallSnapshotRequest.getDefaultInstance(), RaftError.EBUSY))
        .isInstanceOf(ErrorResponse.class);
    assertThat(parseError(AppendEntriesRequest.getDefaultInstance(), RaftError.ESTALE))
        .isInstanceOf(ErrorResponse.class);
  }
}
