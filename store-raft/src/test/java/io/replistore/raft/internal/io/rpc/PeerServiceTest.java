package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.PutResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.peers.ListedClusters;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.CommandCodec;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.Mutations;
import io.replistore.raft.internal.common.wire.OutcomeCodec;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RandomValues;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.io.rpc.PeerService.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class PeerServiceTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final Outcome OUTCOME =
      new Outcome.Done(new Outcome.Acknowledged(new Header(SELF, Revision.of(3), new Term(1))));

  private final List<String> requested = new ArrayList<>();
  private CompletableFuture<Outcome> result = CompletableFuture.completedFuture(OUTCOME);
  private BiFunction<Command, Duration, CompletableFuture<Outcome>> propose =
      (command, timeout) -> recordCall("propose " + command + " " + timeout);
  private final List<Command> withoutSpace = new ArrayList<>();
  private final Members members = new Members("test", SELF, Map.of(SELF, "127.0.0.1:7400"));
  private final ForwardedWrites writes =
      new ForwardedWrites(
          (commands, timeout) ->
              commands.stream()
                  .map(command ->
                      propose.apply(CommandCodec.decode(command.bytes()).command(), timeout))
                  .toList(),
          command ->
              Optional.<Exception>of(new NoSpaceException(1, 1))
                  .filter(full -> withoutSpace.contains(command)));
  private final PeerService service =
      new PeerService(
          members,
          new ListedClusters(
              members,
              false,
              () -> new MessageHeader(ClusterId.NONE, false, 0, 0),
              address -> new CompletableFuture<>(),
              new ManualTicker()),
          List.of(
              new Route<>(PeerCall.PROPOSE, writes::propose),
              new Route<>(PeerCall.PROPOSE_ALL, writes::proposeAll),
              new Route<>(PeerCall.KEEP_ALIVE, (id, from) -> recordCall("keepAlive " + id)),
              new Route<>(
                  PeerCall.KEEP_ALIVE_ALL,
                  (ids, from) -> recordCall("keepAliveAll " + ids).thenApply(List::of)),
              new Route<>(PeerCall.TIME_TO_LIVE, (id, from) -> recordCall("timeToLive " + id)),
              new Route<>(
                  PeerCall.TRANSFER_LEADERSHIP, (target, from) -> recordCall("transfer " + target)),
              new Route<>(PeerCall.RELEASE, (term, from) -> recordCall("release " + term))));

  private CompletableFuture<Outcome> recordCall(String what) {
    requested.add(what);
    return result;
  }

  private RpcCodec.Response query(byte[] bytes) {
    return RpcCodec.decodeResponse(
        service.respond(bytes, "b", new MessageHeader(ClusterId.NONE, false, 1, 0)).join());
  }

  private RpcCodec.Response query(PeerCall<?, ?> kind, byte[] payload) {
    return query(encodeRequest("test", "a", kind, payload));
  }

  private static byte[] encodeRequest(
      String cluster, String target, PeerCall<?, ?> kind, byte[] payload) {
    return RpcCodec.encode(
        new RpcCodec.Request(
            cluster, MemberId.of(target), kind, 5_000, new RpcCodec.Payload(payload)));
  }

  private static byte[] compact(long revision) {
    return CommandCodec.encode(
        new CommandCodec.Proposed(new Command.Compact(revision), new RequestId(1, revision, 0)));
  }

  private List<RpcCodec.Response> queryAll(byte[]... commands) {
    RpcCodec.Response.Done done =
        (RpcCodec.Response.Done) query(PeerCall.PROPOSE_ALL, RpcCodec.encodeAll(List.of(commands)));
    return RpcCodec.decodeResponses(done.payload().bytes(), commands.length);
  }

  private static Throwable failureOf(RpcCodec.Response response) {
    return ((RpcCodec.Response.Failed) response).reason();
  }

  @Test
  void handle_eachCall_isDispatchedAndGetsAResponse() {
    RpcCodec.Response response = query(PeerCall.PROPOSE, compact(4));
    query(PeerCall.KEEP_ALIVE, RpcCodec.encodeLease(10));
    query(PeerCall.KEEP_ALIVE_ALL, PeerCall.KEEP_ALIVE_ALL.encodeRequest(List.of(LeaseId.of(13))));
    query(PeerCall.TIME_TO_LIVE, RpcCodec.encodeLease(11));
    query(PeerCall.TRANSFER_LEADERSHIP, RpcCodec.encodeMember(MemberId.of("b")));
    query(PeerCall.RELEASE, RpcCodec.encodeTerm(12));

    assertThat(requested)
        .containsExactly(
            "propose Compact[revision=4] PT5S",
            "keepAlive a",
            "keepAliveAll [d]",
            "timeToLive b",
            "transfer b",
            "release 12");
    byte[] payload = ((RpcCodec.Response.Done) response).payload().bytes();
    assertThat(OutcomeCodec.decode(payload)).isEqualTo(OUTCOME);
  }

  @Test
  void handle_severalCommands_eachHasItsResponse() {
    propose =
        (command, timeout) ->
            command.equals(new Command.Compact(2))
                ? CompletableFuture.failedFuture(new OverloadedException("x", 1))
                : recordCall("propose " + command);
    List<RpcCodec.Response> responses = queryAll(compact(1), compact(2), compact(3));

    assertThat(requested)
        .containsExactly("propose Compact[revision=1]", "propose Compact[revision=3]");
    assertThat(failureOf(responses.get(1))).isInstanceOf(OverloadedException.class);
    for (int i = 0; i <= 2; i += 2) {
      byte[] payload = ((RpcCodec.Response.Done) responses.get(i)).payload().bytes();
      assertThat(OutcomeCodec.decode(payload)).isEqualTo(OUTCOME);
    }
  }

  @Test
  void handle_commandsWithoutSpace_areRejectedAndTheOthersProposed() {
    withoutSpace.addAll(List.of(new Command.Compact(1), new Command.Compact(3)));

    List<RpcCodec.Response> responses = queryAll(compact(1), compact(2), compact(3));

    assertThat(requested).containsExactly("propose Compact[revision=2] PT5S");
    assertThat(responses.get(1)).isInstanceOf(RpcCodec.Response.Done.class);
    assertThat(List.of(responses.get(0), responses.get(2), query(PeerCall.PROPOSE, compact(1))))
        .allMatch(response -> failureOf(response) instanceof NoSpaceException);
  }

  @Test
  void handle_responsesExceedOneMessage_theExcessIsReportedAsUnknown() {
    Bytes half = Bytes.of(new byte[600 << 10]);
    KeyValue previous =
        new KeyValue(Bytes.utf8("k"), half, Revision.of(2), Revision.of(2), 1, LeaseId.NONE);
    Outcome outcome =
        new Outcome.Done(new PutResult(new Header(SELF, Revision.of(3), new Term(1)), previous));
    result = CompletableFuture.completedFuture(outcome);
    List<RpcCodec.Response> responses = queryAll(compact(1), compact(2));

    assertThat(responses.get(0)).isInstanceOf(RpcCodec.Response.Done.class);
    assertThat(failureOf(responses.get(1))).isInstanceOf(IndeterminateException.class);
  }

  @Test
  void handle_oneOfSeveralIsUnreadable_noneIsProposed() {
    byte[] payload = RpcCodec.encodeAll(List.of(compact(1), new byte[] {1, 2, 3}));

    assertThat(failureOf(query(PeerCall.PROPOSE_ALL, payload)))
        .isInstanceOf(UnavailableException.class);
    assertThat(requested).isEmpty();
  }

  @Test
  void handle_commandWithoutRequestId_neverReachesTheLog() {
    byte[] command = CommandCodec.encode(new Command.Compact(4));

    assertThat(failureOf(query(PeerCall.PROPOSE, command)))
        .isInstanceOf(UnavailableException.class);
    assertThat(requested).isEmpty();
  }

  @Test
  void handle_notLeader_reportsIt() {
    result = CompletableFuture.failedFuture(new NotLeaderSignal());

    assertThat(query(PeerCall.KEEP_ALIVE, RpcCodec.encodeLease(1)))
        .isEqualTo(new RpcCodec.Response.NotLeader());
  }

  @Test
  void handle_unexpectedException_isIndeterminateAndHidesInternals() {
    result = CompletableFuture.failedFuture(new IllegalStateException("secret"));

    assertThat(failureOf(query(PeerCall.KEEP_ALIVE, RpcCodec.encodeLease(1))))
        .isInstanceOf(IndeterminateException.class)
        .hasMessageNotContaining("secret");
  }

  @Test
  void handle_addressedToAnotherMemberOrCluster_isRejected() {
    byte[] payload = RpcCodec.encodeLease(1);

    assertThat(failureOf(query(encodeRequest("other", "a", PeerCall.KEEP_ALIVE, payload))))
        .isInstanceOf(UnavailableException.class);
    assertThat(failureOf(query(encodeRequest("test", "b", PeerCall.KEEP_ALIVE, payload))))
        .isInstanceOf(UnavailableException.class);
    assertThat(requested).isEmpty();
  }

  @Test
  void handle_unreadableCommand_neverReachesTheLog() {
    assertThat(failureOf(query(PeerCall.PROPOSE, new byte[] {1, 2, 3})))
        .isInstanceOf(UnavailableException.class);
    assertThat(requested).isEmpty();
  }

  @Test
  void handle_randomBytes_alwaysResponds() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes =
          encodeRequest(
              "test", "a", PeerCall.PROPOSE, CommandCodec.encode(new RandomValues(i).proposed()));
      Mutations.mutate(bytes, random);
      assertThat(query(bytes)).isNotNull();
    }
  }
}
