package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.CallFailedException;
import io.replistore.raft.internal.io.transport.call.CallListener;
import io.replistore.raft.internal.io.transport.call.CallRejection;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.io.transport.call.RequestHandler;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.upgrade.ReleasedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members a and b open the data of 0.1.0, while c still runs a release without format 5. */
class OldPeerTest {
  private static final String REMEDY = "member c runs a release older than 0.5.0";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final MessageHeader HEADER =
      new MessageHeader(ClusterId.NONE, true, 1, 0, ClusterVersion.V0_4, true, false, false);

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oldPeer_getsOnlyPolls_andBothSidesReportTheRemedy(boolean hasHeaders) throws Exception {
    ReleasedCluster.unpack("0.1.0", directory);
    try (ReleasedCluster cluster = new ReleasedCluster(directory);
        OldPeer old = new OldPeer(cluster, hasHeaders)) {
      cluster.start("a");
      ReplicatedStore a = cluster.get("a");
      await().until(() -> a.cluster().localHealth().reason().contains(REMEDY));
      assertThat(a.cluster().localHealth())
          .extracting(LocalHealth::state, LocalHealth::ready)
          .containsExactly("REJECTED", false);
      assertThat(old.pollOfA()).contains(REMEDY, "stop all members");

      old.raftRequests.clear();
      old.calls.clear();
      await()
          .untilAsserted(() -> {
            old.leadA();
            assertThat(a.cluster().leader()).contains(MemberId.of("c"));
            assertThatThrownBy(() -> a.kv().put("k", "v", o -> o.timeout(Duration.ofSeconds(1))))
                .isInstanceOf(UnavailableException.class)
                .hasMessageContaining(REMEDY);
          });

      cluster.start("b");
      ReplicatedStore leader = cluster.get(cluster.awaitLeader());
      leader.kv().put("k", "v");
      MemberHealth c = leader.cluster().health().members().getLast();
      assertThat(c.lastError().orElseThrow()).contains(REMEDY);
      assertThat(old.raftRequests).doesNotContain(MessageType.APPEND);
      assertThat(old.calls).isSubsetOf(PeerCall.REPORT);
    }
  }

  /** Responds as 0.2.0 to 0.4.0 do, or without headers as 0.1.0. */
  private static final class OldPeer implements RequestHandler, AutoCloseable {
    final List<Integer> raftRequests = new CopyOnWriteArrayList<>();
    final List<PeerCall<?, ?>> calls = new CopyOnWriteArrayList<>();
    private final SystemTicker ticker = new SystemTicker("old-peer");
    private final String cluster;
    private final boolean hasHeaders;
    private final Peers peers;

    OldPeer(ReleasedCluster members, boolean hasHeaders) {
      this.hasHeaders = hasHeaders;
      cluster = members.name();
      peers =
          Peers.open(
              members.network,
              new LocalMember(cluster, "c", members.address("c"), "unused", 1),
              name -> Optional.of(new RemoteMember(members.address(name), name)),
              this,
              ticker);
    }

    /** Returns the error that it gets. */
    String pollOfA() throws CallFailedException {
      RpcCodec.Payload sender = new RpcCodec.Payload(RpcCodec.encodeMember(MemberId.of("c")));
      byte[] poll =
          RpcCodec.encode(
              new RpcCodec.Request(cluster, MemberId.of("a"), PeerCall.REPORT, 1, sender));
      if (!hasHeaders) {
        return callA(MessageType.CALL_WITHOUT_HEADER, poll)
            .handle((_, rejection) -> rejection.getMessage())
            .join();
      }
      byte[] response = callA(MessageType.CALL_WITH_HEADER, HEADER.before(poll)).join();
      assertThat(MessageHeader.of(response).hasEntries()).isTrue();
      return ((RpcCodec.Response.Failed) RpcCodec.decodeResponse(MessageHeader.rest(response)))
          .reason()
          .getMessage();
    }

    void leadA() throws CallFailedException {
      byte[] heartbeat =
          RpcRequests.AppendEntriesRequest.newBuilder()
              .setGroupId(cluster)
              .setServerId(PeerIds.of(Incarnation.first(MemberId.of("c"))).toString())
              .setPeerId(PeerIds.of(Incarnation.first(MemberId.of("a"))).toString())
              .setTerm(3)
              .setPrevLogTerm(0)
              .setPrevLogIndex(0)
              .setCommittedIndex(0)
              .build()
              .toByteArray();
      callA(MessageType.APPEND, heartbeat).join();
    }

    private CompletableFuture<byte[]> callA(int type, byte[] body) throws CallFailedException {
      CompletableFuture<byte[]> response = new CompletableFuture<>();
      CallListener listener =
          new CallListener() {
            @Override
            public void onResponse(int responseType, byte[] bytes) {
              response.complete(bytes);
            }

            @Override
            public void onFailure(CallFailedException failure) {
              response.completeExceptionally(failure);
            }
          };
      peers.call("a", type, body, TIMEOUT, listener);
      return response;
    }

    @Override
    public Executor executorOf(int type, byte[] body) {
      return Runnable::run;
    }

    @Override
    public boolean isOrdered(int type) {
      return false;
    }

    @Override
    public void handle(int type, byte[] body, Reply reply) {
      if (type != MessageType.CALL_WITH_HEADER) {
        raftRequests.add(type);
        reply.reject("only recorded");
        return;
      }
      calls.add(RpcCodec.decodeRequest(MessageHeader.rest(body)).call());
      if (hasHeaders) {
        reply.respond(type, HEADER.before(RpcCodec.encode(new RpcCodec.Response.NotLeader())));
      } else {
        reply.reject(CallRejection.unknownType(type).text());
      }
    }

    @Override
    public void close() {
      peers.close();
      ticker.close();
    }
  }
}
