package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.OutcomeCodec;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.io.IOException;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Peers whose responses the test controls. */
public final class FakeCalls implements PeerCalls {
  public record Call(
      MemberId target,
      PeerCall<?, ?> kind,
      byte[] payload,
      Duration timeout,
      CompletableFuture<RpcCodec.Response> response) {

    public void done(Outcome outcome) {
      response.complete(
          new RpcCodec.Response.Done(new RpcCodec.Payload(OutcomeCodec.encode(outcome))));
    }

    public void doneAll(RpcCodec.Response... responses) {
      byte[] all = RpcCodec.encodeAll(Stream.of(responses).map(RpcCodec::encode).toList());
      response.complete(new RpcCodec.Response.Done(new RpcCodec.Payload(all)));
    }
  }

  public final List<Call> calls = new ArrayList<>();
  public final Set<MemberId> notRunning = new HashSet<>();
  public final Set<MemberId> behindProxy = new HashSet<>();

  /** Calls to these members fail immediately without being sent. */
  public final Set<MemberId> unreachable = new HashSet<>();

  /** The response to each exchange of headers. */
  public Supplier<CompletableFuture<Optional<MessageHeader>>> headers = CompletableFuture::new;

  @Override
  public <Q> CompletableFuture<Optional<MessageHeader>> exchangeHeaders(
      Target target, PeerCall<Q, ?> call, Q request, Duration timeout) {
    return headers.get();
  }

  @Override
  public boolean closesConnections(MemberId member) {
    return behindProxy.contains(member);
  }

  @Override
  public boolean isNotRunning(MemberId member) {
    return notRunning.contains(member);
  }

  @Override
  public CompletableFuture<RpcCodec.Response> send(
      Target to, PeerCall<?, ?> kind, byte[] payload, Duration timeout) {
    MemberId target = to.id();
    Call call = new Call(target, kind, payload, timeout, new CompletableFuture<>());
    calls.add(call);
    if (unreachable.contains(target)) {
      call.response().completeExceptionally(new NotSentException(new IOException("refused")));
    }
    return call.response();
  }

  public Call last() {
    return calls.get(calls.size() - 1);
  }
}
