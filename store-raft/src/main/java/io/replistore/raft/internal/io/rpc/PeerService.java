package io.replistore.raft.internal.io.rpc;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.NotLeaderSignal;
import io.replistore.raft.internal.common.peers.ListedClusters;
import io.replistore.raft.internal.common.wire.CommitPoint;
import io.replistore.raft.internal.common.wire.HessianReader;
import io.replistore.raft.internal.common.wire.MalformedMessageException;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the {@link PeerCall}s of other members, runs their handlers, and encodes the responses.
 * Requests come from the network, so invalid ones must do no harm; they get an error response.
 */
public final class PeerService {
  private final Members members;
  private final ListedClusters listed;
  private final Map<PeerCall<?, ?>, Route<?, ?>> routes = new HashMap<>();

  /**
   * What a handler knows besides the request.
   *
   * @param name the sender's member name
   * @param target the member that the sender has addressed
   */
  public record Sender(String name, MessageHeader header, MemberId target, Duration timeout) {}

  /**
   * A call and its handler, which fails with {@link NotLeaderSignal} if it needs the leader.
   *
   * @param commit what to report as committed with a response; null for nothing
   */
  public record Route<Q, R>(
      PeerCall<Q, R> call,
      BiFunction<Q, Sender, CompletableFuture<R>> handler,
      Function<Sender, @Nullable CommitPoint> commit) {
    public Route(PeerCall<Q, R> call, BiFunction<Q, Sender, CompletableFuture<R>> handler) {
      this(call, handler, sender -> null);
    }

    /** For a handler that has its response at once. */
    public static <Q, R> Route<Q, R> immediate(
        PeerCall<Q, R> call, BiFunction<Q, Sender, R> handler) {
      return new Route<>(call, handler.andThen(CompletableFuture::completedFuture));
    }

    private CompletableFuture<RpcCodec.Response> run(byte[] payload, Sender sender) {
      return handler
          .apply(call.decodeRequest(payload), sender)
          .thenApply(response -> new RpcCodec.Payload(call.encodeResponse(response)))
          .thenApply(encoded -> new RpcCodec.Response.Done(encoded, commit.apply(sender)));
    }
  }

  public PeerService(Members members, ListedClusters listed, List<Route<?, ?>> handled) {
    this.members = members;
    this.listed = listed;
    handled.forEach(route -> routes.put(route.call(), route));
  }

  /** Executes a request. The future always completes with a response, which may be an error. */
  CompletableFuture<byte[]> respond(byte[] request, String sender, MessageHeader header) {
    return begin(request, sender, header)
        .handle((done, error) -> RpcCodec.encode(done != null ? done : failure(error)));
  }

  private CompletableFuture<RpcCodec.Response> begin(
      byte[] bytes, String sender, MessageHeader header) {
    try {
      RpcCodec.Request request = RpcCodec.decodeRequest(bytes);
      boolean isForUs =
          request.cluster().equals(members.cluster())
              && (request.target().equals(members.self()) || request.call().isForAnyMember());
      if (!isForUs) {
        throw new UnavailableException("another member listens on this address");
      }
      if (request.call() != PeerCall.REPORT && !listed.accepts(header)) {
        return rejectUnlisted(request, sender, header);
      }
      Route<?, ?> route = routes.get(request.call());
      if (route == null) {
        throw HessianReader.malformed("call");
      }
      Duration timeout = Duration.ofMillis(Math.max(1, request.timeoutMillis()));
      return route.run(
          request.payload().bytes(), new Sender(sender, header, request.target(), timeout));
    } catch (MalformedMessageException e) {
      return CompletableFuture.failedFuture(RpcCodec.Response.Failed.unreadable(e));
    } catch (StoreException | IllegalStateException e) {
      // The latter if the node has been closed in the meantime.
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * A cluster that this member does not accept only gets reports, because its polls prevent a
   * bootstrap. Its addresses are shown to the operator, but never dialed.
   */
  private CompletableFuture<RpcCodec.Response> rejectUnlisted(
      RpcCodec.Request request, String sender, MessageHeader header) {
    if (request.call() == PeerCall.MOVED) {
      Map.Entry<MemberId, String> moved = PeerCall.MOVED.decodeRequest(request.payload().bytes());
      if (moved.getKey().name().equals(sender)) {
        listed.onRejected(moved.getKey(), moved.getValue(), header.clusterId().id());
      }
    }
    return CompletableFuture.failedFuture(new NotLeaderSignal());
  }

  static byte[] encode(byte @Nullable [] result, @Nullable Throwable error) {
    return RpcCodec.encode(
        result != null ? new RpcCodec.Response.Done(new RpcCodec.Payload(result)) : failure(error));
  }

  private static RpcCodec.Response failure(@Nullable Throwable error) {
    Throwable cause = error == null ? new IllegalStateException() : Futures.cause(error);
    return cause instanceof NotLeaderSignal
        ? new RpcCodec.Response.NotLeader()
        : new RpcCodec.Response.Failed(
            cause instanceof StoreException e
                ? e
                : new IndeterminateException("the leader failed"));
  }
}
